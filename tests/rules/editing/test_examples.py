"""The worked examples sit where a likely misreading would give the other answer."""

from datetime import date

import pytest

from bot.rules.editing.examples import Attendance, Notice, Tally, list_examples
from bot.rules.facts.record import Channel
from tests.support.rules.editing.editing import change, load, read, start_own


def map_examples(written):
    return {example.situation: example.outcome for example in list_examples(read(written))}


def test_the_clusters_six_examples():
    examples = map_examples(load("cluster"))
    assert [len(case.present) for case in examples if isinstance(case, Attendance) and "lead" in case.present] == [6]
    assert list(examples.items())[1:5] == [
        (Tally(6, 5, 1), False),
        (Tally(6, 6, 0), False),
        (Tally(7, 5, 0, pence=100_000), False),
        (Tally(6, 5, 1, Channel.REMOTE), False),
    ]
    assert len(examples) == 6


@pytest.mark.parametrize(
    ("topic", "answers", "situation", "outcome"),
    [
        ("majority", {"base": "voting"}, Tally(4, 3, 1), True),
        ("majority", {"base": "present"}, Tally(4, 3, 1), False),
        ("majority", {"tie": "falls"}, Tally(4, 4, 0), False),
        ("majority", {"tie": "casting"}, Tally(4, 4, 0), True),
        ("spending", {"larger": "over", "amount": "500", "share": "all"}, Tally(5, 3, 0, pence=50_000), True),
        ("spending", {"larger": "at_least", "amount": "500", "share": "all"}, Tally(5, 3, 0, pence=50_000), False),
        ("spending", {"signatory": "own"}, Tally(5, 3, 0, pence=100_000), True),
        ("remote", {"carries": "same", "starters": "member"}, Tally(4, 3, 1, Channel.REMOTE), True),
        ("remote", {"carries": "half", "starters": "member"}, Tally(4, 3, 1, Channel.REMOTE), False),
    ],
)
def test_two_readings_of_a_majority_give_different_answers(topic, answers, situation, outcome):
    assert map_examples(change(start_own(), topic, **answers))[situation] is outcome


@pytest.mark.parametrize(("counting", "day"), [("clear", 11), ("no-sundays", 10), ("working", 9)])
def test_notice_is_tested_on_its_last_day(counting, day):
    written = change(start_own(), "notice", days__ordinary="3", counting=counting)
    assert map_examples(written)[Notice("ordinary", date(2027, 3, day), date(2027, 3, 15))] is True


def test_organisations_are_counted_once_each():
    roles = "Chair / Health\nNurse / Health\nDoctor / Health\nDirector / Council\nManager / Charity"
    written = change(start_own(voters=roles), "members", unit="organisation")
    examples = map_examples(written)
    assert (examples[Tally(1, 0, 2)], examples[Tally(1, 1, 1)]) == (True, False)


def test_spending_is_tested_at_the_threshold_and_not_at_a_limit():
    written = change(change(start_own(), "urgent", taker="chair", limit="300"), "spending", limit="400")
    written = change(written, "spending", larger="over", amount="500", share="all")
    assert Tally(5, 3, 0, pence=50_000) in map_examples(written)


def test_a_change_has_only_its_own_example():
    before = change(start_own(), "notice", days__ordinary="3", days__extraordinary="5")
    (example,) = list_examples(read(change(before, "notice", days__extraordinary="10")), read(before))
    assert example.situation == Notice("extraordinary", date(2027, 3, 4), date(2027, 3, 15))


def test_a_chair_who_only_breaks_ties_is_not_among_the_votes():
    written = change(start_own(voters="Chair\n8 x Member"), "majority", tie="only-vote")
    written = change(written, "spending", larger="over", amount="500", share="all")
    written = change(written, "remote", carries="half", starters="member")
    assert {case: outcome for case, outcome in map_examples(written).items() if isinstance(case, Tally)} == {
        Tally(4, 3, 1): True,
        Tally(4, 4, 0): True,
        Tally(5, 3, 0, pence=50_000): True,
        Tally(4, 3, 1, Channel.REMOTE): False,
    }
