"""With `in_person`, only a seat's own holder counts as present: no alternate, proxy or stand-in does."""

from dataclasses import replace

import pytest

from bot.rules.engine.decide import decide
from bot.rules.facts.record import Alternate, Ballot, Choice
from bot.rules.forecast.certainty import same_result
from bot.rules.lint.run import lint
from bot.text import words
from bot.views.bodies.rules import list_rules
from tests.rules.proof.helpers.certainty import every_way, situations, ways_of
from tests.support.rules.proof.brute import reckon
from tests.support.rules.proof.in_person import CHAIR, RULES, SLOTS, present
from tests.support.rules.proof.small import RICH, body, every, ready, record, rich

pytestmark = pytest.mark.e2e


def terms_with(rule, size=3):
    return ready(body(size, quorum=rule, **SLOTS))


@pytest.mark.parametrize("name", RULES)
def test_the_engine_agrees_with_the_slow_count(name):
    data = body(2, quorum=RULES[name], **SLOTS)
    terms = ready(data)
    for states in every(2, RICH):
        now = rich(states)
        assert decide(terms, record(now)).quorate == reckon(data, now)["quorate"], states


@pytest.mark.parametrize("second", ["deputy, votes for", "lodged for"])
def test_a_deputy_or_proxy_counts_only_without_the_filter(second):
    facts = record(rich(("votes for", second, "votes for")))
    assert decide(terms_with(present(seats=["s2"])), facts).quorate is False
    assert decide(terms_with({**present(), "who": {"seats": ["s2"]}}), facts).quorate is True


def test_a_stand_in_counts_as_the_chair_only_without_the_filter():
    facts = replace(record(rich(("away", "votes for", "votes for"))), presiding="s2", stands_in=True)
    assert decide(terms_with(CHAIR), facts).quorate is False
    assert decide(terms_with({**CHAIR, "who": {"office": "chair"}}), facts).quorate is True


def test_a_member_who_votes_despite_having_a_deputy_is_there_in_person():
    own = (Ballot(seat="s1", choice=Choice.FOR),)
    facts = replace(record(rich(("away",) * 3)), alternates=(Alternate(seat="s1"),), ballots=own)
    assert decide(terms_with(CHAIR), facts).quorate is True


@pytest.mark.parametrize("name", RULES)
def test_forecasts_agree_with_deciding(name):
    terms = terms_with(RULES[name])
    for now in situations(terms, ("away", "votes for", "deputy", "deputy, votes for"), rich, 20):
        facts = record(now)
        ways = ways_of(facts, terms)
        assert same_result(terms, facts, ways) == every_way(terms, facts, ways), vars(now)


@pytest.mark.parametrize(
    ("rule", "sentence"),
    [
        (CHAIR, "The quorum needs Seat 1 in person, who has not taken part (clause 1)."),
        (
            present(seats=["s1"]),
            "Seat 1 must be present for a quorum, and did not take part. Deputies and proxies do not count for this (clause 1).",
        ),
    ],
)
def test_the_explanation_says_that_a_deputy_will_not_do(rule, sentence):
    terms = terms_with(rule)
    findings = decide(terms, record(rich(("deputy, votes for", "votes for", "votes for")))).findings
    assert sentence in [words().finding(finding, terms) for finding in findings]


@pytest.mark.parametrize(
    "slots",
    [
        {"vote": {**CHAIR, "count": "for"}},
        {"quorum": {"count": "present", "at_least": "1/2", "of": "present", "of_who": {"in_person": True}}},
        {"of_class": {"voters": {"in_person": True}}},
    ],
)
def test_the_filter_is_refused_where_it_would_be_ignored(slots):
    with pytest.raises(ValueError, match="only in the `who` of `count: present`"):
        ready(body(3, **slots))


def test_a_casting_vote_is_counted_under_a_majority_that_needs_the_chair_in_person():
    vote = {"all": [{"count": "for", "more_than": "1/2", "of": "votes_cast"}, CHAIR]}
    terms = ready(body(2, vote=vote, tie={"casting_vote": True, "clause": "1"}, **SLOTS))
    assert decide(terms, record(rich(("votes for", "votes against"), "for"))).result == "carried"


def test_lint_can_try_the_rule():
    remarks = lint(body(5, decide=CHAIR, **SLOTS))
    assert not [remark for remark in remarks if remark.grade == "error"]


def test_the_list_of_rules_says_who_is_needed_in_person():
    terms = terms_with({"all": [{"count": "present", "at_least": 3}, present(2), CHAIR]}, size=5)
    assert list_rules(terms, words())[0].lines == [
        "3 of 5 members and 2 of 5 members (in person), including the Chair in person (clause 1)"
    ]
