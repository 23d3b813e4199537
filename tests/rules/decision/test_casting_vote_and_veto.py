"""A casting vote breaks a tie under a rule with a veto, but cannot override the veto."""

import pytest

from bot.rules.engine.decide import decide
from bot.rules.facts.findings import Result
from tests.rules.small_body import small, stands
from tests.support.rules.bodies import AGAINST, FOR

MAJORITY = "{count: for, more_than: 1/2, of: votes_cast}"
VETO = "{count: against, each: organisation, at_least: 1}"


@pytest.mark.parametrize(
    ("choices", "result"),
    [((FOR, AGAINST, FOR, AGAINST), Result.CARRIED), ((FOR, FOR, AGAINST, AGAINST), Result.LOST)],
)
def test_the_casting_vote_carries_a_tie_unless_every_organisation_has_a_vote_against(choices, result):
    terms = small(f"{{all: [{MAJORITY}, {{not: {VETO}}}]}}", casting="true")
    assert decide(terms, stands(choices, casting=FOR)).result is result
