"""Check any number of stories about an instructed vote: `python -m tests.instructed_votes --stories 300`."""

import argparse
import sys
from collections import Counter

from tests.instructed_votes.playing import play, shorten
from tests.instructed_votes.stories import Step, make_story

COMMAND = "python -m tests.instructed_votes"


def main() -> int:
    parser = argparse.ArgumentParser(prog=COMMAND, description=__doc__)
    parser.add_argument("--stories", type=int, default=1)
    parser.add_argument("--seed", type=int, default=0, help="the first story's seed")
    parser.add_argument("--steps", action="store_true", help="also say how often each step happened")
    options = parser.parse_args()
    causes: Counter[str] = Counter()
    happened: Counter[Step] = Counter()
    for seed in range(options.seed, options.seed + options.stories):
        playing = play(make_story(seed))
        happened.update(playing.happened)
        if playing.fault:
            story = shorten(make_story(seed))
            playing = play(story)
            sys.stdout.write(f"{COMMAND} --seed {seed}\n  {story.describe()}\n  {playing.fault}\n")
            needed = [step for step in playing.happened if step is not Step.ACCEPTED]
            ticked = ["her deputy is ticked"] if story.is_deputy_ticked else []
            causes["; ".join([*needed, *ticked]) or "none"] += 1
    if options.steps:
        sys.stdout.write("\n  Times  Step\n")
        sys.stdout.writelines(f"{happened[step]:7}  {step}\n" for step in Step)
    if causes:
        sys.stdout.write("\nStories  Steps that are needed\n")
        sys.stdout.writelines(f"{count:7}  {cause}\n" for cause, count in causes.most_common())
    sys.stdout.write(f"{causes.total()} of {options.stories} stories fail.\n")
    return 1 if causes else 0


if __name__ == "__main__":
    sys.exit(main())
