"""Explore Quorate's screens at random, and report the faults found and the actions and forms reached."""

import argparse
import multiprocessing
import os
import sys
import tempfile
import time
import traceback
from collections.abc import Collection, Sequence
from concurrent.futures import ProcessPoolExecutor
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path
from random import Random
from unittest.mock import patch

from bot import adoption
from bot.handlers import ACTIONS, VIEWS
from tests.simulation.checked_steps import CheckedSteps, open_checked_workspace
from tests.simulation.curious_users import CuriousUsers
from tests.simulation.expected_faults import find_expected
from tests.simulation.finishing import finish_everything
from tests.simulation.memory import Memory
from tests.simulation.model_committees import MODELS, describe_committee
from tests.simulation.repeatable import run_repeatably
from tests.simulation.starting_business import add_business, choose_answers, vary_terms

COMMITTEES = ("cluster", "pcpg", "pmg", *MODELS)


@dataclass
class Report:
    """`faults` has the first example of each fault, by its summary. `expected` has the findings that were met."""

    actions: set[str] = field(default_factory=set)
    forms: set[str] = field(default_factory=set)
    on_current_screens: set[str] = field(default_factory=set)
    faults: dict[str, str] = field(default_factory=dict)
    expected: set[str] = field(default_factory=set)
    steps: int = 0
    seconds: float = 0.0

    def add(self, other: Report) -> None:
        self.actions |= other.actions
        self.forms |= other.forms
        self.on_current_screens |= other.on_current_screens
        self.faults = other.faults | self.faults
        self.expected |= other.expected
        self.steps += other.steps
        self.seconds += other.seconds


async def explore(seed: int, committee: str, length: int, memory: Memory, folder: Path) -> CheckedSteps:
    """Take at least `length` steps in a new workspace, and then finish what is waiting."""
    dice = Random(seed)
    added = describe_committee(committee, choose_answers(dice, committee)) if committee in MODELS else None
    with patch.object(adoption, "read_terms_data", vary_terms(dice, committee)):
        async with open_checked_workspace(folder, with_email=dice.random() < 0.5, added=added) as steps:
            users = CuriousUsers(steps, dice, committee, memory)
            try:
                await add_business(users)
                for end in (length / 4, length):  # The first is before the clock moves and overtakes any request.
                    while len(steps.log) < end:
                        await users.act(len(steps.log) / length)
                    await steps.messages.check()
                    await finish_everything(users)
                    await steps.check_money()
            except Exception as error:  # noqa: BLE001  the other sequences can still run
                steps.report(f"sequence stopped: {type(error).__name__}", traceback.format_exc())
            return steps


def run(options: argparse.Namespace) -> Report:
    """Share the seeds between new processes, in which the order of sets is fixed, and merge their reports."""
    seeds, report = range(options.seed, options.seed + options.sequences), Report()
    shares = [seeds[index :: options.processes] for index in range(options.processes)]
    context = multiprocessing.get_context("spawn")
    with patch.dict(os.environ, PYTHONHASHSEED="0"), ProcessPoolExecutor(options.processes, context) as pool:
        for part in pool.map(partial(_run_share, options), shares):
            report.add(part)
    return report


def _run_share(options: argparse.Namespace, seeds: range) -> Report:
    memory, report = Memory.load(options.memory) if options.memory else Memory(), Report()
    for seed in seeds:
        committee = options.committee or COMMITTEES[seed % len(COMMITTEES)]
        with tempfile.TemporaryDirectory() as temporary:
            folder = (options.logs or Path(temporary)) / str(seed)
            folder.mkdir(parents=True, exist_ok=True)
            for earlier in folder.glob("quorate-*.db*"):
                earlier.unlink()
            memory.save(folder / "memory.json")
            steps = run_repeatably(seed, explore(seed, committee, options.steps, memory, folder))
            part = _summarise(steps, f"{committee}, seed {seed}")
            for name, lines in (("steps.txt", steps.log), ("faults.txt", part.faults.values())):
                (folder / name).write_text("".join(f"{line}\n" for line in lines), encoding="utf-8")
        report.add(part)
    report.seconds = time.process_time()
    return report


def _summarise(steps: CheckedSteps, label: str) -> Report:
    report = Report(steps.actions, steps.forms, steps.on_current_screens, steps=len(steps.log))
    for fault in steps.faults:
        if finding := find_expected(fault):
            report.expected.add(finding)
        else:
            heading = f"{fault.summary} ({label}, step {fault.step}) {fault.detail}"
            report.faults.setdefault(fault.summary, "\n    ".join([heading, *steps.log[: fault.step][-4:]]))
    return report


def describe_reach(label: str, reached: set[str], registered: Collection[str]) -> str:
    missed, total = sorted(set(registered) - reached), len(registered)
    number = total - len(missed)
    return f"{label}: {number} of {total} ({100 * number // total}%). Not reached: {' '.join(missed) or 'none'}"


def main(arguments: Sequence[str]) -> int:
    """Run the command, and return 1 if it found an unexpected fault."""
    report = run(parse_options(arguments))
    reach = describe_reach("Actions", report.actions, ACTIONS), describe_reach("Forms", report.forms, VIEWS)
    print(*report.faults.values(), *reach, sep="\n")
    kept = sorted((report.actions | {f"{form}+" for form in report.forms}) - report.on_current_screens)
    print(f"Reached only on an earlier release's screens: {' '.join(kept) or 'none'}")
    print(f"Expected faults met: {' '.join(sorted(report.expected)) or 'none'}.")
    print(f"Steps: {report.steps}. Processor seconds: {report.seconds:.0f}. Different faults: {len(report.faults)}.")
    return 1 if report.faults else 0


def parse_options(arguments: Sequence[str]) -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="python -m tests.simulation.explore", description=__doc__)
    parser.add_argument("--seed", type=int, default=0, help="the first sequence's seed (default: 0)")
    parser.add_argument(
        "--sequences", type=int, default=len(COMMITTEES), help="how many to run (default: one for each committee)"
    )
    parser.add_argument("--steps", type=int, default=600, help="random steps in each (default: 600)")
    parser.add_argument("--committee", choices=COMMITTEES, help="explore only this one (default: each in turn)")
    parser.add_argument("--logs", type=Path, help="a folder for each sequence's steps, faults, database and memory")
    parser.add_argument("--memory", type=Path, help="a sequence's memory.json, to repeat it without those before it")
    parser.add_argument("--processes", type=int, default=1, help="how many share the sequences (default: 1)")
    return parser.parse_args(arguments)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
