"""A secretary can take an urgent decision if the terms allow it and their own seat is not recused."""

import pytest

from bot.rules.engine.decide import decide
from bot.rules.facts.findings import Result
from tests.rules.small_body import changed
from tests.support.rules.bodies import URGENT, finding, record


@pytest.mark.parametrize(
    ("office", "decided_by", "result", "why"),
    [
        ("secretariat", "role:secretariat", Result.CARRIED, ""),
        ("secretariat", "role:secretariat:owner", Result.CARRIED, ""),
        ("secretariat", "role:secretariat:union", Result.INQUORATE, "recused"),
        ("chair", "role:secretariat", Result.INQUORATE, "not-the-office"),
    ],
)
def test_the_secretary_needs_the_power_and_no_recusal(office, decided_by, result, why):
    terms = changed("urgent: {allowed: false}", f"urgent: {{allowed: true, alone: true, opened_by: [{office}]}}")
    outcome = decide(terms, record(channel=URGENT, decided_by=decided_by, recused=frozenset({"union"})))
    assert outcome.result is result
    assert finding(outcome, "urgent-authority").facts == {"by": "role:secretariat", "office": "secretariat", "why": why}
