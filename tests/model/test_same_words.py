"""Separate business gives the same results when it all has one title and wording. The model never sees the words."""

import pytest

from tests.model.counting import CLUSTER
from tests.model.machine import run_sequences
from tests.model.reference import MAY_VOTE
from tests.model.replay import replay, shrink
from tests.support.tiers import in_long_tier

pytestmark = pytest.mark.e2e


@pytest.mark.parametrize("sequences", [3, *in_long_tier([8])])
def test_one_title_and_wording_change_nothing(sequences):
    report = run_sequences(sequences, 1, has_same_words=True)
    assert not report.failures, f"\n{shrink(report.failures[0])}"
    assert report.seen["questions about earlier business"]


def test_a_vote_that_awaits_a_ruling_outlasts_another_in_its_words():
    voters = list(CLUSTER.voters[:9])
    steps = [
        ["use_same_words"],
        ["start_vote", "d1", "Dental van", "financial", 6000, False],
        ["vote", "for", voters],
        ["declare", "Dental van", voters[-1]],
        ["close_vote"],
        ["start_vote", "d2", "Flu clinics", "financial", 3000, False],
        ["vote", "for", voters],
        ["close_vote"],
        ["rule", "Dental van", voters[-1], MAY_VOTE],
    ]
    life = replay("cluster", steps)
    assert [life.model.get_result(decision) for decision in life.decisions.values()] == ["carried", "carried"]
