"""Check any number of stories about stopping spending: `python -m tests.stop_spending --stories 300`."""

import argparse
import asyncio
import sys
from collections import Counter
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest

from storage.proof import phrases
from tests.stop_spending.playing import play
from tests.stop_spending.stories import Step, make_story
from tests.support.threads import avoid_threads, skip_disk_flushes

COMMAND = "python -m tests.stop_spending"


async def main() -> int:
    parser = argparse.ArgumentParser(prog=COMMAND, description=__doc__)
    parser.add_argument("--stories", type=int, default=1)
    parser.add_argument("--seed", type=int, default=0, help="the first story's seed")
    parser.add_argument("--steps", action="store_true", help="also say how often each step happened")
    options = parser.parse_args()
    phrases.ROUNDS = 1  # Verification codes are slow on purpose.
    skip_disk_flushes(pytest.MonkeyPatch())
    avoid_threads(pytest.MonkeyPatch())
    faults: Counter[str] = Counter()
    happened: Counter[Step] = Counter()
    failed = 0
    for seed in range(options.seed, options.seed + options.stories):
        story = make_story(seed)
        with TemporaryDirectory() as folder:
            playing = await play(story, Path(folder))
        happened.update(playing.happened)
        faults.update(playing.faults.keys())
        if playing.faults:
            failed += 1
            print(f"{COMMAND} --seed {seed}\n  {story.describe()}")
            print(*(f"  {kind}: {example}" for kind, example in playing.faults.items()), sep="\n", flush=True)
    if options.steps:
        print("\n  Times  Step", *(f"{happened[step]:7}  {step}" for step in Step), sep="\n")
    if faults:
        print("\nStories  Fault", *(f"{count:7}  {kind}" for kind, count in faults.most_common()), sep="\n")
    print(f"{failed} of {options.stories} stories fail.")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(asyncio.run(main()))
