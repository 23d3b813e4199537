"""Years of record, made from what a test has done: the same rows once more, under other ids."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import literal, select, text

from storage.tables import METADATA
from tests.services.world import TEAM

if TYPE_CHECKING:
    from collections.abc import Iterator

    from sqlalchemy import Connection

    from tests.services.world import World

IDS = frozenset(
    {
        *("id", "ref", "decision", "meeting", "item", "ballot", "proxy", "mandate", "again_of", "round", "replaces"),
        *("invitation", "matter", "interest"),
    }
)
"""Columns that hold the id of something that is made once more."""
IDS_BY_TABLE = {"bodies": {"key", "channel"}, "matterquestions": {"earlier", "later"}}
APART = {"fingerprints"} | frozenset(
    {"inbox", "outbox", "instance", "installations", "installstates", "people", "terms", "texts", "drafts", "feeds"}
)
LOG = frozenset({"heads", "events"})


def double_bodies(world: World, times: int) -> None:
    """So often as many bodies: the new ones have the same people, and all that the old ones have on record."""
    _double(world, times, bodies=True)


def double_years(world: World, times: int) -> None:
    """So often as many decisions and meetings of every body."""
    _double(world, times, bodies=False)


def _copy(connection: Connection, end: str, *, bodies: bool) -> None:
    for table in METADATA.sorted_tables:
        happened = table.name in {"decisions", "meetings"} or {"decision", "meeting"} & set(table.c.keys())
        if table.name in APART or not (bodies or (happened and table.name not in LOG)):
            continue
        other = IDS | ({"body", "origin"} if bodies else set()) | IDS_BY_TABLE.get(table.name, set())
        columns = [column for column in table.c if column.name != "number"]
        chosen = [column.concat(literal(end)) if column.name in other else column for column in columns]
        made = select(*chosen).where(table.c.team == TEAM)
        connection.execute(table.insert().from_select([column.name for column in columns], made))


def _double(world: World, times: int, *, bodies: bool) -> None:
    """Without the triggers: no act makes a ballot on a decision that is closed."""
    with world.store._engine.database.begin() as connection:
        kept = list(_lifted(connection))
        for n in range(times):
            _copy(connection, f"{'-' if bodies else '+'}{n}", bodies=bodies)
        for made in kept:
            connection.execute(text(made.replace(":", "\\:")))


def _lifted(connection: Connection) -> Iterator[str]:
    if connection.dialect.name == "postgresql":
        connection.connection.driver_connection.patient = True  # One copy can take longer than the usual timeout.
        connection.detach()
        connection.execute(text("SET LOCAL session_replication_role = replica"))
        return
    for name, made in connection.execute(text("SELECT name, sql FROM sqlite_master WHERE type = 'trigger'")).all():
        connection.execute(text(f"DROP TRIGGER {name}"))
        yield made
