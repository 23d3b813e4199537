"""A thousand workspaces of ten bodies each, with a month of record, served by one program."""

from __future__ import annotations

import asyncio
import tempfile
from datetime import timedelta
from pathlib import Path
from statistics import median
from time import perf_counter

from sqlalchemy import Connection, literal, select, text

from bot.jobs import sweep
from bot.services.duties.home import HomeQuery, home_of
from storage.tables import METADATA
from tests.bench.sweep import _moment, _resident, _round
from tests.databases import postgres_url, sqlite_url
from tests.services.duties.test_years import busy, carried
from tests.services.world import PEOPLE, SEATS, START, TEAM, World
from tests.services.years import _lifted, double_bodies

WORKSPACES, ROUNDS, VOTES = 1_000, 9, 200
DOUBLED = 3
"""Eight bodies, and two more."""


def show() -> None:
    for kind in ("SQLite", "PostgreSQL"):
        with tempfile.TemporaryDirectory() as folder:
            url = sqlite_url(Path(folder)) if kind == "SQLite" else postgres_url()
            asyncio.run(_measure(kind, url))


async def _measure(kind: str, url: str) -> None:
    world = await World.start(url)
    await world.people()
    await world.adopt()
    for _ in range(3):
        world.now = START
        await carried(world)
    world.now = START
    await busy(world)
    double_bodies(world, DOUBLED)
    for number in range(2):
        await world.adopt(key=f"more{number}", channel=f"C0MORE{number}")
    world.now += timedelta(hours=1)
    await sweep(world.store)
    with world.store._engine.database.begin() as connection:
        kept = list(_lifted(connection))
        _copy(connection)
        for made in kept:
            connection.execute(text(made.replace(":", "\\:")))
        rows = connection.scalar(text("SELECT count(*) FROM bodies"))
    idle = median([await _round(world) for _ in range(ROUNDS)])
    decision = await world.opened(title="Another matter", date="2026-12-28")
    votes = [await _timed(world.vote(decision, SEATS[number % 9])) for number in range(VOTES)]
    homes = [await _timed(world.ask(home_of, HomeQuery, PEOPLE["lead"])) for _ in range(ROUNDS)]
    with world.store._engine.database.begin() as connection:
        given = {"now": _moment(connection, world.now), "some": "%9"}
        due = connection.execute(text("UPDATE heads SET look_at = :now WHERE team LIKE :some"), given).rowcount
    some = await _round(world)
    await world.store.stop()
    print(
        f"  {kind:<11}{rows:,} bodies: a round with nothing due {idle * 1000:.0f} ms; {due:,} bodies due {some:.1f} s; "
        f"a vote {median(votes) * 1000:.1f} ms; Home {median(homes) * 1000:.0f} ms; {_resident()} MiB in memory",
        flush=True,
    )


async def _timed(doing) -> float:
    began = perf_counter()
    assert await doing
    return perf_counter() - began


def _copy(connection: Connection) -> None:
    """Every workspace has what the first one has: ids are known within one only."""
    for table in METADATA.sorted_tables:
        if "team" not in table.c:
            continue
        columns = [column for column in table.c if column.name != "number"]
        for number in range(1, WORKSPACES):
            chosen = [one.concat(literal(f"-{number}")) if one.name == "team" else one for one in columns]
            made = select(*chosen).where(table.c.team == TEAM)
            connection.execute(table.insert().from_select([one.name for one in columns], made))
