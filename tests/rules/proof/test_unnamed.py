"""A count without names is compared with every assignment of it, and with the auditor's verifier."""

import json
import random
from collections import Counter
from dataclasses import replace
from math import factorial, prod

import pytest

from bot.evidence.verifier.doubts import decided
from bot.evidence.verifier.terms import Terms
from bot.rules.decision.franchise import build_roll
from bot.rules.engine.decide import decide
from bot.rules.facts.record import Ballot, Capacity, Channel, Choice, UnnamedCount
from bot.rules.terms.parts import as_for
from bot.rules.terms.reading import read_terms
from tests.support.evidence.counting import BODIES, SMALL
from tests.support.evidence.random_records import record, some, written
from tests.support.rules.proof.small import body
from tests.support.rules.terms_text import canonical
from tests.support.tiers import in_long_tier

pytestmark = pytest.mark.e2e

ALL_BODIES = BODIES | {name: (body(6, **form), {}) for name, form in SMALL.items()}
SHIPPED = ("cluster", "pcpg", "pmg")
MAX_TRIED = 300


def draw_meeting(draw, terms):
    """Return a random vote at a meeting, usually well attended and with few named votes."""
    facts = record(draw, terms)
    present = some(draw, sorted(terms.places), draw.choice([0.6, 0.9, 1]))
    unsure = some(
        draw, [proxy.grantor for proxy in facts.proxies if proxy.instruction and proxy.grantor in present], 0.3
    )
    return replace(
        facts,
        channel=Channel.MEETING,
        objections=None,
        entry=None,
        unreasoned=frozenset(),
        present=present,
        unsure=frozenset(sorted(unsure)[:1]),
        ballots=facts.ballots[: draw.choice([0, 0, 0, 1])],
        unruled=frozenset(draw.sample(sorted(terms.seat_ids), draw.choice([0, 0, 0, 1, 2]))),
        alternates=tuple(
            replace(alternate, unconfirmed=at < 2 and draw.random() < 0.3)
            for at, alternate in enumerate(facts.alternates)
        ),
    )


def name_votes(facts, choices):
    sent = {alternate.seat for alternate in facts.alternates}
    there = facts.present | sent
    ballots = [
        Ballot(seat=seat, choice=choice, capacity=Capacity.ALTERNATE if seat in sent else Capacity.SELF)
        for seat, choice in choices.items()
        if choice and seat in there
    ]
    proxies = [
        proxy if proxy.grantor in there else replace(proxy, instruction=proxy.instruction or choices.get(proxy.grantor))
        for proxy in facts.proxies
    ]
    return replace(facts, ballots=(*facts.ballots, *ballots), proxies=tuple(proxies))


def list_voters(terms, facts):
    """Return everyone whose hand would count if all were raised."""
    sent = {alternate.seat for alternate in facts.alternates}
    holders = facts.present - sent - facts.recused
    free = {proxy.grantor for proxy in facts.proxies if proxy.instruction is None and proxy.holder in holders}
    seats = sorted((facts.present | sent | free) - {ballot.seat for ballot in facts.ballots})
    rules = as_for(terms, facts.decision_class, facts.opened_as)
    by_seat = replace(rules, ballots=rules.ballots.model_copy(update={"unit": "seat"}))
    refused = build_roll(by_seat, name_votes(facts, dict.fromkeys(seats, Choice.FOR))).refused
    return [seat for seat in seats if seat not in refused]


def arrange(hands):
    """Yield every distinct order of the hands."""
    if not hands.total():
        yield ()
    for hand in +hands:
        yield from ((hand, *rest) for rest in arrange(hands - Counter([hand])))


def draw_hands(draw, size):
    """Return a hand for each voter, with few enough arrangements to try them all."""
    for others in range(draw.randint(0, size), -1, -1):
        most, kinds = draw.choice([Choice.FOR, Choice.FOR, Choice.AGAINST]), draw.sample([*Choice, None], 2)
        hands = Counter([most] * (size - others) + draw.choices(kinds, k=others))
        if factorial(size) // prod(map(factorial, hands.values())) <= MAX_TRIED:
            break
    return hands


def compare(name, times):
    terms, draw, seen = read_terms(*ALL_BODIES[name]), random.Random(f"{name} {times}"), Counter()
    audited = Terms(json.loads(canonical(terms)))
    for _ in range(times):
        facts = draw_meeting(draw, terms)
        voters = list_voters(terms, facts)
        gone = sorted(terms.voters.difference(voters))[: draw.choice([0, 0, 0, 1])]
        hands = draw_hands(draw, len(voters) + len(gone))
        named = [decide(terms, name_votes(facts, dict(zip(voters, way, strict=False)))) for way in arrange(hands)]
        figures = dict(zip(("votes_for", "votes_against", "abstentions"), (hands[c] for c in Choice), strict=True))
        counted = replace(facts, unnamed=UnnamedCount(**figures, set_aside=frozenset(gone)))
        outcome = decide(terms, counted)
        endings = {(way.result, way.waiting_for) for way in named}
        if len(endings) == 1:
            assert {(outcome.result, outcome.waiting_for)} == endings, counted
            assert outcome.is_void == any(way.is_void for way in named), counted
            assert_true_of_all(outcome, named)
        else:
            assert (outcome.count_problem.code, outcome.waiting_for) == ("names-needed", frozenset()), counted
        too_many = UnnamedCount(votes_for=len(voters) + 1)
        assert decide(terms, replace(facts, unnamed=too_many)).count_problem.code == "count-too-large", facts
        assert decided(audited, written(replace(facts, unnamed=too_many)))[:2] == ("undetermined", frozenset())
        votes = (outcome.votes_for, outcome.votes_against, outcome.abstentions)
        assert decided(audited, written(counted))[:3] == (outcome.result, outcome.waiting_for, votes), counted
        seen[outcome.result if len(endings) == 1 else "names"] += 1
    return seen


def assert_true_of_all(outcome, named):
    """Nothing that the outcome says about a seat may be false of any assignment."""
    for way in named:
        assert outcome.refused.items() <= way.refused.items()
        for finding in outcome.findings[1:]:
            assert not any(finding.facts.get(names) for names in ("blocked_by", "lacking"))
            seats = {seat for same in way.findings if same.code == finding.code for seat in same.facts.get("seats", ())}
            assert seats.issuperset(finding.facts.get("seats", ())), finding


@pytest.mark.parametrize("name", [*SHIPPED, *in_long_tier(name for name in ALL_BODIES if name not in SHIPPED)])
def test_a_count_decides_exactly_when_every_assignment_agrees(name):
    assert len(compare(name, times=20)) > 1


@pytest.mark.long(of="test_a_count_decides_exactly_when_every_assignment_agrees")
@pytest.mark.parametrize("name", SHIPPED)
def test_the_shipped_terms_agree_on_many_more_counts(name):
    times = 1_500 if name == "pmg" else 500  # With two voters, only about one count in 400 needs names.
    assert compare(name, times).keys() >= {"carried", "inquorate", "names"}
