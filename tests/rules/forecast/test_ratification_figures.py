"""The attendance and votes of a meeting that was asked to ratify a decision."""

import pytest

from bot.rules.facts.record import Alternate, MeetingVote
from bot.rules.forecast.ratification import count_present, count_proxy_votes, count_votes, find_voteless_in
from tests.rules.small_body import SEATS, changed, small
from tests.support.rules.bodies import ABSTAIN, AGAINST, FOR, proxy


def with_alternates(settings):
    return changed("tie:", f"alternates: {{{settings}}}\ntie:")


def test_only_proxies_within_the_holders_limit_join_the_count():
    terms = changed("tie:", "proxies: {per_holder: 1}\ntie:")
    proxies = (proxy("union", "chair", AGAINST), proxy("owner", "chair", FOR))
    vote = MeetingVote(present=("chair", "vice"), abstained=("vice",), proxies=proxies)
    assert count_proxy_votes(terms, vote) == {"union": AGAINST}
    assert count_votes(terms, vote) == {FOR: 1, AGAINST: 1, ABSTAIN: 1}


@pytest.mark.parametrize(("counts", "present"), [("true", 4), ("false", 3)])
def test_a_deputy_is_counted_as_present_only_if_the_terms_allow_it(counts, present):
    terms = with_alternates(f"counts_as_present: {counts}")
    assert count_present(terms, MeetingVote(present=SEATS, acting=("owner",))) == present


def test_recused_members_and_recused_deputies_are_left_out():
    alternates = (Alternate(seat="union"), Alternate(seat="owner", recused=True))
    vote = MeetingVote(present=SEATS, recused=("vice",), acting=("union", "owner"), alternates=alternates)
    assert vote.barred == ("vice", "owner")
    assert vote.counted == ("chair", "union")


@pytest.mark.parametrize(
    ("settings", "voteless"),
    [("at_most: 1", {"owner"}), ("at_most: 2", set()), ("at_most: 3", set()), ("votes: false", {"union", "owner"})],
)
def test_the_terms_can_leave_deputies_without_a_vote(settings, voteless):
    vote = MeetingVote(present=SEATS, acting=("union", "owner"))
    assert find_voteless_in(with_alternates(settings), vote) == voteless


def test_a_deputy_who_only_attends_has_no_vote():
    vote = MeetingVote(present=SEATS, acting=("owner",), alternates=(Alternate(seat="owner", attends=True),))
    assert find_voteless_in(with_alternates("votes: true"), vote) == {"owner"}


def test_a_person_in_the_chair_who_only_breaks_ties_has_no_ordinary_vote():
    terms = small(casting="true, only_vote: true")
    assert find_voteless_in(terms, MeetingVote(present=SEATS, presiding="vice")) == {"vice"}


@pytest.mark.parametrize(
    ("facts", "counted"),
    [({}, False), ({"voted": True}, True), ({"against": ("vice",)}, True), ({"abstained": ("vice",)}, True)],
)
def test_any_dissent_shows_that_the_votes_were_counted(facts, counted):
    assert MeetingVote(present=SEATS, **facts).is_counted is counted
