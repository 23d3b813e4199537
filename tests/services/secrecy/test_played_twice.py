"""Nothing confidential can be worked out: with other secrets, everything that an outsider gets is the same."""

import difflib
from itertools import count

import pytest

from bot.services.ledger import spending
from storage.queries import scope
from tests.support.services.secrecy.months import WHY, Secrets, play_cluster, play_planning_group
from tests.support.services.secrecy.outsiders import ID_PREFIX, Outsiders
from tests.support.services.secrecy.played_twice import ZEBRA
from tests.support.services.settled import settled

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


async def test_outsiders_get_the_same_of_a_cluster_whatever_is_confidential(tmp_path, monkeypatch):
    seen = check_alike(*await play_twice(play_cluster, tmp_path, monkeypatch))
    # £60,000, less the public £30,000 and £2,400.
    assert "£27,600 left. This leaves out any confidential spending." in seen
    for reached in ("Book the hall", "digest to", "report-came to", "not-ratified to", "BEGIN:VEVENT", WHY):
        assert reached in seen
    for kind in ("welcome", "receipt", "result-notice", "signature-request", "agenda"):
        assert f"{kind} emailed to" in seen


async def test_outsiders_cannot_tell_whether_a_confidential_decision_had_a_cost(tmp_path, monkeypatch):
    seen = check_alike(*await play_twice(play_planning_group, tmp_path, monkeypatch))
    for reached in ("£98,000 left", "These totals exclude 1 confidential decision.", "minutes-copy to"):
        assert reached in seen


async def test_the_comparison_finds_a_balance_that_counts_confidential_spending(tmp_path, monkeypatch):
    monkeypatch.setattr(spending, "list_hidden", lambda *_: ())
    plays = await play_twice(play_planning_group, tmp_path, monkeypatch)
    with pytest.raises(pytest.fail.Exception, match="£80,649"):
        check_alike(*plays)
