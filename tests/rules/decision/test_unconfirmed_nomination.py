"""A result waits for a member to confirm their stand-in or deputy only if it depends on the answer."""

import pytest

from bot.rules.engine.decide import decide
from bot.rules.facts.findings import Result, Waiting
from bot.rules.facts.record import Alternate
from tests.rules.small_body import changed
from tests.support.rules.bodies import cluster, first, record, through_alternate


@pytest.mark.parametrize(
    ("in_favour", "unconfirmed", "result", "waits"),
    [(7, True, Result.UNDETERMINED, True), (7, False, Result.CARRIED, False), (5, True, Result.INQUORATE, False)],
)
def test_a_quorum_that_rests_on_a_stand_in_waits_for_the_chair(in_favour, unconfirmed, result, waits):
    ballots = first(cluster(), in_favour, skip=("lead",))
    meeting = record(ballots=ballots, presiding=ballots[0].seat, stands_in=True, stand_in_unconfirmed=unconfirmed)
    outcome = decide(cluster(), meeting)
    assert (outcome.result, outcome.awaits_nomination) == (result, waits)


@pytest.mark.parametrize(
    ("others", "result", "waiting_for"), [(2, Result.UNDETERMINED, {Waiting.MEMBER}), (3, Result.CARRIED, set())]
)
def test_without_a_rule_on_deferral_a_deputys_authority_matters_only_for_a_deciding_vote(others, result, waiting_for):
    terms = changed("tie:", "alternates: {authority: {clause: '5'}}\ntie:")
    ballots = (*first(terms, others), through_alternate("owner"))
    outcome = decide(terms, record(ballots=ballots, alternates=(Alternate(seat="owner", unconfirmed=True),)))
    assert (outcome.result, outcome.waiting_for) == (result, waiting_for)
    assert not outcome.awaits_nomination
