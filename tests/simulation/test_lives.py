"""Seeded simulation runs of the whole bot, with the invariants checked after each. `QUORATE_PROOFS=all` makes 10,000."""

import asyncio
import os
from collections import Counter
from datetime import timedelta

import pytest

from tests.proofs import prove, tries
from tests.simulation.invariants import broken
from tests.simulation.play import live
from tests.support.databases import new_database
from tests.support.storage.raw import execute
from tests.support.stories.workspace import open_workspace

A_PART = 4
LIVES = int(os.environ.get("QUORATE_LIVES", "20"))
"""`make test-all` asks for 200."""


def _lives(folder, kind: str, first: int, number: int) -> dict[str, int]:
    total: Counter[str] = Counter()
    for seed in range(first, first + number):
        own = folder / str(seed)
        own.mkdir()
        told = asyncio.run(live(seed, new_database(kind, own), own))
        assert not told.wrong, "\n".join([f"python -m tests.simulation.play {seed}", *told.wrong, *told.did])
        total += told.counts + Counter(lives=1)
    assert total["acts"] > 10 * number, "hardly anything was done: this proves nothing"
    return dict(total)


@pytest.mark.provokes("incident")
@pytest.mark.parametrize(("kind", "seed"), [("sqlite", 1), ("postgres", 2)])
def test_the_record_is_whole_after_one_run(tmp_path, kind, seed):
    _lives(tmp_path, kind, seed, 1)


@pytest.mark.long(of="test_the_record_is_whole_after_one_run")
@pytest.mark.provokes("incident")
@pytest.mark.parametrize("part", range(tries(LIVES, 10_000) // A_PART))
def test_whatever_people_do_and_whatever_fails_the_record_is_whole(tmp_path, part):
    kind = "postgres" if part % tries(5, 20) == 4 else "sqlite"
    prove(f"lives-{kind}", part, lambda: _lives(tmp_path, kind, 1 + A_PART * part, A_PART))


async def test_a_record_that_is_not_whole_is_told(tmp_path):
    """Somebody with the database's file changes a vote, and what the log says."""
    url = new_database("sqlite", tmp_path)
    async with open_workspace(url) as workspace:
        await workspace.advance(timedelta(days=10))
        assert await broken(workspace, tmp_path) == []
        for trigger in execute(url, "SELECT name FROM sqlite_master WHERE type = 'trigger'"):
            execute(url, f"DROP TRIGGER {trigger[0]}")
        execute(url, "UPDATE ballots SET choice = 'against' WHERE seat = 'gp'")
        execute(url, "UPDATE events SET bytes = CAST(replace(CAST(bytes AS TEXT), 'nursing', 'dental') AS BLOB)")
        found = await broken(workspace, tmp_path)
    assert any(one.startswith("verify: ") for one in found)
    assert any(one.startswith("evidence of cluster") for one in found)
