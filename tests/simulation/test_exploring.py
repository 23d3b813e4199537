"""A seeded run of the explorer in each supplied committee finds no unexpected fault, and a seed repeats exactly."""

import sqlite3
from contextlib import closing

import pytest

from tests.simulation.explore import COMMITTEES, parse_options, run
from tests.support.tiers import in_long_tier

STEPS, LONG_STEPS = 200, 400


@pytest.mark.parametrize("committee", [COMMITTEES[0], *in_long_tier(COMMITTEES[1:])])
def test_exploring_a_committee_finds_no_fault(committee):
    seed = COMMITTEES.index(committee)
    arguments = f"--committee {committee} --seed {seed} --sequences 1 --steps {LONG_STEPS if seed else STEPS}"
    report = run(parse_options(arguments.split()))
    assert not report.faults, "\n".join([f"python -m tests.simulation.explore {arguments}", *report.faults.values()])
    assert len(report.actions) >= 40
    assert len(report.forms) >= 10


@pytest.mark.parametrize("steps", ["30", *in_long_tier(["100"])])
def test_a_sequence_repeats_from_its_seed_and_memory_without_those_before_it(tmp_path, steps):
    def explore(name, *arguments):
        run(parse_options(["--steps", steps, "--logs", str(tmp_path / name), *arguments]))
        folder = tmp_path / name / "3"
        with closing(sqlite3.connect(next(folder.glob("*.db")))) as database:
            messages = database.execute("SELECT id, key, ready_at, sent_ts FROM outbox ORDER BY number").fetchall()
        return (folder / "steps.txt").read_text(encoding="utf-8").splitlines(), messages

    first = explore("first", "--seed", "2", "--sequences", "2")
    assert explore("again", "--seed", "3", "--sequences", "1", "--memory", f"{tmp_path}/first/3/memory.json") == first
