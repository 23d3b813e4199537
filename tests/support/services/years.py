"""Simulate years of records by copying the rows that a test has created, under new IDs."""

from typing import TYPE_CHECKING

from sqlalchemy import literal, select, text

from storage.facts.base import METADATA
from tests.support.services.world import TEAM

if TYPE_CHECKING:
    from collections.abc import Iterator

    from sqlalchemy import Connection

    from tests.support.services.world import World

IDS = frozenset(
    {
        *("id", "ref", "decision", "meeting", "item", "ballot", "proxy", "mandate", "again_of", "round", "replaces"),
        *("invitation", "matter", "interest"),
    }
)
"""The columns that hold the ID of a row that is copied."""
IDS_BY_TABLE = {"bodies": {"key", "channel"}, "matterquestions": {"earlier", "later"}}
APART = {"editcounts", "fingerprints", "sendrate"} | frozenset(
    {"inbox", "outbox", "instance", "installations", "installstates", "people", "terms", "texts", "drafts", "feeds"}
)
LOG = frozenset({"heads", "events"})
MEMBERSHIP = frozenset({"appointments", "handovers"})
"""These rows can name the decision that elected someone, but more years don't bring more members."""


def double_bodies(world: World, times: int) -> None:
    """Double the number of bodies `times` times. Each copy has the same people and records as its original."""
    _double(world, times, bodies=True)


def double_years(world: World, times: int) -> None:
    """Double every body's decisions and meetings `times` times."""
    _double(world, times, bodies=False)


def update_statistics(world: World) -> None:
    """Analyse the tables on PostgreSQL, as autovacuum would have done over the years."""
    with world.store._engine.database.begin() as connection:
        if connection.dialect.name == "postgresql":
            _lift_timeout(connection)
            connection.exec_driver_sql("ANALYZE")


def _lift_timeout(connection: Connection) -> None:
    connection.connection.driver_connection.patient = True
    connection.detach()


def _copy_rows(connection: Connection, suffix: str, *, bodies: bool) -> None:
    for table in METADATA.sorted_tables:
        happened = table.name in {"decisions", "meetings"} or {"decision", "meeting"} & set(table.c.keys())
        happened = happened and table.name not in MEMBERSHIP
        if table.name in APART or not (bodies or (happened and table.name not in LOG)):
            continue
        id_columns = IDS | ({"body", "origin"} if bodies else set()) | IDS_BY_TABLE.get(table.name, set())
        columns = [column for column in table.c if column.name != "number"]
        chosen = [column.concat(literal(suffix)) if column.name in id_columns else column for column in columns]
        query = select(*chosen).where(table.c.team == TEAM)
        connection.execute(table.insert().from_select([column.name for column in columns], query))


def _double(world: World, times: int, *, bodies: bool) -> None:
    """Copy the rows with triggers disabled, because they forbid adding a ballot to a closed decision."""
    with world.store._engine.database.begin() as connection:
        statements = list(_lifted(connection))
        for n in range(times):
            _copy_rows(connection, f"{'-' if bodies else '+'}{n}", bodies=bodies)
        for statement in statements:
            connection.execute(text(statement.replace(":", "\\:")))


def _lifted(connection: Connection) -> Iterator[str]:
    """Disable the database's triggers, and yield the SQL statements needed to restore them."""
    if connection.dialect.name == "postgresql":
        _lift_timeout(connection)  # One copy can take longer than the usual timeout.
        connection.execute(text("SET LOCAL session_replication_role = replica"))
        return
    for name, statement in connection.execute(text("SELECT name, sql FROM sqlite_master WHERE type = 'trigger'")).all():
        connection.execute(text(f"DROP TRIGGER {name}"))
        yield statement
