"""A deputy at a typed email address has no part in confidential business until another officer confirms it."""

from datetime import timedelta

import pytest

from bot.services.alternates.nominations import (
    AnswerNomination,
    NominateAlternate,
    answer_nomination,
    nominate_alternate,
)
from bot.services.bodies.appointments import EndAppointment, end_appointment
from bot.services.bodies.profiles import give_address
from bot.services.duties.tasks import owed_by
from bot.services.meetings.attendance import NoteActing, note_acting
from bot.services.results.roll import asked_at
from bot.services.results.rules_input import load_facts
from bot.services.web.address_changes import (
    AnswerAddressChange,
    AskToChangeAddress,
    answer_address_change,
    ask_to_change_address,
)
from bot.services.web.deputy_addresses import (
    ReviewAddresses,
    review_addresses,
)
from bot.text import words
from bot.views.messages import render
from storage.facts.addresses import Address
from tests.services.minutes.stored_world import change
from tests.services.participation.helpers.leaving import seat_person
from tests.services.secrecy.helpers.deputies_and_leavers import (
    DENTIST,
    SECRET,
    cover,
    make_confidential,
    reads_item,
    reads_vote,
)
from tests.services.secrecy.helpers.deputy_addresses import check, enter
from tests.support.services.meeting_world import LEAD, gathered, put
from tests.support.services.participation.routes import Business, carry, name_deputy, start
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import OTHER, SEATS, SECRETARY, Query


async def list_task_owners(world):
    tasks = await world.look(lambda tx: owed_by(tx, tx.body(world.body), tx.now(), tx.now() + timedelta(days=30)))
    return {owner for task in tasks if task.name == "check-address" for owner in task.owners}


async def list_told(world, kind, state):
    return {message["to"] for message in await world.parcels(kind) if message["data"]["state"] == state}


@pytest.mark.parametrize("scope", [{"scope": "period", "last": "2026-12-31"}, {"scope": "standing"}, None])
async def test_the_member_is_asked_for_a_confidential_vote_until_the_address_is_confirmed(world, scope):
    deputy, decision = await enter(world), await world.opened(**SECRET)
    if scope:
        await cover(world, deputy, **scope)
        accepted(await world.vote(await world.opened(if_asked="different"), deputy))
    else:
        asked = await world.do(nominate_alternate, NominateAlternate, DENTIST, decision=decision, person=deputy)
        accepted(await world.do(answer_nomination, AnswerNomination, deputy, nomination=asked.nomination, accept=True))
    assert await list_told(world, "address-check", "waiting") == await list_task_owners(world) == {LEAD, SECRETARY}
    assert await list_told(world, "address-check-news", "waiting") == {DENTIST}
    assert not await reads_vote(world, decision, deputy)
    assert (await world.vote(decision, deputy)).finding.code == "address-unconfirmed"
    assert [(await world.brief(decision, person)).reader.owes for person in (DENTIST, deputy)] == [True, False]
    request = next(message for message in await world.parcels("alternate-answered") if message["to"] == deputy)
    shown = str(render("alternate-answered", await world.brief(decision, deputy), request["data"], (words(),)).blocks)
    assert ("has not confirmed your email address" in shown, "vote.for" in shown) == (True, False)

    assert await check(world, deputy) is None
    assert await list_told(world, "address-check-news", "confirmed") == {DENTIST, deputy}
    assert not await list_task_owners(world)
    assert await reads_vote(world, decision, deputy)
    accepted(await world.vote(decision, deputy))


async def test_the_leads_deputy_starts_no_vote_until_the_address_is_confirmed(world):
    deputy = await enter(world, LEAD)
    await cover(world, deputy, by="lead", scope="period", last="2026-12-31")
    assert (await world.open(deputy)).finding.code == "deputy-may-not-open"
    assert await check(world, deputy) is None
    await world.opened(by=deputy)


async def test_a_deputy_typed_in_at_a_meeting_needs_another_officer(world):
    meeting, deputy = await gathered(world), await enter(world, LEAD)
    item = await make_confidential(world, meeting)
    accepted(await world.do(note_acting, NoteActing, LEAD, meeting=meeting, seat="third-sector", person=deputy))
    assert await list_told(world, "address-check", "waiting") == {SECRETARY}
    codes = [(await check(world, deputy, by)).finding.code for by in (LEAD, DENTIST, deputy)]
    assert codes == ["address-check-by-another", "not-in-charge", "not-in-charge"]
    motion = (await put(world, meeting)).decision
    assert not await reads_item(world, item, deputy)
    assert (await world.vote(motion, deputy)).finding.code == "address-unconfirmed"
    await check(world, deputy)
    assert await reads_item(world, item, deputy)
    accepted(await world.vote(motion, deputy))


async def test_a_refused_address_stays_out_until_two_officers_correct_it(world):
    deputy, decision = await enter(world), await world.opened(**SECRET)
    await cover(world, deputy)
    await check(world, deputy, confirm=False)
    assert await list_told(world, "address-check-news", "refused") == {DENTIST, deputy}
    assert not await list_task_owners(world)
    await world.do(lambda tx, _: give_address(tx, deputy, "own@example.org").id, Query, deputy, request="")
    assert not await reads_vote(world, decision, deputy)
    facts = {"body": world.body, "person": deputy, "email": "right@example.org"}
    asked = await world.do(ask_to_change_address, AskToChangeAddress, SECRETARY, **facts)
    await seat_person(world, "lead")
    await world.do(review_addresses, ReviewAddresses, "", body=world.body)
    assert await world.do(answer_address_change, AnswerAddressChange, OTHER, change=asked.change, agree=True) is None
    assert await reads_vote(world, decision, deputy)
    assert await list_told(world, "address-check-news", "confirmed") == {DENTIST, deputy}


async def test_the_request_passes_to_a_new_chair(world):
    deputy = await enter(world)
    await cover(world, deputy)
    await seat_person(world, "lead")
    assert OTHER in await list_told(world, "address-check", "waiting")
    assert (await check(world, deputy, LEAD)).finding.code == "not-in-charge"


async def test_a_deputy_from_before_the_upgrade_finishes_only_the_votes_that_were_open(world):
    deputy = await enter(world)
    await cover(world, deputy)
    await change(world, lambda tx: tx.update(Address, tx.address_of(deputy).id, check_from=None))
    before = await world.opened(**SECRET)
    world.now += timedelta(minutes=1)
    await world.do(review_addresses, ReviewAddresses, "", body=world.body)
    after = await world.opened(title="Parking", text="Repaint the bays.", confidential="A tender")
    world.now += timedelta(days=1)
    await world.do(review_addresses, ReviewAddresses, "", body=world.body)
    assert [await reads_vote(world, decision, deputy) for decision in (before, after)] == [True, False]
    accepted(await world.vote(before, deputy))
    assert (await world.vote(after, deputy)).finding.code == "address-unconfirmed"


async def test_the_member_is_told_if_there_is_no_other_officer_to_ask(world):
    accepted(
        await world.do(end_appointment, EndAppointment, LEAD, body=world.body, place="office:secretariat", agreed="All")
    )
    await cover(world, await enter(world, LEAD), by="lead")
    (news,) = await world.parcels("address-check-news")
    assert "there is no one to ask" in render("address-check-news", None, news["data"], (words(),)).text
    assert not await list_task_owners(world)


@pytest.mark.parametrize("is_confirmed", [False, True])
async def test_a_deputy_needs_a_confirmed_address_to_ratify_or_rule_on_confidential_business(world, is_confirmed):
    item, deputy = await carry(world, **SECRET), await enter(world, LEAD)
    await name_deputy(world, deputy, scope="meeting", meeting=item.meeting)
    if is_confirmed:
        await check(world, deputy)
    await start(world, item.meeting, (f"lead:{deputy}", *(seat for seat in SEATS if seat != "lead")), by=SECRETARY)
    asked = await world.look(
        lambda tx: asked_at(tx, load_facts(tx, tx.decision(item.decision)), tx.meeting(item.meeting))
    )
    assert asked.vote.acting == (("lead",) if is_confirmed else ())
    assert ("lead" in asked.vote.present) is is_confirmed
    assert not asked.vote.alternates
    business = Business(world, item.id, is_vote=False)
    assert set(await business.requests(await business.declare(DENTIST))) == {deputy if is_confirmed else SECRETARY}
