"""A member whom the chair has put in the chair counts as the chair would, and only while the chair is away."""

from dataclasses import replace
from pathlib import Path

import pytest

from bot.rules.engine.decide import decide
from bot.rules.forecast.certainty import same_result
from bot.terms.cases.run import check
from tests.rules.proof.helpers.certainty import every_way, situations, ways_of
from tests.support.rules.proof.brute import gather, reckon
from tests.support.rules.proof.small import RICH, STATES, body, every, plain, ready, record, rich

pytestmark = pytest.mark.e2e

CASES = Path(__file__).parents[1] / "cases" / "standing-in" / "cluster.yaml"
CHAIR = {"count": "present", "who": {"office": "chair"}, "at_least": 1}
SENT = {"alternates": {"clause": "1"}}
STANDS_IN = {"stand_in": {"clause": "1"}}
TOLD = ("result", "quorate")


@pytest.mark.parametrize("verdict", list(check(CASES)), ids=lambda one: one.name)
def test_a_case_agrees(verdict):
    assert verdict.agrees, verdict.differences


def as_if(data, now):
    """The terms with the stand-in's seat as the chair's, where the chair is away and the stand-in there in person."""
    here = gather(data, now)["present"]
    if "s1" in here or "s2" not in here or "s2" in now.acting:
        return data
    return data | {"offices": [{"office": "chair", "seat": "s2"}]}


def agree(size, states, make):
    data = body(size, decide=CHAIR, **SENT, **STANDS_IN)
    terms, found = ready(data), set()
    for chosen in every(size, states):
        now = make(chosen)
        outcome = decide(terms, replace(record(now), presiding="s2", stands_in=True))
        expected = reckon(as_if(data, now), now)
        got = (outcome.result.value, outcome.quorate)
        assert got == tuple(expected[name] for name in TOLD), vars(now)
        found.add((as_if(data, now) is data, outcome.quorate))
    assert (False, True) in found


@pytest.mark.parametrize("size", [2, 3, 4])
def test_every_assignment_of_votes(size):
    agree(size, STATES, plain)


@pytest.mark.parametrize("size", [2, pytest.param(3, marks=pytest.mark.long)])
def test_everybody_who_can_be_there(size):
    agree(size, RICH, rich)


def test_terms_that_know_no_stand_in_count_none():
    terms = ready(body(3, decide=CHAIR))
    for states in every(3):
        facts = record(plain(states))
        told = decide(terms, replace(facts, presiding="s2", stands_in=True))
        assert told.quorate == decide(terms, facts).quorate


def test_what_may_still_come_is_told_as_it_would_be_decided():
    terms = ready(body(4, decide=CHAIR, **STANDS_IN))
    for now in situations(terms, STATES, plain, 20):
        facts = replace(record(now), presiding="s2", stands_in=True)
        ways = ways_of(facts, terms)
        assert same_result(terms, facts, ways) == every_way(terms, facts, ways), vars(now)


def test_where_more_than_the_chair_is_asked_for_a_stand_in_is_not_said_to_be_enough():
    terms = ready(body(3, decide={**CHAIR, "at_least": 2}, **STANDS_IN))
    facts = replace(record(plain(("absent", "for", "for"))), presiding="s2", stands_in=True)
    codes = {one.code: one.met for one in decide(terms, facts).findings}
    assert codes["quorum-office"] is False
    assert "quorum-stand-in" not in codes
