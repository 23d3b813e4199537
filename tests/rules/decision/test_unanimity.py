"""PMG 4.3 refers disagreement, so a refusal on which the partners agree is final. The verifier counts the same way."""

import json
from dataclasses import replace

import pytest

from bot.evidence.verifier.doubts import decided
from bot.evidence.verifier.terms import Terms
from bot.rules.engine.decide import decide
from bot.rules.facts.record import EDITION, THIRD_EDITION, Alternate, Ballot, Choice
from bot.rules.forecast.certainty import same_result
from bot.rules.terms.reading import read_terms
from tests.support.evidence.random_records import written
from tests.support.rules.bodies import finding, record
from tests.support.rules.proof.small import body
from tests.support.rules.terms_text import canonical
from tests.support.services.deciding import PARTNERS_FILL
from tests.support.services.world import terms_data

PARTNERS = ("ccg-chief-finance-officer", "council-chief-executive")
FAILURE = {"clause": "9", "first": "referred", "then": "disputed"}
MAJORITY = {"count": "for", "more_than": "1/2", "of": "votes_cast"}
EVERYONE = {"count": "for", "at_least": "all", "of": "entitled"}


def read_pmg(abstentions="refuse"):
    return read_terms(terms_data("pmg"), {**PARTNERS_FILL, "abstentions": abstentions})


def build_vote(seats, choices, **facts):
    ballots = (Ballot(seat=seat, choice=Choice(choice)) for seat, choice in zip(seats, choices.split(), strict=False))
    return record(ballots=tuple(ballots), **facts)


def count_both_ways(terms, vote):
    result = decide(terms, vote).result
    assert decided(Terms(json.loads(canonical(terms))), written(vote)).result == result
    return result


@pytest.mark.parametrize(("attempt", "escalated"), [(1, "referred"), (2, "disputed")])
@pytest.mark.parametrize(
    ("abstentions", "choices", "refused"),
    [
        ("refuse", "against against", True),
        ("refuse", "against abstain", False),
        ("refuse", "against for", False),
        ("refuse", "abstain abstain", False),
        ("agree", "against against", True),
        ("agree", "against abstain", True),
        ("agree", "against for", False),
        ("agree", "abstain abstain", False),
    ],
)
def test_only_disagreement_is_escalated(abstentions, choices, refused, attempt, escalated):
    vote = build_vote(PARTNERS, choices, attempt=attempt)
    assert count_both_ways(read_pmg(abstentions), vote) == ("lost" if refused else escalated)


def test_a_unanimous_refusal_is_explained_by_its_clause_and_offers_no_escalation():
    outcome = decide(read_pmg(), build_vote(PARTNERS, "against against"))
    assert finding(outcome, "refused-unanimously").clause == "4.3"
    assert {"failed-again", "may-escalate"}.isdisjoint(found.code for found in outcome.findings)


def test_a_vote_from_before_the_correction_keeps_its_result():
    assert count_both_ways(read_pmg(), build_vote(PARTNERS, "against against", edition=THIRD_EDITION)) == "referred"


@pytest.mark.parametrize(
    ("rule", "choices", "result"),
    [
        (EVERYONE, "against against against", "lost"),
        (EVERYONE, "against against", "referred"),
        (MAJORITY, "against against against", "referred"),
        (
            {"all": [MAJORITY, {"count": "against", "who": {"office": "chair"}, "at_most": 0}]},
            "against " * 3,
            "referred",
        ),
    ],
)
def test_other_committees_stop_escalating_only_if_their_rule_is_unanimity(rule, choices, result):
    data = body(3) | {"failure": FAILURE, "quorum": {"none": {"clause": "1"}}}
    data["classes"][0]["vote"] = {"clause": "2", "rule": rule}
    terms = read_terms(data)
    vote = build_vote([seat.id for seat in terms.seats], choices, decision_class=next(iter(terms.classes)))
    assert count_both_ways(terms, vote) == result
    last_vote_to_come = replace(vote, ballots=vote.ballots[:-1])
    assert same_result(terms, last_vote_to_come, {vote.ballots[-1].seat: (Choice.AGAINST,)}).result == result


@pytest.mark.parametrize(("edition", "result"), [(THIRD_EDITION, "disputed"), (EDITION, "deferred")])
def test_a_deputy_without_authority_defers_the_item(edition, result):
    deputy = Alternate(seat=PARTNERS[1], attends=True)
    vote = build_vote(PARTNERS, "for", alternates=(deputy,), attempt=2, edition=edition)
    assert count_both_ways(read_pmg(), vote) == result
