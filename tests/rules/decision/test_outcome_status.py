"""An outcome says whether it failed, lacks a cost or goes to the parent committee."""

import pytest

from bot.rules.decision.outcome import is_referred_to_parent
from bot.rules.engine.decide import decide
from bot.rules.facts.findings import Finding, Outcome, Result
from bot.rules.facts.record import Entry
from tests.rules.small_body import changed, small, stands
from tests.support.rules.bodies import AGAINST, FOR, first, record


@pytest.mark.parametrize(("otherwise", "referred"), [("above", True), ("referred", False), ("lost", False)])
def test_a_tie_goes_to_the_parent_only_if_the_terms_say_so(otherwise, referred):
    terms = changed("casting_vote: false", f"casting_vote: false, otherwise: {otherwise}")
    assert is_referred_to_parent(decide(terms, stands((FOR, FOR, AGAINST, AGAINST)))) is referred


@pytest.mark.parametrize(
    ("in_favour", "entry", "failed"),
    [(1, None, True), (2, None, True), (3, None, False), (3, Entry.UNCONFIRMED, False), (3, Entry.REFUSED, True)],
)
def test_a_motion_has_failed_unless_it_is_carried_or_still_waiting(in_favour, entry, failed):
    terms = small()
    assert decide(terms, record(ballots=first(terms, in_favour), entry=entry)).has_failed is failed


@pytest.mark.parametrize(("code", "lacks_cost"), [("cost-not-stated", True), ("commits-money", False)])
def test_a_carried_decision_can_lack_its_cost(code, lacks_cost):
    assert Outcome(result=Result.CARRIED, findings=(Finding(code=code),)).lacks_cost is lacks_cost
