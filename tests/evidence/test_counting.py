"""The verifier counts by rules of its own: whatever chance brings, it comes to what the product came to."""

import json
import random
from dataclasses import replace
from itertools import combinations_with_replacement, cycle, product

import pytest

from bot.evidence.verifier.doubts import decided
from bot.evidence.verifier.terms import Terms
from bot.rules.engine.decide import decide
from bot.rules.facts.record import (
    EDITION,
    FIRST_EDITION,
    FOURTH_EDITION,
    SECOND_EDITION,
    Alternate,
    Ballot,
    Capacity,
    CastingEnd,
    Channel,
    Choice,
    Entry,
    Record,
)
from bot.rules.terms.reading import read_terms
from bot.terms.reading import load_terms
from tests.proofs import tries
from tests.support.evidence.counting import (
    BODIES,
    compare,
)
from tests.support.evidence.random_records import in_doubt, record, written
from tests.support.rules.proof.small import body
from tests.support.rules.terms_text import canonical
from tests.support.services.world import FILL, terms_data
from tests.support.tiers import in_long_tier


@pytest.mark.e2e
@pytest.mark.parametrize("name", BODIES)
def test_it_comes_to_what_the_product_came_to(name):
    results = compare(*BODIES[name], seed=name, times=150)
    assert len(results) >= 3, results


@pytest.mark.long(of="test_it_comes_to_what_the_product_came_to")
@pytest.mark.parametrize("name", BODIES)
def test_it_does_so_however_often_it_is_tried(name):
    compare(*BODIES[name], seed=f"{name}, long", times=tries(8_000, 200_000))


@pytest.mark.parametrize(
    ("edition", "choice", "called", "result"),
    [
        (3, Choice.FOR, False, "inquorate"),
        (4, Choice.FOR, False, "carried"),
        (4, Choice.ABSTAIN, False, "carried"),
        (4, Choice.AGAINST, False, "inquorate"),
        (4, Choice.FOR, True, "inquorate"),
    ],
)
def test_one_ballot_on_what_the_plan_agreed_is_counted_by_its_edition(edition, choice, called, result):
    terms, ballots = read_terms(terms_data(), FILL), (Ballot(seat="gp", choice=choice),)
    facts = Record(
        decision_class="planned", channel=Channel.REMOTE, ballots=ballots, edition=edition, vote_called=called
    )
    assert decided(Terms(json.loads(canonical(terms))), written(facts)).result == decide(terms, facts).result == result


@pytest.mark.parametrize(
    ("by", "chair", "result"),
    [
        ("vice-chair", {}, "inquorate"),
        ("vice-chair", {"chair_away": True}, "carried"),
        ("vice-chair", {"vacant": frozenset({"chair"})}, "carried"),
        ("governor-1", {"chair_away": True}, "inquorate"),
    ],
)
def test_a_schools_vice_chair_acts_alone_only_without_the_chair(by, chair, result):
    terms = load_terms("school")
    facts = Record(decision_class="ordinary", channel=Channel.URGENT, decided_by=by, **chair)
    assert decided(Terms(json.loads(canonical(terms))), written(facts)).result == decide(terms, facts).result == result


@pytest.mark.parametrize(
    ("against", "doubt", "result"),
    [
        (2, {"entry": Entry.UNCONFIRMED}, "undetermined"),
        (3, {"unruled": frozenset({"s6"})}, "lost"),
        (2, {"unruled": frozenset({"s3", "s6"})}, "undetermined"),
    ],
    ids=[
        "a revealed tie is not confirmed",
        "a tie that needs a ruling is not yet revealed",
        "an interest on each side",
    ],
)
def test_a_correction_reveals_a_tie_only_in_the_record_as_it_stands(against, doubt, result):
    terms = read_terms(body(6) | {"tie": {"casting_vote": True}, "quorum": {"none": {"clause": "1"}}})
    choices = zip(reversed(terms.seats), [Choice.AGAINST] * against + [Choice.FOR] * 2, strict=False)
    ballots = tuple(Ballot(seat=seat.id, choice=choice) for seat, choice in choices)
    facts = Record(decision_class="ordinary", ballots=ballots, casting_ended=CastingEnd.CORRECTED, **doubt)
    product, auditor = decide(terms, facts), decided(Terms(json.loads(canonical(terms))), written(facts))
    assert (auditor.result, auditor.waiting) == (product.result, product.waiting_for) == (result, frozenset())


@pytest.mark.e2e
@pytest.mark.parametrize("records", [400, *in_long_tier([1_500])])
@pytest.mark.parametrize("name", ["casting-vote", "pcpg"])
def test_both_agree_on_a_revealed_tie_with_open_questions(name, records):
    terms, draw = read_terms(*BODIES[name]), random.Random(name)
    own, waited_for = Terms(json.loads(canonical(terms))), set()
    for _ in range(records):
        tie = replace(record(draw, terms), casting=None, casting_ended=CastingEnd.CORRECTED, channel=Channel.MEETING)
        split = zip(tie.ballots, cycle([Choice.FOR, Choice.AGAINST]))
        tie = replace(tie, ballots=tuple(replace(ballot, choice=choice) for ballot, choice in split))
        if any(finding.code == "tie-revealed" for finding in decide(terms, tie).findings):
            for facts in (in_doubt(draw, tie) for _ in range(4)):
                product, auditor = decide(terms, facts), decided(own, written(facts))
                assert (auditor.result, auditor.waiting) == (product.result, product.waiting_for), facts
                waited_for |= auditor.waiting
    assert waited_for == {"member", "ruling"}


@pytest.mark.parametrize(("edition", "result"), [(EDITION, "undetermined"), (FOURTH_EDITION, "carried")])
def test_a_casting_vote_waits_for_the_tie_to_be_confirmed(edition, result):
    rules = {"tie": {"casting_vote": True}, "quorum": {"none": {"clause": "1"}}, "alternates": {"clause": "2"}}
    terms = read_terms(body(6) | rules)
    ballots = (
        Ballot(seat="s5", choice=Choice.FOR),
        Ballot(seat="s6", choice=Choice.AGAINST, capacity=Capacity.ALTERNATE),
    )
    deputy = Alternate(seat="s6", unconfirmed=True)
    facts = Record(
        decision_class="ordinary", ballots=ballots, alternates=(deputy,), casting=Choice.FOR, edition=edition
    )
    assert decided(Terms(json.loads(canonical(terms))), written(facts)).result == decide(terms, facts).result == result


@pytest.mark.parametrize("veto", [{}, {"veto": True}, {"veto": True, "within_days": 10}])
def test_all_votes_of_six_with_all_that_another_body_can_say(veto):
    data = body(6, of_class={"needs_signature": True}) | {"signature": {"clause": "9", "of_body": "board", **veto}}
    terms, results = read_terms(data), set()
    own = Terms(json.loads(canonical(terms)))
    votes = combinations_with_replacement((*Choice, None), 6)
    for choices, signed, unopposed in product(votes, (None, True, False), (False, True)):
        ballots = tuple(Ballot(seat=seat.id, choice=one) for seat, one in zip(terms.seats, choices, strict=True) if one)
        one = Record(decision_class=next(iter(terms.classes)), ballots=ballots, signed=signed, unopposed=unopposed)
        theirs, ours = decide(terms, one), decided(own, written(one))
        assert (ours.result, ours.waiting) == (theirs.result, theirs.waiting_for), one
        results.add(ours.result)
    assert ("vetoed" in results) is bool(veto)


@pytest.mark.e2e
@pytest.mark.parametrize("kept", [{"only_in": ["meeting"]}, {"at_meetings": ["annual"]}])
def test_all_votes_of_six_on_a_class_kept_to_meetings_whose_tie_goes_above(kept):
    more = {"meetings": {"kinds": {"annual": {"called_by": ["chair"]}}}}
    terms = read_terms(body(6, of_class=kept) | more | {"tie": {"casting_vote": False, "otherwise": "above"}})
    own, results = Terms(json.loads(canonical(terms))), {Channel.MEETING: set(), Channel.REMOTE: set()}
    for choices, channel in product(product((*Choice, None), repeat=6), results):
        ballots = tuple(Ballot(seat=seat.id, choice=one) for seat, one in zip(terms.seats, choices, strict=True) if one)
        one = Record(decision_class=next(iter(terms.classes)), ballots=ballots, channel=channel)
        result = decide(terms, one).result
        assert decided(own, written(one)).result == result, one
        results[channel].add(result)
    assert results[Channel.MEETING] >= {"carried", "lost", "referred"}
    assert results[Channel.REMOTE] == {"inquorate"}


MAJORITY = {"count": "for", "more_than": "1/2", "of": "votes_cast"}


@pytest.mark.parametrize("tie", [{"casting_vote": True}, {"casting_vote": False, "otherwise": "carried"}])
@pytest.mark.parametrize(
    ("rule", "each_way", "today"),
    [
        (MAJORITY, 2, "carried"),
        ({"count": "for", "more_than": "1/1", "of": "against"}, 2, "carried"),
        ({"any": [MAJORITY, {"count": "for", "at_least": "all", "of": "present"}]}, 2, "carried"),
        ({"count": "for", "at_least": "51/100", "of": "present"}, 2, "lost"),
        ({"count": "for", "at_least": "2/3", "of": "present"}, 3, "lost"),
        ({"count": "for", "at_least": "all", "of": "present"}, 1, "lost"),
        ({"count": "for", "at_least": "2/1", "of": "against"}, 1, "by a vote"),
        ({"count": "against", "at_most": "1/3", "of": "votes_cast"}, 1, "by a vote"),
        ({"all": [MAJORITY, {"count": "responded", "at_least": 5}]}, 2, "lost"),
    ],
)
def test_a_tie_gives_a_majority_and_nothing_more_and_what_it_once_carried_stays(tie, rule, each_way, today):
    if today == "by a vote":
        today = "carried" if tie["casting_vote"] else "lost"
    data = body(6) | {"tie": tie, "quorum": {"none": {"clause": "1"}}}
    data["classes"][0]["vote"] = {"clause": "2", "rule": rule}
    terms = read_terms(data)
    choices = zip(terms.seats, (Choice.FOR, Choice.AGAINST) * each_way, strict=False)
    ballots = tuple(Ballot(seat=seat.id, choice=one) for seat, one in choices)
    for edition, result in ((FIRST_EDITION, "carried"), (SECOND_EDITION, "carried"), (EDITION, today)):
        one = Record(decision_class=next(iter(terms.classes)), ballots=ballots, casting=Choice.FOR, edition=edition)
        assert decide(terms, one).result == decided(Terms(json.loads(canonical(terms))), written(one)).result == result
