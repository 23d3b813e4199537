"""What a count without names would decide, what its figures mean, and whether missing hands could change it."""

from dataclasses import replace

import pytest

from bot.rules.decision.participation import set_aside_lost_votes
from bot.rules.engine.decide import could_missing_hands_matter, has_head_count, judge_count
from bot.rules.facts.findings import Outcome, Result
from bot.rules.facts.record import Entry, UnnamedCount
from tests.rules.small_body import RULES, SEATS, small
from tests.support.rules.bodies import record

ALL_PRESENT = record(present=frozenset(SEATS))


@pytest.mark.parametrize(("in_favour", "result"), [(2, Result.LOST), (3, Result.CARRIED), (4, Result.CARRIED)])
def test_a_count_is_judged_without_waiting_for_a_ruling_or_confirmation(in_favour, result):
    meeting = replace(ALL_PRESENT, unruled=frozenset({"union"}), entry=Entry.UNCONFIRMED)
    assert judge_count(small(), meeting, UnnamedCount(votes_for=in_favour)).result is result


@pytest.mark.parametrize(("in_favour", "matters"), [(1, False), (2, True), (3, False)])
def test_a_missing_hand_matters_if_the_motion_is_one_vote_short(in_favour, matters):
    count = UnnamedCount(votes_for=in_favour, votes_against=3 - in_favour)
    assert could_missing_hands_matter(small(), ALL_PRESENT, count, 1) is matters


def test_a_missing_hand_matters_if_it_could_tie_the_vote():
    count = UnnamedCount(votes_for=2, votes_against=1)
    assert could_missing_hands_matter(small(RULES[1], casting="true"), ALL_PRESENT, count, 1)


def test_figures_are_a_head_count_only_if_organisations_vote_and_there_is_no_base():
    terms = small(ballots="unit: organisation")
    outcome = Outcome(result=Result.CARRIED, present=4, votes_for=3)
    assert has_head_count(terms, outcome)
    assert not has_head_count(small(), outcome)
    assert not has_head_count(terms, replace(outcome, base=2))
    assert not has_head_count(terms, replace(outcome, present=None))
    assert not has_head_count(terms, replace(outcome, result=Result.INQUORATE))


def test_a_count_does_not_say_which_organisation_gave_no_vote_in_favour():
    terms = small("{count: for, at_least: 1, each: organisation}")
    outcome = judge_count(terms, ALL_PRESENT, UnnamedCount(votes_for=1, votes_against=3))
    assert outcome.result is Result.LOST
    assert not any(finding.facts.get("lacking") for finding in outcome.findings)


def test_a_later_recusal_sets_nothing_aside_if_no_hands_were_counted():
    now = replace(ALL_PRESENT, recused=frozenset({"union"}))
    assert set_aside_lost_votes(ALL_PRESENT, now) == now
