"""Measure one process serving 1,000 workspaces, each with ten bodies and a month of records."""

import asyncio
import tempfile
from datetime import timedelta
from pathlib import Path
from statistics import median
from time import perf_counter

from sqlalchemy import Connection, literal, select, text

from bot.jobs.periodic import sweep
from bot.services.duties.home import HomeQuery, home_of
from storage.facts.base import METADATA
from tests.bench.sweep import _moment, _resident, _round
from tests.support.databases import postgres_url, sqlite_url
from tests.support.services.duties.years import busy, carried
from tests.support.services.world import PEOPLE, SEATS, START, TEAM, World
from tests.support.services.years import _lifted, double_bodies

WORKSPACES, ROUNDS, VOTES = 1_000, 9, 200
DOUBLED = 3
"""Doubling three times gives eight bodies. Two more are then adopted."""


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
        statements = list(_lifted(connection))
        _copy_workspaces(connection)
        for statement in statements:
            connection.execute(text(statement.replace(":", "\\:")))
        rows = connection.scalar(text("SELECT count(*) FROM bodies"))
    idle = median([await _round(world) for _ in range(ROUNDS)])
    decision = await world.opened(title="Another matter", date="2026-12-28", if_asked="different")
    votes = [await _time(world.vote(decision, SEATS[number % 9])) for number in range(VOTES)]
    homes = [await _time(world.ask(home_of, HomeQuery, PEOPLE["lead"])) for _ in range(ROUNDS)]
    with world.store._engine.database.begin() as connection:
        parameters = {"now": _moment(connection, world.now), "some": "%9"}
        due = connection.execute(text("UPDATE heads SET look_at = :now WHERE team LIKE :some"), parameters).rowcount
    seconds = await _round(world)
    await world.store.stop()
    print(
        f"  {kind:<11}{rows:,} bodies: a round with nothing due {idle * 1000:.0f} ms; {due:,} bodies due {seconds:.1f} s; "
        f"a vote {median(votes) * 1000:.1f} ms; Home {median(homes) * 1000:.0f} ms; {_resident()} MiB in memory",
        flush=True,
    )


async def _time(awaitable) -> float:
    began = perf_counter()
    assert await awaitable
    return perf_counter() - began


def _copy_workspaces(connection: Connection) -> None:
    """Copy the first workspace's rows to every other. IDs only need to be unique within a workspace."""
    for table in METADATA.sorted_tables:
        if "team" not in table.c:
            continue
        columns = [column for column in table.c if column.name != "number"]
        for number in range(1, WORKSPACES):
            chosen = [column.concat(literal(f"-{number}")) if column.name == "team" else column for column in columns]
            query = select(*chosen).where(table.c.team == TEAM)
            connection.execute(table.insert().from_select([column.name for column in columns], query))
