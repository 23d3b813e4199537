"""Measure one sweep with many bodies and open duties, both when nothing is due and when some bodies are."""

import asyncio
import tempfile
from datetime import timedelta
from pathlib import Path
from statistics import median
from time import perf_counter
from unittest.mock import patch

from sqlalchemy import Connection, text

from bot.jobs.periodic import sweep
from storage.database.server_connection import ServerConnection
from tests.support.databases import postgres_url, sqlite_url
from tests.support.services.reminded import give
from tests.support.services.world import PEOPLE, World

SIZES = (1_000, 10_000)
ACTIONS = 10
"""The number of open actions in each body, in addition to the duties from its calendar and meeting."""
IDLE_ROUNDS = 15
DUE = "%99"
"""A LIKE pattern for the IDs of the bodies that are due, which matches one in a hundred."""
NUMBERS = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < :last) "
OWN = {
    "bodies": ("id", "key", "channel"),
    "heads": ("origin", "body"),
    "events": ("origin",),
    "versions": ("body",),
    "seats": ("body",),
    "attendances": ("body",),
    "offices": ("body",),
    "appointments": ("id", "body"),
    "meetings": ("id", "body"),
    "actionpoints": ("id", "body", "meeting"),
}
"""A body's tables in foreign-key order, with the columns that must be unique to each copy of the body."""


def show() -> None:
    for kind in ("SQLite", "PostgreSQL"):
        for bodies in SIZES:
            with tempfile.TemporaryDirectory() as folder:
                url = sqlite_url(Path(folder)) if kind == "SQLite" else postgres_url()
                asyncio.run(_measure(kind, url, bodies))


async def _measure(kind: str, url: str, bodies: int) -> None:
    world = await World.start(url)
    await world.people()
    await world.adopt()
    for number in range(ACTIONS):
        due = (world.now + timedelta(days=5 + 4 * number)).date()
        await give(world, PEOPLE["gp"], ident=f"A{number}", due=due)
    await sweep(world.store)
    # Copying the rows can take longer than a server is allowed to stay silent.
    with patch.object(ServerConnection, "patient", new=True), world.store._engine.database.begin() as connection:
        _copy_bodies(connection, bodies)
        _mark_checked(connection, world)
    before = _resident()
    idle = [await _round(world) for _ in range(IDLE_ROUNDS)]
    with world.store._engine.database.begin() as connection:
        due = connection.execute(
            text("UPDATE heads SET look_at = :now WHERE body LIKE :some"),
            {"now": _moment(connection, world.now), "some": DUE},
        ).rowcount
    seconds = await _round(world)
    await world.store.stop()
    print(
        f"  {kind:<11}{bodies:>7,} bodies,{bodies * ACTIONS:>8,} actions: nothing due{median(idle) * 1000:>7.1f} ms; "
        f"{due:,} bodies due{seconds:>6.2f} s, {seconds / max(due, 1) * 1000:.1f} ms each; "
        f"memory grew by {_resident() - before} MiB"
    )


async def _round(world: World) -> float:
    began = perf_counter()
    await sweep(world.store)
    return perf_counter() - began


def _copy_bodies(connection: Connection, bodies: int) -> None:
    """Copy the first body's rows, under new IDs, until there are `bodies` bodies."""
    for table, own in OWN.items():
        keys = connection.execute(text(f"SELECT * FROM {table} LIMIT 0")).keys()  # noqa: S608 - from the table above
        names = [name for name in keys if name != "number"]
        copied = [f"t.\"{name}\" || '-' || i" if name in own else f't."{name}"' for name in names]
        columns = ", ".join(f'"{name}"' for name in names)
        condition = " WHERE t.body IS NOT NULL" if table == "heads" else ""
        condition = (
            " WHERE t.origin IN (SELECT origin FROM heads WHERE body IS NOT NULL)" if table == "events" else condition
        )
        statement = f"INSERT INTO {table} ({columns}) {NUMBERS}SELECT {', '.join(copied)} FROM {table} t, n{condition}"  # noqa: S608 - as above
        connection.execute(text(statement), {"last": bodies - 1})


def _mark_checked(connection: Connection, world: World) -> None:
    """Mark every body as just checked and not due again for 12 hours."""
    later = {"later": _moment(connection, world.now + timedelta(hours=12)), "now": _moment(connection, world.now)}
    connection.execute(text("UPDATE heads SET seen_size = size, seen_at = :now, look_at = :later"), later)


def _resident() -> int:
    """Return this process's resident memory in MiB, as Linux reports it."""
    kib = next(line for line in Path("/proc/self/status").read_text().splitlines() if line.startswith("VmRSS"))
    return int(kib.split()[1]) // 1024


def _moment(connection: Connection, moment):
    return moment if connection.dialect.name == "postgresql" else moment.isoformat(timespec="microseconds")
