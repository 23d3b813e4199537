"""Run all of a committee's rows once, in whichever pytest worker first needs their results."""

import asyncio
import json
import time
import traceback
from datetime import datetime
from importlib import import_module
from pathlib import Path
from unittest.mock import patch

from bot.delivery import outbox as delivery
from bot.delivery import rate_limits
from tests.clauses.room import Room
from tests.clauses.rows import Row, rows_of
from tests.support.databases import sqlite_url
from tests.support.stories.workspace import open_workspace

CHAPTERS = {
    "cluster": ("called", "held", "between", "over_the_year", "money", "proposed", "seats", "yearly"),
    "pcpg": ("called", "held", "joint", "minuted", "again", "kept", "reviewed", "seats"),
    "pmg": ("members", "not_agreed", "absent", "extraordinary", "over_the_year"),
}
"""Each committee's test modules, in the order in which they run."""
CHANNELS = {"cluster": "C0CLUSTER", "pcpg": "C0PCPG", "pmg": "C0PMG"}
TIMEOUT_SECONDS = 1200.0
"""How long to wait for another worker to finish running a committee's rows."""


def rows(body: str) -> list[Row]:
    """Return a committee's rows in the order in which they run."""
    return [row for name in CHAPTERS[body] for row in rows_of(import_module(f"tests.clauses.{body}.{name}"))]


def outcomes(body: str, shared: Path) -> dict[str, str]:
    """Return each row's traceback by name, or an empty string if it passed.

    The first worker to ask runs the rows and saves the results in the `shared` directory. The others wait for that
    file.
    """
    results_file = shared / f"{body}.json"
    try:
        (shared / f"{body}.playing").mkdir(parents=True)
    except FileExistsError:
        end = time.monotonic() + TIMEOUT_SECONDS
        while not results_file.exists():
            assert time.monotonic() < end, f"the year of {body} does not come to its end"
            time.sleep(0.1)
        return json.loads(results_file.read_text())
    failures = {row.name: "its year never began" for row in rows(body)}
    try:
        unpaced = {
            "MESSAGES_PER_SECOND": 1e6,
            "MAX_BURST": 1e6,
            "MAX_UPDATES": 10**6,
        }  # Simulating a year in a minute would exceed Slack's rate limits.
        with patch.multiple(rate_limits, **unpaced), patch.object(delivery, "CHANNEL_PACE_SECONDS", 0.0):
            failures |= asyncio.run(_run_rows(body, shared))
    finally:
        partial_file = results_file.with_suffix(".part")
        partial_file.write_text(json.dumps(failures))
        partial_file.rename(results_file)
    return failures


async def _run_rows(body: str, folder: Path) -> dict[str, str]:
    failures = {}
    async with open_workspace(sqlite_url(folder)) as workspace:
        now = datetime.fromisoformat((await workspace.move(seconds=1))["now"])
        room = Room(workspace, CHANNELS[body], now)
        for row in rows(body):
            try:
                await row.act(room)
                failures[row.name] = ""
            except Exception:  # noqa: BLE001  # The row's own test reports the failure.
                failures[row.name] = traceback.format_exc()
            await room.leaves()
    return failures
