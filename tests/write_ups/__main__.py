"""Check that late equals live on any number of random meetings: `python -m tests.write_ups --meetings 1000`."""

from __future__ import annotations

import argparse
import sys

from tests.write_ups.description import make_gap, make_meeting
from tests.write_ups.record import compare_late_with_live


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m tests.write_ups", description=__doc__)
    parser.add_argument("--meetings", type=int, default=100)
    parser.add_argument("--seed", type=int, default=0, help="the first meeting's seed")
    options, failures = parser.parse_args(), 0
    for seed in range(options.seed, options.seed + options.meetings):
        meeting = make_meeting(seed)
        gap = make_gap(seed, meeting)
        try:
            differences = compare_late_with_live(meeting, gap)
            problems = [f"{part}\n    live: {live}\n    late: {late}" for part, (live, late) in differences.items()]
        except AssertionError as error:
            problems = [f"a step failed: {error}"]
        failures += bool(problems)
        for problem in problems:
            sys.stdout.write(f"Seed {seed}, {meeting.committee.name}, {meeting.starts:%d %b %H:%M}, {gap}: {problem}\n")
    sys.stdout.write(f"{failures} of {options.meetings} meetings differ.\n")
    return 1 if failures else 0


if __name__ == "__main__":
    sys.exit(main())
