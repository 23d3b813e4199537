"""An equal vote is explained as a tie only if that is why it fell."""

import pytest

from bot.cli.explained import outcome_lines
from bot.rules.engine.decide import decide
from bot.text import words
from tests.support.rules.proof.small import body, plain, ready, record

VETO = {"count": "against", "who": {"seats": ["s4"]}, "at_most": 0}


@pytest.mark.parametrize(("rule", "is_tie"), [(VETO, False), ({"count": "for", "at_least": 3}, True)])
def test_a_vetoed_proposal_is_not_said_to_fall_on_a_tie(rule, is_tie):
    terms = ready(body(4, vote={"all": [{"count": "for", "at_least": 2}, rule]}))
    outcome = decide(terms, record(plain(("for", "for", "against", "against"))))
    assert ("A tied proposal falls" in " ".join(outcome_lines(terms, outcome, words()))) is is_tie
