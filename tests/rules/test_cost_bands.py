"""The cost chooses the rule, in the engine, the auditor's verifier, and cases."""

import json
from dataclasses import asdict, replace

import pytest

from bot.evidence.verifier.doubts import decided
from bot.evidence.verifier.terms import Terms as AuditedTerms
from bot.rules.conduct.meetings import seconders
from bot.rules.decision.money import find_money_class, reclassify_as_money
from bot.rules.engine.decide import decide
from bot.rules.facts.record import Ballot, Channel, Choice, MeetingVote, Record, UnnamedCount
from bot.rules.forecast.ratification import ratified_there
from bot.rules.parsing.money import read_cost_line
from bot.rules.terms.bands import at_cost, find_class_for_cost, list_classes_to_meet, require_both
from bot.rules.terms.reading import TermsError, read_terms
from bot.terms.cases.answers import outcome_of, record_of
from bot.terms.cases.form import DecisionCase
from tests.support.services.cost_world import banded_terms
from tests.support.services.world import FILL, SEATS, terms_data

TERMS = read_terms(banded_terms(), FILL)
AUDITED = AuditedTerms({"terms": banded_terms(), "fill": FILL})
LINES = [(499_999, 7), (500_000, 7), (500_001, 9), (1_999_999, 9), (2_000_000, 11), (2_000_001, 11)]
"""A cost in pence, and the votes that it needs."""


def vote(in_favour, **facts):
    choices = [Choice.FOR] * in_favour + [Choice.AGAINST] * (12 - in_favour)
    ballots = tuple(Ballot(seat=seat, choice=choice) for seat, choice in zip(SEATS, choices, strict=True))
    return Record(**{"decision_class": "small", "present": frozenset(SEATS), "ballots": ballots, **facts})


def count_twice(record):
    """Return the result and what it waits for, on which the engine and the verifier must agree."""
    outcome, ended = decide(TERMS, record), decided(AUDITED, json.loads(json.dumps(asdict(record), default=list)))
    assert (outcome.result.value, {wait.value for wait in outcome.waiting_for}) == (ended.result, ended.waiting)
    return ended.result, *sorted(ended.waiting)


@pytest.mark.parametrize(("cost", "needed"), LINES)
@pytest.mark.parametrize("named", ["small", "financial", "largest", "ordinary", "planned"])
def test_the_highest_band_applies_whichever_class_is_named(named, cost, needed):
    facts = {"decision_class": named, "cost_pence": cost}
    assert count_twice(vote(needed - 1, **facts)) == ("lost",)
    assert count_twice(vote(needed, **facts)) == (("carried", "signature") if needed > 7 else ("carried",))


@pytest.mark.parametrize(("cost", "result"), [(500_000, "carried"), (500_001, "lost")])
def test_a_count_without_names_and_a_ratification_follow_the_cost(cost, result):
    count = UnnamedCount(votes_for=8, votes_against=4)
    assert count_twice(vote(0, ballots=(), unnamed=count, cost_pence=cost))[0] == result
    answer = MeetingVote(present=SEATS, against=SEATS[8:], voted=True, needs_majority=True)
    for named in ("small", "planned"):
        assert ratified_there(TERMS, named, answer, cost_pence=cost).met is (result == "carried")


@pytest.mark.parametrize(("cost", "waits"), [(500_000, False), (500_001, True)])
@pytest.mark.parametrize(
    "route",
    [
        {"objections": frozenset()},
        {"channel": Channel.URGENT, "decided_by": "lead"},
        {"channel": Channel.REMOTE, "decision_class": "planned"},
    ],
)
def test_without_a_vote_the_band_still_needs_its_signature(route, cost, waits):
    assert ("signature" in count_twice(vote(0, ballots=(), cost_pence=cost, **route))) is waits


def test_reported_spending_with_no_amount_takes_the_strictest():
    assert decide(TERMS, vote(10, opened_as="ordinary")).result == "lost"
    assert decide(TERMS, vote(11, opened_as="ordinary")).result == "carried"
    assert decide(TERMS, vote(7, opened_as="ordinary", cost_pence=100)).result == "carried"
    assert decide(TERMS, vote(11, decision_class="largest", opened_as="largest")).result == "carried"
    assert find_money_class(TERMS, "financial", Channel.REMOTE, 600_000) is None
    kinds = {"opened_as": "small", "channel": Channel.REMOTE}
    assert reclassify_as_money(TERMS, judged_as="financial", **kinds).id == "largest"
    assert reclassify_as_money(TERMS, judged_as="largest", **kinds).code == "judged-as-money"


def test_a_stricter_class_that_is_not_for_spending_still_applies():
    data = banded_terms()
    data["classes"].append({**data["classes"][0], "id": "special", "vote": data["classes"][1]["vote"]})
    assert decide(read_terms(data, FILL), vote(10, decision_class="special", cost_pence=600_000)).result == "lost"


def test_without_bands_or_a_cost_the_named_class_applies():
    plain, record = read_terms(terms_data(), FILL), vote(7, decision_class="ordinary")
    assert decide(plain, replace(record, cost_pence=10**9)) == decide(plain, record)
    assert find_class_for_cost(plain, "ordinary", 10**9).id == "ordinary"
    assert find_class_for_cost(TERMS, "financial", None).id == "financial"


@pytest.mark.parametrize(("cost", "needed"), [(5000, 7), (5000.01, 9)])
def test_a_case_can_give_a_cost(cost, needed):
    facts = {"decision": {"class": "small", "cost": cost}, "present": SEATS, "ballots": dict.fromkeys(SEATS, "for")}
    case = DecisionCase.model_validate_json(json.dumps({"name": "A cost", "expect": {"result": "carried"}, **facts}))
    assert outcome_of(TERMS, record_of(case, TERMS)).needed == needed


@pytest.mark.parametrize(
    ("index", "change", "message"),
    [
        (0, {"cost": {"over": 1}}, "only on a spending class"),
        (4, {"cost": {"over": 1}}, "only on a spending class"),
        (3, {"cost": {"at_least": 20000}}, "same as the cost of an earlier class"),
        (2, {"cost": {"over": 1}}, "for smaller amounts"),
        (3, {"cost": {"over": 1, "at_least": 2}}, "must say one of"),
        (3, {"cost": {}}, "must say one of"),
    ],
)
def test_terms_that_leave_a_cost_without_one_rule_are_refused(index, change, message):
    data = banded_terms()
    data["classes"][index] |= change
    with pytest.raises(TermsError, match=message):
        read_terms(data, FILL)


@pytest.mark.parametrize(
    ("text", "cost"),
    [
        ("£5,000", {"at_least": 5000}),
        ("Spending of £5,000 or more", {"at_least": 5000}),
        ("Gwariant o £5,000 neu fwy", {"at_least": 5000}),
        ("at least 5k", {"at_least": 5000}),
        ("Over £5,000", {"over": 5000}),
        ("Spending of more than £250", {"over": 250}),
        ("dros £500", {"over": 500}),
        *(
            (text, None)
            for text in ("", "under £500", "Contracts over £500", "over £5 or more", "£4.50", "£0", "over €5")
        ),
    ],
)
def test_a_threshold_is_read_only_if_it_says_nothing_else(text, cost):
    assert read_cost_line(text) == cost


def need_supporters(number):
    return {"seconded": {"clause": "7", "rule": {"count": "for", "at_least": number}}} if number else {}


@pytest.mark.parametrize(("own", "for_spending"), [(0, 3), (2, 3), (2, 0)])
def test_special_business_at_a_cost_also_meets_the_conditions_of_that_spending(own, for_spending):
    data = terms_data()
    classes = {kind["id"]: kind for kind in data["classes"]}
    classes["financial"] |= need_supporters(for_spending)
    data["classes"].append({**classes["ordinary"], "id": "lease", "special": True, **need_supporters(own)})
    terms = read_terms(data, FILL)
    priced = at_cost(terms, 100_000)

    assert [kind.id for kind in list_classes_to_meet(terms, "lease")] == ["lease"]
    assert [kind.id for kind in list_classes_to_meet(priced, "lease")] == ["lease", "financial"]
    alone, spending = (seconders(terms, name, Channel.MEETING) for name in ("lease", "financial"))
    expected = require_both(alone, spending) if own and for_spending else alone or spending
    assert expected is not None
    assert seconders(priced, "lease", Channel.MEETING) == expected
