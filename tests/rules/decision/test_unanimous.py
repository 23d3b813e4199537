"""A counted vote needs its majority: 7 of the cluster's 12, or 9 for spending (3.2.4). Six are a quorum (3.1.1)."""

from dataclasses import replace

import pytest

from bot.rules.facts.record import EDITION, THIRD_EDITION, Alternate, Choice, MeetingVote, Proxy
from bot.rules.forecast.ratification import find_ratification_question, ratified_there
from tests.rules.small_body import small
from tests.support.rules.bodies import cluster

SEATS = tuple(seat.id for seat in cluster().seats)


def find_needed(present=8, kind="financial", terms=None, **vote):
    question = find_ratification_question(terms or cluster(), kind, MeetingVote(present=SEATS[:present], **vote))
    return question and question.facts["needed"]


@pytest.mark.parametrize("edition", [THIRD_EDITION, EDITION])
@pytest.mark.parametrize(("kind", "needed"), [("ordinary", 7), ("financial", 9), ("planned", 9)])
@pytest.mark.parametrize("margin", [-1, 0, 1])
def test_a_unanimous_count_ratifies_only_with_its_majority(edition, kind, needed, margin):
    vote = MeetingVote(present=SEATS[: needed + margin], voted=True, needs_majority=True)
    assert ratified_there(cluster(), kind, vote, edition=edition).met is (margin >= 0)
    assert ratified_there(cluster(), kind, vote, edition=edition, ratified=False).met is (margin < 0)
    assert ratified_there(cluster(), kind, replace(vote, needs_majority=False), edition=edition).met


def test_the_question_is_asked_from_the_quorum_up_to_the_majority():
    assert [find_needed(present) for present in range(5, 11)] == [None, 9, 9, 9, None, None]
    assert [find_needed(present, "ordinary") for present in range(5, 9)] == [None, 7, None, None]


@pytest.mark.parametrize("answer", ["against", "abstained", "not_voting"])
@pytest.mark.parametrize("acting", [(), ("gp",)])
def test_it_is_not_asked_unless_everyone_is_in_favour(answer, acting):
    assert find_needed(acting=acting, **{answer: ("gp",)}) is None


def test_those_without_a_vote_need_not_be_in_favour():
    assert find_needed(recused=("gp",)) == 9  # 75% of 11 is 8.25.
    assert find_needed(acting=("gp",), not_voting=("gp",), alternates=(Alternate(seat="gp", attends=True),)) == 9
    assert find_needed(unruled=("gp",)) == 9


@pytest.mark.parametrize(
    ("present", "instruction", "needed"),
    [(7, Choice.AGAINST, None), (7, Choice.ABSTAIN, 9), (7, None, 9), (7, Choice.FOR, 9), (8, Choice.FOR, None)],
)
def test_a_proxy_prevents_the_question_by_opposing_or_by_completing_the_majority(present, instruction, needed):
    assert find_needed(present, proxies=(Proxy(grantor=SEATS[-1], holder="gp", instruction=instruction),)) == needed


def test_it_is_not_asked_of_a_secret_ballot_or_if_the_terms_have_no_consensus():
    terms = cluster()
    assert find_needed(terms=replace(terms, consensus=None)) is None
    assert find_needed(terms=replace(terms, ballots=terms.ballots.model_copy(update={"shown": "never"}))) is None


def test_no_number_is_given_if_the_vote_lacks_something_else():
    rule = "{all: [{count: for, at_least: 2}, {count: for, who: {classes: [staff]}, at_least: 1}]}"
    terms = replace(small(rule), consensus=cluster().consensus)
    assert find_ratification_question(terms, "ordinary", MeetingVote(present=("chair", "vice"))).facts == {"needed": 0}
