"""Play a scenario with two sets of secrets, and compare what outsiders get."""

import difflib
from itertools import count

import pytest

from storage.queries import scope
from tests.support.services.secrecy.months import Secrets
from tests.support.services.secrecy.outsiders import ID_PREFIX, Outsiders
from tests.support.services.settled import settled

ZEBRA = Secrets(word="Zebra", pounds=17_350, optional_cost="17,351", actions=3)
OKAPI = Secrets(word="Okapis", pounds=904, optional_cost="", actions=0)


async def play_twice(play, tmp_path, monkeypatch):
    plays = []
    for secrets in (ZEBRA, OKAPI):
        folder, numbers = tmp_path / secrets.word[0], count()
        folder.mkdir()
        async with settled("sqlite", folder) as world:
            with monkeypatch.context() as patch:
                patch.setattr(scope, "_random_code", lambda size, n=numbers: f"{ID_PREFIX}{next(n):0{size - 3}}")
                plays.append(await play(world, secrets))
    return plays


def list_differences(first: dict[str, str], second: dict[str, str]) -> list[str]:
    differences = []
    for name in sorted(first.keys() | second.keys()):
        if first.get(name) != second.get(name):
            lines = difflib.unified_diff(first.get(name, "").split("\n"), second.get(name, "").split("\n"), n=0)
            changed = [line[:200] for line in lines if not line.startswith(("@@", "---", "+++"))]
            differences.append("\n    ".join([name, *changed[:6]]))
    return differences


def check_alike(first: Outsiders, second: Outsiders) -> str:
    """Check that two plays look the same from outside, and return all that was seen."""
    differences = list_differences(first.seen, second.seen)
    for meeting, copies in first.part_one.items():
        usual = next(iter(copies.values()))
        by_reader = list_differences(dict.fromkeys(copies, usual), copies)
        differences += [f"Part I ({meeting}) differs for {difference}" for difference in by_reader]
    if differences:
        pytest.fail("\n".join(differences), pytrace=False)
    return "\n".join(f"{name}\n{text}" for name, text in first.seen.items())
