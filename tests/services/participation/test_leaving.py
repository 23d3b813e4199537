"""Cover ends when the person who gave or held it leaves, by any route. Votes that were cast stand."""

from dataclasses import replace
from datetime import timedelta

import pytest

from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Choice
from bot.services.agenda.adding_items import AgreeAgenda, LeaveOut, agree_agenda, leave_out
from bot.services.bodies.appointments import settle
from bot.services.bodies.erasure import Erase, erase
from bot.services.bodies.holders import SettlePlaces
from bot.services.bodies.profiles import RememberPerson, add_outside_person, remember_person
from bot.services.decisions.objections import ObjectToVote, object_to_vote
from bot.services.duties.tasks import owed_by
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.rescheduling import StandDown, stand_down
from bot.services.participants.cover import list_cover_at, list_current_cover
from bot.services.participants.meeting_roles import load_meeting
from bot.services.results.roll import take_roll
from bot.services.votes.proxies import CastForProxy, RevokeProxy, cast_for_proxy, revoke_proxy
from bot.services.votes.recorded_votes import RecordVote, record_vote
from bot.text import words
from bot.views.decisions.turnout import count_turnout
from bot.views.messages import render
from bot.views.votes.objections import render_objection
from storage.facts import PersonKind, ReceivedBy
from tests.services.minutes.stored_world import change, hold_meeting
from tests.services.participation.helpers.leaving import resign, seat_person
from tests.support.services.alternates.naming import answer, lodge, name
from tests.support.services.meeting_world import HELD, LEAD, attended, called, look, matters, put
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import COLLEAGUE, OTHER, PEOPLE, SEATS, SECRETARY, refused

DENTIST, GP = PEOPLE["dental"], PEOPLE["gp"]
EIGHT = [seat for seat in SEATS if seat not in ("dental", "gp")][:8]
"""The cluster needs 9 of its 12 members, so the dentist's vote decides."""


async def reach_last_day(world, seat):
    await resign(world, seat, (world.now + timedelta(days=1)).date().isoformat())
    assert not await world.parcels("mandate-ended")
    world.now += timedelta(days=1)
    await world.do(settle, SettlePlaces, "", request="", body=world.body)


async def close_account(world, who):
    person = await world.look(lambda tx: tx.person(PEOPLE.get(who, who)))
    await world.do(remember_person, RememberPerson, "", person=replace(person, kind=PersonKind.DEACTIVATED))


async def list_cover(world):
    return await world.look(lambda tx: [*list_current_cover(tx, world.body), *list_cover_at(tx, world.body, tx.now())])


async def is_carried_with_eight_others(world, decision):
    await world.votes(decision, EIGHT)
    await world.close(decision)
    return (await world.look(lambda tx: tx.decision(decision))).outcome.result == "carried"


@pytest.mark.parametrize("leave", [resign, seat_person, reach_last_day, close_account])
@pytest.mark.parametrize(("leaver", "told"), [("dental", {GP, COLLEAGUE}), ("gp", {DENTIST, COLLEAGUE})])
async def test_cover_ends_but_an_instruction_on_an_open_vote_stands(world, leave, leaver, told):
    await answer(world, await name(world, by=leaver))
    await answer(world, await lodge(world, instruction=Choice.FOR), "gp")
    decision = await world.opened()
    await leave(world, leaver)
    messages = await world.parcels("mandate-ended")
    assert {message["to"] for message in messages} == told
    assert all("has left" in render("mandate-ended", None, message["data"], (words(),)).text for message in messages)
    if leave is not close_account:
        await seat_person(world, leaver, PEOPLE[leaver])
    assert not await list_cover(world)
    assert isinstance(await world.vote(decision, COLLEAGUE), Refusal)
    assert await is_carried_with_eight_others(world, decision)


@pytest.mark.parametrize("leaver", ["dental", "gp"])
@pytest.mark.parametrize("is_cast", [False, True])
async def test_a_free_proxy_can_be_neither_cast_nor_changed_after_a_reappointment(world, leaver, is_cast):
    await answer(world, await lodge(world), "gp")
    decision = await world.opened()
    (proxy,) = await world.look(lambda tx: tx.proxies(decision))
    if is_cast:
        accepted(await world.do(cast_for_proxy, CastForProxy, GP, proxy=proxy.id, choice=Choice.FOR))
    await resign(world, leaver)
    await seat_person(world, leaver, PEOPLE[leaver])
    assert isinstance(await world.do(cast_for_proxy, CastForProxy, GP, proxy=proxy.id, choice=Choice.AGAINST), Refusal)
    assert bool(await world.parcels("proxy-void")) is not is_cast
    assert await is_carried_with_eight_others(world, decision) is is_cast


@pytest.mark.parametrize("has_voted", [False, True])
async def test_a_member_whose_deputy_leaves_is_asked_for_any_vote_that_is_not_cast(world, has_voted):
    await answer(world, await name(world, scope="period", last="2026-12-31"))
    decision = await world.opened()
    if has_voted:
        accepted(await world.vote(decision, COLLEAGUE))
    await close_account(world, COLLEAGUE)
    assert [message["to"] for message in await world.parcels("mandate-ended")] == [DENTIST]
    assert (DENTIST in [message["to"] for message in await world.parcels("alternate-ended")]) is not has_voted
    assert await is_carried_with_eight_others(world, decision) is has_voted


async def test_cover_of_someone_who_left_before_the_upgrade_does_not_revive(world):
    await answer(world, await name(world))
    await change(world, lambda tx: tx.appoint(world.body, "dental", None))
    await resign(world, "dental")
    await seat_person(world, "dental", DENTIST)
    assert not await list_cover(world)


@pytest.mark.parametrize(("days", "proxies"), [(-1, []), (1, ["dental"])])
async def test_a_late_write_up_has_the_proxy_only_if_its_giver_left_after_the_meeting(world, days, proxies):
    meeting = await called(world)
    await answer(world, await lodge(world, instruction=Choice.FOR), "gp")
    world.now = HELD + timedelta(days=days)
    await resign(world, "dental")
    await seat_person(world, "dental", DENTIST)
    world.now = HELD + timedelta(days=2)
    accepted(await world.do(begin, Begin, LEAD, meeting=meeting))
    roll = await world.look(lambda tx: take_roll(tx, load_meeting(tx, meeting, lock=False)))
    assert [proxy.grantor for proxy in roll.facts.proxies] == proxies
    await attended(world, meeting)
    motion = accepted(await put(world, meeting)).decision
    assert [proxy.grantor for proxy in await world.look(lambda tx: tx.proxies(motion))] == proxies
    assert not await list_cover(world)


async def test_a_leavers_deputy_can_be_erased_while_their_vote_awaits_ratification(world):
    deputy = await change(world, lambda tx: add_outside_person(tx, name="Nia Puw", email="nia@example.org").id)
    await answer(world, await name(world, deputy), deputy)
    decision = await world.opened()
    await world.vote(decision, deputy)
    assert await is_carried_with_eight_others(world, decision)
    facts = {"body": world.body, "person": deputy, "reason": "She asked", "words": "", "instead": ""}
    assert (await world.do(erase, Erase, SECRETARY, **facts)).errors["person"].code == "erase-still-here"
    await resign(world, "dental")
    accepted(await world.do(erase, Erase, SECRETARY, **facts))
    assert await world.look(lambda tx: tx.address_of(deputy)) is None


@pytest.mark.parametrize("is_closed", [False, True])
async def test_a_former_member_can_object_to_a_confidential_vote_recorded_for_them(world, is_closed):
    decision = await world.opened(confidential="A tender")
    facts = {"seat": "dental", "choice": Choice.FOR, "received": ReceivedBy.EMAIL, "evidence": "Her email"}
    accepted(await world.do(record_vote, RecordVote, SECRETARY, decision=decision, **facts))
    await seat_person(world, "dental")
    if is_closed:
        await world.close(decision)
    brief, (receipt,) = await world.brief(decision, DENTIST), await world.parcels("recorded-receipt")
    assert "vote.object" in str(render("recorded-receipt", brief, receipt["data"], (words(),)).blocks)
    assert "submit" in render_objection(brief, words())
    assert (await world.do(object_to_vote, ObjectToVote, DENTIST, decision=decision)).voided is not is_closed


async def test_no_task_stays_with_a_former_chair_or_member(world):
    held = await hold_meeting(world)
    await seat_person(world, "lead")
    await resign(world, "nursing")
    tasks = await world.look(lambda tx: owed_by(tx, tx.body(world.body), tx.now(), tx.now() + timedelta(days=60)))
    assert [task.owners for task in tasks if task.subject == held.action] == [(OTHER,)]
    assert [task.key for task in tasks if {LEAD, PEOPLE["nursing"]} & set(task.owners)] == []


@pytest.mark.parametrize("act", ["agree", "leave out", "cancel"])
async def test_the_successor_and_not_the_former_chair_acts_on_a_meeting_that_was_never_run(world, act):
    meeting = await called(world)
    item = (await matters(world, meeting))[0].id
    service, command, fields = {
        "agree": (agree_agenda, AgreeAgenda, {"meeting": meeting}),
        "leave out": (leave_out, LeaveOut, {"item": item}),
        "cancel": (stand_down, StandDown, {"meeting": meeting, "reason": "Snow"}),
    }[act]
    world.now = HELD + timedelta(days=3)
    await seat_person(world, "lead")
    assert isinstance(await world.do(service, command, LEAD, **fields), Refusal)
    reader = (await look(world, meeting, OTHER)).reader
    assert (reader.sets_agenda, reader.stands_down) == (True, True)
    accepted(await world.do(service, command, OTHER, **fields))


async def test_the_card_still_counts_the_vote_of_someone_who_has_left(world):
    decision = await world.opened()
    await world.votes(decision, ["gp", "dental"])
    await resign(world, "dental")
    assert count_turnout(await world.brief(decision)) == (2, 12)
    await resign(world, "nursing")
    assert count_turnout(await world.brief(decision)) == (2, 11)


async def test_a_leaver_cannot_take_back_the_vote_that_they_cast_by_proxy(world):
    await answer(world, await lodge(world, instruction=Choice.FOR), "gp")
    decision = await world.opened()
    (proxy,) = await world.look(lambda tx: tx.proxies(decision))
    await resign(world, "dental")
    refused(await world.do(revoke_proxy, RevokeProxy, PEOPLE["dental"], proxy=proxy.id), "not-a-voting-member")
    assert await is_carried_with_eight_others(world, decision)
