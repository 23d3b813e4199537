"""Compare Quorate with the reference model on many random sequences, or replay one."""

import argparse
import gc
import sys
import time
from collections import Counter
from concurrent.futures import ProcessPoolExecutor
from functools import partial
from pathlib import Path

from storage.proof import phrases
from tests.model.machine import run_sequences
from tests.model.replay import parse, replay, shrink


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m tests.model", description=__doc__)
    parser.add_argument("--sequences", type=int, default=100)
    parser.add_argument("--seed", type=int, default=0)
    parser.add_argument("--processes", type=int, default=1)
    parser.add_argument("--replay", type=Path, metavar="FILE", help="a file that holds one printed failure")
    parser.add_argument("--same-words", action="store_true", help="give all business one title and wording")
    options = parser.parse_args()
    if options.replay:
        replay(*parse(options.replay.read_text()))
        print("Quorate agrees with the model.")
        return 0
    phrases.ROUNDS = 1  # Verification codes are slow on purpose, and the model compares none.
    gc.freeze()  # The imported modules last for the whole run.
    started, processes = time.monotonic(), options.processes
    shares = [len(range(number, options.sequences, processes)) for number in range(processes)]
    seeds = [options.seed * processes + number for number in range(processes)]
    with ProcessPoolExecutor(processes) as pool:
        reports = list(pool.map(partial(run_sequences, has_same_words=options.same_words), shares, seeds))
    seconds = time.monotonic() - started
    for name, times in sorted(sum((report.seen for report in reports), Counter()).items()):
        print(f"{times:8}  {name}")
    failures = sorted(
        (failure for report in reports for failure in report.failures), key=lambda failure: len(failure.steps)
    )
    for topic, times in Counter(failure.topic for failure in failures).most_common():
        shortest = next(failure for failure in failures if failure.topic == topic)
        print(f"\n# {times} failed like this:\n{shrink(shortest)}")
    print(f"\n{sum(report.sequences for report in reports)} sequences in {seconds:.0f} s, {len(failures)} failed")
    return 1 if failures else 0


if __name__ == "__main__":
    sys.exit(main())
