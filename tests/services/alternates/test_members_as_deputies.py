"""A non-voting member may be the deputy of their own organisation's voting member, and then counts once."""

import json

import pytest

from bot.evidence.verifier.doubts import decided
from bot.evidence.verifier.terms import Terms
from bot.rules.facts.record import Capacity
from bot.services.alternates.mandates import candidates
from bot.services.bodies.profiles import RememberPerson, remember_person
from bot.services.briefs.explanation import VerifyQuery, verify
from bot.services.meetings.chairing import Begin, begin
from bot.services.results.rules_input import build_record, load_facts
from bot.text import words
from storage.facts import Person, PresenceState
from tests.services.meetings.helpers.meeting_others import CHIEF, COUNCIL, FINANCE, partners
from tests.support.evidence.random_records import written
from tests.support.rules.terms_text import canonical
from tests.support.services.alternates.acting_here import acts
from tests.support.services.alternates.naming import answer, appoint, name
from tests.support.services.meeting_world import HELD, add, close, here, put
from tests.support.services.world import COLLEAGUE, OTHER, PEOPLE, TEAM, refused

S151, QUALITY = COLLEAGUE, OTHER
SEAT = "council-chief-executive"


@pytest.fixture
async def meeting(world):
    meeting, _ = await partners(world)
    for person in (CHIEF, COUNCIL, FINANCE):
        await world.do(remember_person, RememberPerson, person, person=Person(team=TEAM, id=person, name=person))
    await appoint(world, "council-s151-officer", S151)
    await appoint(world, "director-of-quality", QUALITY)
    return meeting


async def start(world, meeting):
    item = (await add(world, meeting, CHIEF, title="Pooled budget")).item
    world.now = HELD
    await world.do(begin, Begin, CHIEF, meeting=meeting)
    await here(world, meeting, FINANCE)
    return item


@pytest.mark.usefixtures("meeting")
async def test_the_form_offers_only_the_non_voting_members_of_the_same_partner(world):
    offered = {person for person, _ in await world.look(lambda tx: candidates(tx, world.body, SEAT))}
    assert offered & {S151, QUALITY, CHIEF, FINANCE, COUNCIL} == {S151, CHIEF}


@pytest.mark.usefixtures("meeting")
@pytest.mark.parametrize("person", [FINANCE, QUALITY], ids=["has a vote", "other partner"])
async def test_other_members_are_refused_without_being_told_to_give_a_proxy(world, person):
    finding = refused(await name(world, person, by=COUNCIL, authority=True), "already-a-member")
    terms = await world.look(lambda tx: tx.terms(tx.body(world.body).terms))
    assert "proxy" not in words().reason(finding, terms)
    assert "brocsi" not in words("cy").reason(finding, terms)


async def test_a_proxy_is_still_suggested_where_the_terms_have_them(world):
    finding = refused(await name(world, PEOPLE["gp"]), "already-a-member")
    assert "proxy" in words().reason(finding, await world.look(lambda tx: tx.terms(tx.body(world.body).terms)))


@pytest.mark.parametrize("marked_by", ["themselves", "the chair"])
async def test_the_deputy_carries_the_partners_vote_and_counts_once(world, meeting, marked_by):
    scope = {"scope": "meeting", "meeting": meeting} if marked_by == "themselves" else {}
    await answer(world, await name(world, S151, by=COUNCIL, authority=True, **scope), S151)
    item = await start(world, meeting)
    await here(world, meeting, S151)
    if marked_by == "the chair":
        assert SEAT not in await world.look(lambda tx: tx.present_seats(meeting))
        await acts(world, meeting, SEAT, S151, by=CHIEF)
    decision = (await put(world, meeting, by=CHIEF, item=item)).decision
    ballot = await world.vote(decision, S151)
    assert (ballot.seat, ballot.capacity) == (SEAT, Capacity.ALTERNATE)
    await world.vote(decision, FINANCE)
    assert (await close(world, decision, CHIEF)).result == "carried"
    record = await world.look(lambda tx: build_record(load_facts(tx, tx.decision(decision))))
    assert record.present == {"chief-operating-officer", "ccg-chief-finance-officer"}
    assert [alternate.seat for alternate in record.alternates] == [SEAT]
    terms = await world.look(lambda tx: tx.terms_on(tx.decision(decision)))
    assert decided(Terms(json.loads(canonical(terms))), written(record)).result == "carried"
    assert (await world.ask(verify, VerifyQuery, "")).problems == ()


async def test_with_the_member_present_a_standing_deputy_has_no_vote(world, meeting):
    await answer(world, await name(world, S151, by=COUNCIL, authority=True), S151)
    item = await start(world, meeting)
    for person in (S151, COUNCIL):
        await here(world, meeting, person)
    refused(await world.vote((await put(world, meeting, by=CHIEF, item=item)).decision, S151), "not-entitled")


async def test_a_deputy_who_leaves_leaves_both_roles(world, meeting):
    await answer(world, await name(world, S151, by=COUNCIL, authority=True, scope="meeting", meeting=meeting), S151)
    await start(world, meeting)
    await here(world, meeting, S151)
    await here(world, meeting, S151, PresenceState.LEFT)
    assert S151 not in (await world.look(lambda tx: tx.present_seats(meeting))).values()
