"""Check any number of random meetings: `python -m tests.write_ups late --meetings 1000`, or another check."""

import argparse
import sys
import tempfile
from collections import Counter
from importlib import import_module
from pathlib import Path
from pkgutil import iter_modules

from bot.evidence.verifier import log
from storage.proof import phrases
from tests.write_ups import checks
from tests.write_ups.checks import same_people
from tests.write_ups.corrected import compare_corrected_with_right
from tests.write_ups.description import make_gap, make_meeting
from tests.write_ups.people.rooms import make_room
from tests.write_ups.record import compare_late_with_live
from tests.write_ups.stories import make_story

STORY_CHECKS = [module.name for module in iter_modules(checks.__path__) if not module.name.startswith("test_")]


def compare(check: str, seed: int, folder: Path) -> tuple[list[str], dict]:
    if check == "same_people":
        room = make_room(seed)
        return [room.committee.name], same_people.compare(room)
    if check in STORY_CHECKS:
        story = make_story(seed)
        differences = import_module(f"{checks.__name__}.{check}").compare(story)
        return ([], {}) if differences is None else ([story.meeting.committee.name], differences)
    if check == "corrected":
        return compare_corrected_with_right(seed, folder)
    meeting = make_meeting(seed)
    return [meeting.committee.name], compare_late_with_live(meeting, make_gap(seed, meeting))


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m tests.write_ups", description=__doc__)
    parser.add_argument("check", choices=("late", "corrected", *STORY_CHECKS), nargs="?", default="late")
    parser.add_argument("--meetings", type=int, default=100)
    parser.add_argument("--seed", type=int, default=0, help="the first meeting's seed")
    options, failures, compared, tried = parser.parse_args(), 0, 0, Counter()
    seed = options.seed
    if options.check in STORY_CHECKS:
        phrases.ROUNDS = log.ROUNDS = 1  # Verification codes are slow on purpose, and these checks compare none.
    with tempfile.TemporaryDirectory() as folder:
        while compared < options.meetings:
            try:
                cases, differences = compare(options.check, seed, Path(folder))
                problems = [f"{part}\n    expected: {a}\n    found:    {b}" for part, (a, b) in differences.items()]
            except AssertionError as error:
                cases, problems = ["failed"], [f"a step failed: {error}"]
            tried.update(cases or ["skipped"])
            failures, compared = failures + bool(problems), compared + bool(cases)
            sys.stdout.writelines(f"Seed {seed}, {', '.join(cases)}: {problem}\n" for problem in problems)
            seed += 1
    sys.stdout.write(f"{failures} of {options.meetings} meetings differ. {dict(tried.most_common())}\n")
    return 1 if failures else 0


if __name__ == "__main__":
    sys.exit(main())
