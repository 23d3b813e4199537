"""Somebody acts for a member who has not said that they sent them: the result stands only where it is the same anyway."""

from dataclasses import replace

import pytest

from bot.rules.engine.decide import MAX_MISSING_ANSWERS, decide
from bot.rules.facts.findings import Result, Waiting
from bot.rules.facts.record import Alternate, Ballot, Capacity, Channel, Choice, Weighed
from bot.terms.reading import load_terms
from tests.support.rules.bodies import PCPG_FILL, cluster, finding, first, record


def at_the_meeting(others, *acting, choice=Choice.FOR, **changes):
    """So many members who are there and vote for; and whoever acts for others, unconfirmed, and votes as well."""
    own = first(cluster(), others, skip=acting)
    theirs = (Ballot(seat=seat, choice=choice, capacity=Capacity.ALTERNATE) for seat in acting)
    facts = {
        "channel": Channel.MEETING,
        "present": frozenset(ballot.seat for ballot in own),
        "alternates": tuple(Alternate(seat=seat, unconfirmed=True) for seat in acting),
        "ballots": (*own, *theirs),
    }
    return record("ordinary", **{**facts, **changes})


@pytest.mark.parametrize(
    ("others", "result", "code"),
    [
        (5, Result.UNDETERMINED, "confirmation-needed"),
        (6, Result.UNDETERMINED, "confirmation-needed"),
        (7, Result.CARRIED, "alternates-unconfirmed"),
    ],
)
def test_seven_of_twelve_carry_it_and_the_seventh_is_nobody_whom_only_the_chair_vouches_for(others, result, code):
    outcome = decide(cluster(), at_the_meeting(others, "dental"))
    assert outcome.awaits_deputy is (result is Result.UNDETERMINED)
    assert (outcome.result, outcome.votes_for) == (result, others + 1)
    assert outcome.waiting_for == ({Waiting.MEMBER} if result is Result.UNDETERMINED else frozenset())
    assert finding(outcome, code).facts == {"seats": ("dental",)}


def test_a_consensus_rests_on_its_quorum():
    agreed = {"objections": frozenset(), "ballots": ()}
    assert decide(cluster(), at_the_meeting(5, "dental", **agreed)).waiting_for == {Waiting.MEMBER}
    assert decide(cluster(), at_the_meeting(6, "dental", **agreed)).result is Result.CARRIED


def test_each_of_several_is_weighed_alone():
    """Seven are for with the one, six without; that the other is against changes nothing."""
    both = at_the_meeting(6, "dental", "nursing")
    against = replace(both.ballots[-1], choice=Choice.AGAINST)
    outcome = decide(cluster(), replace(both, ballots=(*both.ballots[:-1], against)))
    assert (outcome.result, outcome.votes_for, outcome.votes_against) == (Result.UNDETERMINED, 7, 1)


def test_of_too_many_nothing_is_claimed():
    seats = tuple(seat.id for seat in cluster().seats if seat.id != "lead")[: MAX_MISSING_ANSWERS + 1]
    outcome = decide(cluster(), at_the_meeting(5, *seats))
    assert (outcome.result, outcome.waiting_for) == (Result.UNDETERMINED, {Waiting.MEMBER})


@pytest.mark.parametrize(("own", "result"), [(2, Result.UNDETERMINED), (3, Result.CARRIED), (6, Result.CARRIED)])
def test_those_who_only_sit_there_leave_a_result_that_stands_without_them(own, result):
    """Three of thirteen are a quorum here, and seven seats are taken by people whom no member has confirmed."""
    terms = load_terms("pcpg", {**dict(PCPG_FILL), "quorum": 3})
    there = ("director-of-public-health", "county-director", "director-of-social-services", "cluster-lead")
    there = (*there, "cvc-chief-officer", "chc-representative")[:own]
    seven = [seat.id for seat in terms.seats if seat.id not in there][-7:]
    facts = {
        "present": frozenset(there),
        "alternates": tuple(Alternate(seat=seat, unconfirmed=True) for seat in seven),
        "ballots": tuple(Ballot(seat=seat, choice=Choice.FOR) for seat in there),
    }
    assert decide(terms, record(**facts)).result is result
    against = Ballot(seat=seven[0], choice=Choice.AGAINST, capacity=Capacity.ALTERNATE)
    assert decide(terms, record(**{**facts, "ballots": (*facts["ballots"], against)})).result is result


def test_what_was_closed_when_less_was_tried_stays_as_it_was():
    """Two and five were too many to be tried together; before that so many of each were tried."""
    gone = frozenset(seat.id for seat in cluster().seats[-5:])
    few_came = at_the_meeting(3, "dental", "nursing", unruled=gone)
    assert decide(cluster(), replace(few_came, weighed=Weighed.FEW)).waiting_for == {Waiting.MEMBER, Waiting.RULING}
    assert decide(cluster(), replace(few_came, weighed=Weighed.APART)).result is Result.INQUORATE
    assert decide(cluster(), few_came).result is Result.INQUORATE


def test_a_missing_ruling_is_waited_for_as_well():
    outcome = decide(cluster(), at_the_meeting(5, "dental", unruled=frozenset({"gp"})))
    assert outcome.waiting_for == {Waiting.MEMBER, Waiting.RULING}
