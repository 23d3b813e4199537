"""Between meetings, the chair's stand-in meets the quorum's condition and nothing else. The auditor's verifier agrees."""

import json
from dataclasses import replace

import pytest

from bot.evidence.verifier.doubts import decided
from bot.evidence.verifier.terms import Terms
from bot.rules.decision.money import allows_stand_in, lacks_chair
from bot.rules.engine.decide import decide
from bot.rules.engine.scenarios import make_seat_key
from bot.rules.facts.record import Alternate, Ballot, Capacity, Channel, Choice, Proxy, Record
from bot.rules.forecast.progress import outlook
from bot.rules.terms.reading import read_terms
from tests.support.evidence.random_records import written
from tests.support.rules.proof.small import MAJORITY, body
from tests.support.rules.terms_text import canonical

CHAIR = {"count": "present", "who": {"office": "chair"}, "at_least": 1}
IN_PERSON = {**CHAIR, "who": {"office": "chair", "in_person": True}}
CLAUSE = {"clause": "1"}
OTHERS = (Ballot(seat="s3", choice=Choice.FOR), Ballot(seat="s4", choice=Choice.FOR))
OWN = Ballot(seat="s2", choice=Choice.FOR)
AGAINST = replace(OWN, choice=Choice.AGAINST)


def prepare(rules, facts):
    terms = read_terms(body(4, **{"decide": CHAIR, "stand_in": CLAUSE, **rules}), {})
    usual = {"channel": Channel.REMOTE, "ballots": (OWN, *OTHERS), "quorum_stand_in": "s2"}
    return terms, Record(decision_class=next(iter(terms.classes)), **{**usual, **facts})


CASES = {
    "he votes": ({}, {}, "carried"),
    "he is silent": ({}, {"ballots": OTHERS}, "inquorate"),
    "the terms allow none": ({"stand_in": None}, {}, "inquorate"),
    "she is needed in person": ({"decide": IN_PERSON}, {}, "inquorate"),
    "at a meeting": ({}, {"channel": Channel.MEETING, "present": frozenset({"s2", "s3", "s4"})}, "inquorate"),
    "barred but present": (
        {"conflicts": {**CLAUSE, "counts_as_present": True}},
        {"recused": frozenset({"s2"})},
        "inquorate",
    ),
    "present by proxy": (
        {"proxies": {**CLAUSE, "counts_as_present": True}},
        {"ballots": OTHERS, "proxies": (Proxy(grantor="s2", holder="s3", instruction=Choice.FOR),)},
        "inquorate",
    ),
    "present by deputy": (
        {"alternates": CLAUSE},
        {"ballots": (replace(OWN, capacity=Capacity.ALTERNATE), *OTHERS), "alternates": (Alternate(seat="s2"),)},
        "inquorate",
    ),
    "her own vote is needed": ({"vote": {"all": [MAJORITY, {**CHAIR, "count": "for"}]}}, {}, "lost"),
    "he keeps his vote where she only breaks ties": (
        {"tie": {**CLAUSE, "casting_vote": True, "only_vote": True}},
        {"ballots": (AGAINST, OTHERS[0])},
        "tied",
    ),
}


@pytest.mark.parametrize("name", CASES)
def test_the_engine_and_the_verifier_give_the_result(name):
    rules, facts, result = CASES[name]
    terms, record = prepare(rules, facts)
    assert decide(terms, record).result == result
    assert decided(Terms(json.loads(canonical(terms))), written(record)).result == result


@pytest.mark.parametrize("has_chair_voted", [False, True])
def test_no_one_is_said_to_stand_in_for_a_chair_who_voted(has_chair_voted):
    terms, record = prepare({}, {"ballots": (OWN, replace(OWN, seat="s1" if has_chair_voted else "s3"))})
    assert ("quorum-stand-in" not in {finding.code for finding in decide(terms, record).findings}) is has_chair_voted
    assert lacks_chair(terms, record) is not has_chair_voted


def test_the_forecast_waits_for_the_stand_in():
    progress = outlook(*prepare({}, {"ballots": OTHERS, "recused": frozenset({"s1"})}))
    assert [gap.whose for gap in progress.missing] == [("s2",)]
    assert progress.can_change


@pytest.mark.parametrize("rules", [{}, {"stand_in": None}, {"decide": IN_PERSON}, {"decide": None}])
def test_only_a_quorum_that_accepts_a_stand_in_allows_one(rules):
    assert allows_stand_in(*prepare(rules, {})) is (not rules)


def test_the_stand_in_is_not_interchangeable_with_other_members():
    key = make_seat_key(*prepare({}, {}))
    assert key("s2") != key("s3") == key("s4")
