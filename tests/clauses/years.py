"""Plays the year of a body once for all of its rows, whichever worker of the run asks for it first."""

from __future__ import annotations

import asyncio
import json
import time
import traceback
from datetime import datetime
from importlib import import_module
from pathlib import Path
from unittest.mock import patch

from bot.delivery import outbox as delivery
from bot.delivery import rate_limit
from tests.clauses.room import Room
from tests.clauses.rows import Row, rows_of
from tests.databases import sqlite_url
from tests.stories.workspace import open_workspace

CHAPTERS = {
    "cluster": ("called", "held", "between", "over_the_year", "money", "proposed", "seats", "yearly"),
    "pcpg": ("called", "held", "joint", "minuted", "again", "kept", "reviewed", "seats"),
    "pmg": ("members", "not_agreed", "absent", "extraordinary", "over_the_year"),
}
"""In the order in which they are played."""
CHANNELS = {"cluster": "C0CLUSTER", "pcpg": "C0PCPG", "pmg": "C0PMG"}
TIMEOUT_SECONDS = 1200.0
"""Seconds that another worker may take to play a year."""


def rows(body: str) -> list[Row]:
    return [row for name in CHAPTERS[body] for row in rows_of(import_module(f"tests.clauses.{body}.{name}"))]


def outcomes(body: str, shared: Path) -> dict[str, str]:
    """What went wrong in each row, by its name; nothing where nothing did. `shared` is a folder of the whole run's."""
    told = shared / f"{body}.json"
    try:
        (shared / f"{body}.playing").mkdir(parents=True)
    except FileExistsError:
        end = time.monotonic() + TIMEOUT_SECONDS
        while not told.exists():
            assert time.monotonic() < end, f"the year of {body} does not come to its end"
            time.sleep(0.1)
        return json.loads(told.read_text())
    found = {row.name: "its year never began" for row in rows(body)}
    try:
        unpaced = {
            "MESSAGES_PER_SECOND": 1e6,
            "MAX_BURST": 1e6,
            "MAX_UPDATES": 10**6,
        }  # a year in a minute is more than Slack takes
        with patch.multiple(rate_limit, **unpaced), patch.object(delivery, "CHANNEL_PACE_SECONDS", 0.0):
            found |= asyncio.run(_play(body, shared))
    finally:
        part = told.with_suffix(".part")
        part.write_text(json.dumps(found))
        part.rename(told)
    return found


async def _play(body: str, folder: Path) -> dict[str, str]:
    found = {}
    async with open_workspace(sqlite_url(folder)) as workspace:
        now = datetime.fromisoformat((await workspace.move(seconds=1))["now"])
        room = Room(workspace, CHANNELS[body], now)
        for row in rows(body):
            try:
                await row.act(room)
                found[row.name] = ""
            except Exception:  # noqa: BLE001  each row has a test that tells
                found[row.name] = traceback.format_exc()
            await room.leaves()
    return found
