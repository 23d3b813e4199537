"""Lists of cases, a row for each: who had a part in a decision, whom a ruling keeps from signing it, who is told."""

from dataclasses import replace

import pytest

from bot.rules.facts.record import Capacity, Channel, Choice, Ruling
from bot.services.decisions.closing import find_result_recipients
from bot.services.decisions.signature import bar_to_signing
from bot.services.participants.decision_roles import Room
from bot.services.results.rules_input import load_facts
from storage.facts import (
    CastBallotFact,
    Conflict,
    LodgedProxy,
    Nomination,
    OfferState,
    ProxyVote,
    Said,
    Statement,
    Step,
    StepKind,
)
from storage.facts.around_meetings import Sending
from tests.support.services.meetings.following import carried
from tests.support.services.world import DEADLINE, OTHER, PEOPLE, SECRETARY, TEAM

WHO = OTHER
"""Of no seat; in each row they have one thing to do with the decision."""
OF = {"team": TEAM, "decision": "D000000001"}


def ballot(**changes):
    made = CastBallotFact(
        id="B1", seat="ahp", cast_by=WHO, capacity=Capacity.SELF, choice=Choice.FOR, cast_at=DEADLINE, **OF
    )
    return replace(made, **changes)


def proxy(**changes):
    made = LodgedProxy(
        id="P1", grantor="ahp", holder="gp", holder_person=PEOPLE["gp"], instruction=Choice.FOR, lodged_by=WHO,
        lodged_at=DEADLINE, state=OfferState.ACCEPTED, **OF,
    )  # fmt: skip
    return replace(made, **changes)


def carries(**changes):
    """A free proxy of another member, which they carry."""
    free = proxy(instruction=None, lodged_by=PEOPLE["ahp"], holder_person=WHO, **changes)
    vote = ProxyVote(id="V1", proxy="P1", seat="ahp", cast_by=WHO, choice=Choice.FOR, cast_at=DEADLINE, **OF)
    return {"proxies": (free,), "proxy_votes": (vote,)}


def agrees(kind=Said.AGREE):
    said = {"id": "S1", "seat": "ahp", "person": WHO, "capacity": Capacity.ALTERNATE, "words": "", "at": DEADLINE}
    return Statement(kind=kind, **said, **OF)


def there(*, agreed, who=WHO):
    return Room(meeting="M1", there={"ahp": who}, agreed=agreed, presiding="lead")


def unsent():
    """The member says that they did not send them."""
    facts = {"id": "X1", "meeting": "M1", "seat": "ahp", "person": WHO, "member": PEOPLE["ahp"]}
    return Sending(team=TEAM, at=DEADLINE, sent=False, said_by=PEOPLE["ahp"], **facts)


CAST = Step(kind=StepKind.CASTING, seat="lead", person=WHO, at=DEADLINE, choice=Choice.FOR, **OF)
PART = {
    "a ballot of their own": ({"ballots": (ballot(),)}, True),
    "a ballot for a member": ({"ballots": (ballot(capacity=Capacity.ALTERNATE),)}, True),
    "a ballot for a member who did not send them": (
        {"ballots": (ballot(capacity=Capacity.ALTERNATE),), "sendings": (unsent(),)},
        False,
    ),
    "an instructed proxy": ({"proxies": (proxy(),)}, True),
    "an instructed proxy that nobody accepted": ({"proxies": (proxy(state=OfferState.OFFERED),)}, False),
    "a free proxy that nobody used": ({"proxies": (proxy(instruction=None),)}, False),
    "the choice for a free proxy": (carries(), True),
    "their consent": ({"statements": (agrees(),), "objecting": frozenset()}, True),
    "words that are no consent, as there was a vote": ({"statements": (agrees(),)}, False),
    "having been there when all agreed": ({"room": there(agreed=True)}, True),
    "having been there when all agreed, unsent": ({"room": there(agreed=True), "sendings": (unsent(),)}, False),
    "having been there at a vote": ({"room": there(agreed=False)}, False),
    "the casting vote": ({"steps": (CAST,)}, True),
    "nothing": ({}, False),
}


def at_a_meeting(facts):
    return replace(facts, decision=replace(facts.decision, channel=Channel.MEETING))


async def facts_of(world, **changes):
    """A carried decision with nothing on record but what the row says."""
    decision = await carried(world)
    found = await world.look(lambda tx: load_facts(tx, tx.decision(decision)))
    return replace(found, **{"ballots": (), "proxies": (), "statements": (), **changes})


@pytest.mark.parametrize("part", PART)
async def test_whoever_had_a_part_in_the_vote_does_not_sign_for_the_money(world, part):
    changes, bars = PART[part]
    facts = await facts_of(world, **changes)
    terms = await world.look(lambda tx: tx.terms(facts.decision.terms))
    finding = bar_to_signing(terms, facts, WHO)
    assert (finding and finding.code) == ("signatory-voted" if bars else None)


def ruled(by=WHO, ruling=Ruling.WITHDRAW, **more):
    about = {"id": "C1", "seat": "ahp", "kind": "personal", "nature": "Kin", "declared_at": DEADLINE}
    return {"conflicts": (Conflict(declared_by=by, ruling=ruling, **about, **more, **OF),)}


def named(state=OfferState.ACCEPTED):
    facts = {"id": "N1", "body": "B", "seat": "ahp", "person": WHO, "nominated_by": PEOPLE["ahp"]}
    return {"nominations": (Nomination(nominated_at=DEADLINE, state=state, **facts, **OF),)}


MEMBERS = ruled(by=PEOPLE["ahp"])
RECUSED = {
    "their own interest": (ruled(), True),
    "their own interest, not ruled on": (ruled(ruling=None), True),
    "their own interest, which does not matter": (ruled(ruling=Ruling.TAKE_PART), False),
    "the seat in which they sit now": ({**MEMBERS, "holders": {"ahp": WHO}}, True),
    "the seat in which they act": ({**MEMBERS, **named()}, True),
    "the seat in which they were asked to act": ({**MEMBERS, **named(OfferState.OFFERED)}, False),
    "the seat of somebody else": (MEMBERS, False),
}


@pytest.mark.parametrize("why", RECUSED)
async def test_whom_a_ruling_keeps_from_the_vote_does_not_sign_either(world, why):
    changes, bars = RECUSED[why]
    facts = await facts_of(world, **changes)
    terms = await world.look(lambda tx: tx.terms(facts.decision.terms))
    finding = bar_to_signing(terms, facts, WHO)
    assert (finding and finding.code) == ("signatory-recused" if bars else None)


TOLD = {
    "who voted for a member": ({"ballots": (ballot(capacity=Capacity.ALTERNATE),)}, False, True),
    "whose own vote was not counted": ({"ballots": (ballot(),)}, True, True),
    "whose own vote was counted": ({"ballots": (ballot(),)}, False, False),
    "whose proxy was not counted": ({"proxies": (proxy(),)}, True, True),
    "whose proxy was counted": ({"proxies": (proxy(),)}, False, False),
    "whose proxy nobody accepted": ({"proxies": (proxy(state=OfferState.OFFERED),)}, True, False),
    "who had nothing to do with it": ({}, False, False),
}


@pytest.mark.parametrize("who", TOLD)
async def test_who_hears_of_a_result_in_person(world, who):
    changes, refused, told = TOLD[who]
    facts = at_a_meeting(await facts_of(world, **changes))
    outcome = replace(facts.decision.outcome, refused={"ahp": "proxy-over-limit"} if refused else {})
    heard = await world.look(lambda tx: find_result_recipients(tx, facts, outcome))
    assert heard == {PEOPLE["lead"], SECRETARY} | ({WHO} if told else set())


async def test_whoever_opened_it_hears_of_it_and_the_secretariat(world):
    facts = at_a_meeting(await facts_of(world))
    facts = replace(facts, decision=replace(facts.decision, opened_by=WHO))
    assert await world.look(lambda tx: find_result_recipients(tx, facts, facts.decision.outcome)) == {WHO, SECRETARY}


async def test_between_meetings_everybody_who_could_vote_hears_of_the_result(world):
    facts = await facts_of(world)
    assert await world.look(lambda tx: find_result_recipients(tx, facts, facts.decision.outcome)) == {
        *PEOPLE.values(),
        SECRETARY,
    }
