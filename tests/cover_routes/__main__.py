"""Check any number of stories about deputies: `python -m tests.cover_routes --stories 300`."""

import argparse
import sys
from collections import Counter

from tests.cover_routes.comparing import compare
from tests.cover_routes.stories import make_story

COMMAND = "python -m tests.cover_routes"


def main() -> int:
    parser = argparse.ArgumentParser(prog=COMMAND, description=__doc__)
    parser.add_argument("--stories", type=int, default=1)
    parser.add_argument("--seed", type=int, default=0, help="the first story's seed")
    parser.add_argument("--playing", default="", help="play only this route and order, as a difference names it")
    options = parser.parse_args()
    stories, playings = Counter(), Counter()
    played = 0
    for seed in range(options.seed, options.seed + options.stories):
        story = make_story(seed)
        results = compare(story, options.playing)
        if not results:
            parser.error(f"story {seed} has no such playing")
        played += len(results)
        failures = {playing: differences for playing, differences in results.items() if differences}
        if failures:
            sys.stdout.write(f"Seed {seed}, {story.describe()}\n")
        kinds_in_story = set()
        for playing, differences in failures.items():
            sys.stdout.write(f"  {COMMAND} --seed {seed} --playing {playing}\n")
            sys.stdout.writelines(f"    {kind}: {detail}\n" for kind, detail in differences)
            kinds = {"any", *(difference.kind for difference in differences)}
            playings.update(kinds)
            kinds_in_story |= kinds
        stories.update(kinds_in_story)
    total = f"{stories.pop('any', 0)} of {options.stories} stories and {playings.pop('any', 0)} of {played} playings"
    if playings:
        sys.stdout.write("\nStories  Playings  Difference\n")
        sys.stdout.writelines(f"{stories[kind]:7}  {count:8}  {kind}\n" for kind, count in playings.most_common())
    sys.stdout.write(f"{total} differ.\n")
    return 1 if playings else 0


if __name__ == "__main__":
    sys.exit(main())
