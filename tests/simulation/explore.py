"""Explore Quorate's screens at random, and report the faults found and the actions and forms reached."""

from __future__ import annotations

import argparse
import asyncio
import sys
import tempfile
from collections import Counter
from collections.abc import Collection, Sequence
from pathlib import Path
from random import Random
from typing import Any

from bot.handlers import ACTIONS, VIEWS
from tests.simulation.checked_steps import CheckedSteps, open_checked_workspace
from tests.simulation.curious_users import CuriousUsers
from tests.simulation.finishing import finish_everything

COMMITTEES = ("cluster", "pcpg", "pmg")


async def explore(seed: int, committee: str, length: int, tried: Counter[Any]) -> CheckedSteps:
    """Take at least `length` steps in a new workspace, and then finish what is waiting."""
    with tempfile.TemporaryDirectory() as folder:
        async with open_checked_workspace(Path(folder)) as steps:
            users = CuriousUsers(steps, Random(seed), committee, tried)
            try:
                while len(steps.log) < length:
                    await users.act(errands=0.9 if len(steps.log) < length / 4 else 0.1)
                await finish_everything(users)
            except TimeoutError:
                steps.report("step failed: it never ended")
            return steps


def describe_reach(label: str, reached: set[str], registered: Collection[str]) -> str:
    missed, total = sorted(set(registered) - reached), len(registered)
    number = total - len(missed)
    return f"{label}: {number} of {total} ({100 * number // total}%). Not reached: {' '.join(missed) or 'none'}"


async def main(arguments: Sequence[str]) -> int:
    """Run the command, and return 1 if it found a fault."""
    options = _parse(arguments)
    tried: Counter[Any] = Counter()
    faults: Counter[str] = Counter()
    actions, forms, total = set(), set(), 0
    for seed in range(options.seed, options.seed + options.sequences):
        committee = options.committee or COMMITTEES[seed % len(COMMITTEES)]
        steps = await explore(seed, committee, options.steps, tried)
        actions, forms, total = actions | steps.actions, forms | steps.forms, total + len(steps.log)
        if options.logs:
            options.logs.mkdir(parents=True, exist_ok=True)
            (options.logs / f"{seed}.txt").write_text("\n".join(steps.log) + "\n", encoding="utf-8")
        for fault in steps.faults:
            faults[fault.summary] += 1
            if faults[fault.summary] == 1:
                heading = f"{fault.summary} ({committee}, seed {seed}, step {fault.step}) {fault.detail}"
                print(heading, *steps.log[: fault.step][-4:], sep="\n    ", flush=True)
    print(describe_reach("Actions", actions, ACTIONS), describe_reach("Forms", forms, VIEWS), sep="\n")
    print(f"Steps: {total}. Different faults: {len(faults)}.")
    return 1 if faults else 0


def _parse(arguments: Sequence[str]) -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="python -m tests.simulation.explore", description=__doc__)
    parser.add_argument("--seed", type=int, default=0, help="the first sequence's seed (default: 0)")
    parser.add_argument("--sequences", type=int, default=3, help="how many to run (default: 3)")
    parser.add_argument("--steps", type=int, default=600, help="random steps in each (default: 600)")
    parser.add_argument("--committee", choices=COMMITTEES, help="explore only this one (default: each in turn)")
    parser.add_argument("--logs", type=Path, help="a folder for the steps of each sequence, one per line")
    return parser.parse_args(arguments)


if __name__ == "__main__":
    sys.exit(asyncio.run(main(sys.argv[1:])))
