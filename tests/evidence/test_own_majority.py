"""A number that the cluster wrote into clause 3.2.4 applies at meetings too, in the engine and in the verifier."""

import copy
import json
from dataclasses import asdict

import pytest

from bot.evidence.verifier.counting import certain
from bot.evidence.verifier.terms import Terms
from bot.rules.engine.decide import decide
from bot.rules.facts.record import Ballot, Choice, Record
from bot.rules.terms.reading import read_terms
from tests.support.services.world import FILL, SEATS, terms_data


@pytest.mark.parametrize(
    ("number", "every_channel", "needed"),
    [(8, True, 8), (7, True, 3), (8, False, 3)],
    ids=["its own number", "the number only confirmed", "terms without the key"],
)
@pytest.mark.parametrize("margin", [-1, 0, 1])
def test_a_meeting_that_counts_those_who_vote_with_two_against(number, every_channel, needed, margin):
    data = copy.deepcopy(dict(terms_data()))
    if not every_channel:
        del next(blank for blank in data["blanks"] if blank["name"] == "majority")["every_channel"]
    terms = read_terms(data, {**FILL, "majority": number, "majority_of": "votes"})
    choices = dict.fromkeys(SEATS[: needed + margin], Choice.FOR) | dict.fromkeys(SEATS[-2:], Choice.AGAINST)
    ballots = tuple(Ballot(seat=seat, choice=choice) for seat, choice in choices.items())
    record = Record(decision_class="ordinary", present=frozenset(SEATS), ballots=ballots)
    expected = "lost" if margin < 0 else "carried"
    assert decide(terms, record).result == expected
    assert certain(Terms(json.loads(terms.source_bytes)), asdict(record)).result == expected
