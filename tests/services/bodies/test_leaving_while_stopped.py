"""A member's last day holds even if Quorate was not running when it ended."""

from datetime import timedelta

import pytest

from bot.services.bodies.appointments import Appoint, EndAppointment, appoint, end_appointment
from bot.services.briefs.documents import Document, DocumentQuery, document
from bot.services.briefs.meeting import meeting_brief
from bot.services.participants.meeting_facts import MeetingQuery
from bot.services.participants.meeting_roles import load_meeting
from bot.services.results.roll import list_mandates
from bot.text import words
from bot.views.meetings.apologies import absent_asked
from storage.facts import PresenceState
from tests.support.services.bodies.boards import sweep
from tests.support.services.deciding import adopt
from tests.support.services.meeting_world import HELD, called, gathered, here, look
from tests.support.services.meetings.proxy_world import DENTIST, instruct, plan, start
from tests.support.services.past_meeting_world import enter
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import FILL, OTHER, PEOPLE, SECRETARY, terms_data
from tests.support.services.write_up_world import audit, finish_meeting


async def give_notice(world, days_before):
    await adopt(world, terms_data(), seats=PEOPLE, fill=FILL, meetings=())
    facts = {"place": "seat:dental", "agreed": "Resigned", "until": str(HELD.date() - timedelta(days=days_before))}
    accepted(await world.do(end_appointment, EndAppointment, SECRETARY, body=world.body, **facts))


@pytest.mark.parametrize(
    ("days_before", "hold", "holder"),
    [(1, called, None), (0, called, PEOPLE["dental"]), (1, gathered, PEOPLE["dental"])],
    ids=["left-before", "left-after", "already-recorded"],
)
async def test_a_meeting_has_the_members_of_its_day(world, tmp_path, days_before, hold, holder):
    await give_notice(world, days_before)
    meeting = await hold(world)
    world.now = HELD
    await sweep(world, days=3)
    assert (await look(world, meeting)).holders["dental"] == holder
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize(("days_before", "holder"), [(1, None), (0, PEOPLE["dental"])])
async def test_so_does_a_meeting_that_is_entered_after_quorate_restarts(world, tmp_path, days_before, holder):
    await give_notice(world, days_before)
    world.now = HELD
    await sweep(world, days=3)
    meeting = accepted(await enter(world)).meeting
    assert (await look(world, meeting)).holders["dental"] == holder
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize("route", ["notice", "successor", "backdated"])
@pytest.mark.parametrize("days_before", [1, 0])
async def test_a_member_is_told_if_their_proxys_holder_left_before_the_meeting(world, tmp_path, route, days_before):
    meeting, item, _ = await plan(world)
    accepted(await instruct(world, meeting, {item: "for"}))
    since = str(HELD.date() + timedelta(days=1 - days_before))
    facts = {"body": world.body, "place": "seat:gp", "agreed": "Resigned", "since": since}
    if route == "backdated":
        world.now = HELD + timedelta(days=3)
    if route == "successor":
        accepted(await world.do(appoint, Appoint, SECRETARY, person=OTHER, **facts))
    else:
        accepted(await world.do(end_appointment, EndAppointment, SECRETARY, **facts))
    world.now = HELD
    await sweep(world, days=3)
    assert [message["to"] for message in await world.parcels("mandate-ended")] == [DENTIST] * days_before
    (receipt,) = await world.parcels("proxy-votes")
    assert receipt["data"].get("state") is None
    (lodged,) = await world.look(lambda tx: list_mandates(tx, load_meeting(tx, meeting, lock=False)))
    assert lodged.holder == (None if days_before else "gp")
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize("has_left", [True, False])
async def test_apologies_lapse_if_the_member_leaves_before_the_meeting(world, has_left):
    await give_notice(world, int(has_left))
    meeting = await called(world)
    accepted(await here(world, meeting, DENTIST, PresenceState.APOLOGIES))
    world.now = HELD
    await sweep(world, days=3)
    brief = await world.ask(meeting_brief, MeetingQuery, DENTIST, meeting=meeting, reader=DENTIST, owed=True)
    receipt = absent_asked(brief, {"seat": "dental"}, words()).text
    assert receipt.startswith("Your apologies no longer apply" if has_left else "You’ve sent apologies")
    await start(world, meeting, 8, late=timedelta(days=3))
    await finish_meeting(world, meeting)
    assert (DENTIST in (await look(world, meeting)).attendance.apologies) is not has_left


@pytest.mark.parametrize(("days_after", "member"), [(0, OTHER), (1, PEOPLE["gp"])])
async def test_the_register_credits_a_meeting_to_the_member_in_its_minutes(world, days_after, member):
    meeting = await called(world)
    facts = {"place": "seat:gp", "agreed": "Elected", "since": str(HELD.date() + timedelta(days=days_after))}
    accepted(await world.do(appoint, Appoint, SECRETARY, body=world.body, person=OTHER, **facts))
    world.now = HELD
    await sweep(world, days=3)
    await start(world, meeting, 8, late=timedelta(days=3))
    await finish_meeting(world, meeting)
    assert (await look(world, meeting)).holders["gp"] == member
    registers = await world.ask(document, DocumentQuery, SECRETARY, document=Document.REGISTERS, body=world.body)
    lines = (line for line in registers.about.attendance if line.seat == "gp")
    assert [line.person for line in lines if line.came.get("member")] == [member]
