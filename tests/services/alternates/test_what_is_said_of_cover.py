"""Apologies call a named deputy until the start time, and messages about an absence say who really covers it."""

from datetime import timedelta

import pytest

from bot.services.alternates.applied_mandates import BeginMandates
from bot.services.console.starting import StartMeeting, start_meeting
from bot.services.deadlines.cover_periods import update_cover
from bot.services.meetings.absences import NO_ONE, ReportAbsence, report_absence
from bot.services.meetings.attendance import NoteOthers, note_others
from bot.services.meetings.officer_cover import RecordAbsence, record_absence
from bot.services.participants.cover import list_meeting_cover
from bot.text import words
from bot.views.messages import render
from bot.views.people.absences import render_absence_confirmation
from storage.facts import PresenceState
from tests.services.meetings.helpers.proxy_holder_apologies import read_message
from tests.support.services.alternates.naming import answer, lodge, name
from tests.support.services.meeting_world import HELD, LEAD, called, here
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import COLLEAGUE, PEOPLE, SECRETARY

MEMBER = PEOPLE["dental"]


async def name_deputy(world, member="dental"):
    accepted(await answer(world, await name(world, by=member, scope="named")))


async def list_deputies(world, meeting):
    return [cover.person for cover in await world.look(lambda tx: list_meeting_cover(tx, tx.meeting(meeting)))]


async def record(world, **dates):
    facts = {"body": world.body, "member": MEMBER, "reason": "Leave", **dates}
    return await world.do(record_absence, RecordAbsence, SECRETARY, **facts)


async def read_report(world):
    (queued,) = (message for message in await world.parcels("absence-recorded") if message["to"] == MEMBER)
    return str(render("absence-recorded", None, queued["data"], (words(),)).blocks)


@pytest.mark.parametrize("form", ["start", "attendance"])
@pytest.mark.parametrize(("minutes", "deputies"), [(-50, [COLLEAGUE]), (0, [])])
async def test_apologies_in_run_meeting_call_the_deputy_until_the_start_time(world, form, minutes, deputies):
    meeting = await called(world)
    await name_deputy(world)
    world.now = HELD + timedelta(minutes=minutes)
    apologies = ("dental",) if form == "start" else ()
    accepted(await world.do(start_meeting, StartMeeting, LEAD, meeting=meeting, present=("lead",), apologies=apologies))
    if form == "attendance":
        accepted(await world.do(note_others, NoteOthers, LEAD, meeting=meeting, seats={"dental": "apologies"}))
    assert await list_deputies(world, meeting) == deputies
    told = [row["to"] for row in await world.parcels() if row["data"].get("called_for") == meeting]
    assert sorted(told) == sorted([MEMBER, COLLEAGUE] if deputies else [])


async def test_a_member_can_still_choose_no_one_after_an_early_start(world):
    meeting = await called(world)
    await name_deputy(world)
    world.now = HELD - timedelta(minutes=50)
    accepted(await world.do(start_meeting, StartMeeting, LEAD, meeting=meeting, present=("lead",)))
    facts = {"body": world.body, "target": f"meeting:{meeting}", "cover": NO_ONE}
    accepted(await world.do(report_absence, ReportAbsence, MEMBER, **facts))
    assert await list_deputies(world, meeting) == []


async def test_a_member_is_told_that_their_deputy_covers_someone_else(world):
    meeting = await called(world)
    for member in ("gp", "dental"):
        await name_deputy(world, member)
    for member in ("gp", "dental"):
        await here(world, meeting, member, PresenceState.APOLOGIES)
    busy = f"<@{COLLEAGUE}> is covering for another member"
    assert busy in await read_message(world, meeting, "absent-asked", MEMBER)
    assert busy not in await read_message(world, meeting, "absent-asked", PEOPLE["gp"])


async def test_a_recorded_absence_names_the_meeting_that_its_deputy_does_not_cover(world):
    meeting = await called(world)
    await name_deputy(world)
    accepted(await answer(world, await lodge(world, scope="meeting", meeting=meeting, last=""), by="gp"))
    confirmation = render_absence_confirmation(await record(world, last="2026-12-04"), words()).text
    for shown in (confirmation, await read_report(world)):
        assert ("will deputise" in shown, "the meeting on Thu" in shown) == (True, True), shown


@pytest.mark.parametrize("has_deputy", [False, True])
async def test_an_absence_that_is_over_no_longer_offers_to_end_it(world, has_deputy):
    if has_deputy:
        await name_deputy(world)
    accepted(await record(world, last="2026-11-26"))
    for days, is_over in ((1, False), (3, True)):
        world.now += timedelta(days=days)
        await world.do(update_cover, BeginMandates, "", request="", body=world.body)
        report = await read_report(world)
        assert ("away.back" not in report, "This absence is over" in report) == (is_over, is_over)


@pytest.mark.parametrize(
    ("first", "last", "code"),
    [("2026-11-02", "2026-11-09", "last-day-passed"), ("2026-12-09", "2026-12-02", "last-day-before-first")],
)
async def test_a_past_period_is_not_said_to_end_before_it_starts(world, first, last, code):
    assert (await record(world, first=first, last=last)).errors["last"].code == code
