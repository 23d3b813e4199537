from bot.rules.engine.decide import decide
from tests.support.rules.proof.brute import reckon
from tests.support.rules.proof.small import (
    plain,
    ready,
    record,
)

LEAST = dict.fromkeys(
    ("quorum: one of two seats", "majority: weights, and two members", "majority: a class without the chair"), 3
) | dict.fromkeys(("majority: an electorate without the chair", "tie: the casting vote in an electorate of its own"), 2)
"""The size from which a body has every seat that the rule names."""


def compare(data, terms, situation):
    """Both reckonings of one situation; every number that the second gives must be the first one's."""
    outcome, expected = decide(terms, record(situation)), reckon(data, situation)
    got = {
        "result": outcome.result.value,
        "quorate": outcome.quorate,
        "present": outcome.present,
        "quorum": outcome.quorum,
        "for": outcome.votes_for,
        "against": outcome.votes_against,
        "abstain": outcome.abstentions,
        "needed": outcome.needed,
        "base": outcome.base,
    }
    wrong = {key: (got[key], value) for key, value in expected.items() if got[key] != value}
    assert not wrong, (vars(situation), wrong)
    return expected["result"]


def all_agree(data, choose, size, make=plain, castings=(None,)):
    terms = ready(data)
    situations = (make(states, casting) for states in choose(data, size) for casting in castings)
    return {compare(data, terms, situation) for situation in situations}


CASTINGS = (None, "for", "against", "abstain")
