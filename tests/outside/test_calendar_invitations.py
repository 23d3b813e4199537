"""An emailed calendar invitation follows its reader: it is cancelled when they are no longer invited."""

from datetime import timedelta

import pytest
from icalendar import Calendar

from bot.delivery import mail_server, outbox
from bot.jobs.periodic import sweep
from bot.services.agenda.adding_items import LeaveOut, leave_out
from bot.services.agenda.guests import Invite, TakeBack, invite, take_back
from bot.services.bodies.appointments import Appoint, EndAppointment, appoint, end_appointment
from bot.services.meetings.rescheduling import StandDown, stand_down
from tests.support.outside.post_room import NIA, open_post_room, text_of
from tests.support.services.alternates import naming
from tests.support.services.meeting_world import DEVELOPMENT_MANAGER, LEAD, agree, called, matters
from tests.support.services.meetings.moving import move
from tests.support.services.meetings.venue import change_venue
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import COLLEAGUE, SECRETARY, Query


@pytest.fixture
async def room(tmp_path, monkeypatch):
    monkeypatch.setattr(outbox, "CHANNEL_PACE_SECONDS", 0)
    monkeypatch.setattr(mail_server, "WINDOW_SECONDS", 0)
    async with open_post_room(tmp_path) as opened:
        yield opened


async def read_invitations(room, meeting):
    """Run the periodic check, and return the method and sequence of each new invitation to a meeting."""
    await sweep(room.world.store)
    parts = (part for email in await room.deliver() for part in email.walk())
    calendars = [Calendar.from_ical(part.get_content()) for part in parts if part.get_content_subtype() == "calendar"]
    events = [(calendar["METHOD"], calendar.walk("VEVENT")[0]) for calendar in calendars]
    return [(method, event["SEQUENCE"]) for method, event in events if meeting in event["UID"]]


async def seat(world, person, place="seat:dental"):
    accepted(await world.do(appoint, Appoint, SECRETARY, body=world.body, place=place, person=person, agreed="Agreed"))


async def retire(world):
    accepted(
        await world.do(end_appointment, EndAppointment, SECRETARY, body=world.body, place="seat:dental", agreed="Left")
    )


async def test_a_leaver_gets_one_cancellation_and_nothing_about_later_changes(room):
    await room.move_outside(NIA)
    meeting = await called(room.world)
    assert await read_invitations(room, meeting) == [("REQUEST", 0)]
    await retire(room.world)
    await change_venue(room.world, meeting, place="Secret garden")
    assert await read_invitations(room, meeting) == [("CANCEL", 2)]
    (email,) = [email for email in room.box.letters if email["Subject"].startswith("You’re no longer invited: ")]
    assert "garden" not in text_of(email) + email.get_body(("calendar",)).get_content()
    await move(room.world, meeting)
    assert await read_invitations(room, meeting) == []


async def test_a_leaver_gets_a_cancellation_even_if_the_meeting_is_cancelled_first(room):
    await room.move_outside(NIA)
    meeting = await called(room.world)
    await room.deliver()
    await retire(room.world)
    await room.world.do(stand_down, StandDown, LEAD, meeting=meeting, reason="Snow")
    assert await read_invitations(room, meeting) == [("CANCEL", 2)]


async def test_a_guest_who_is_told_of_a_cancellation_gets_no_second_one(room):
    await room.move_outside(COLLEAGUE)
    meeting = await called(room.world)
    await room.world.do(invite, Invite, LEAD, item=(await matters(room.world, meeting))[0].id, person=COLLEAGUE)
    await room.deliver()
    await room.world.do(stand_down, StandDown, LEAD, meeting=meeting, reason="Snow")
    assert await read_invitations(room, meeting) == [("CANCEL", 1)]


async def test_a_deputy_whose_cover_ends_and_starts_again_gets_rising_sequences(room):
    world = room.world
    await room.move_outside(COLLEAGUE)
    meeting = await called(world)
    for sequence in (0, 2):
        given = await naming.name(world)
        await naming.answer(world, given)
        assert await read_invitations(room, meeting) == [("REQUEST", sequence)]
        await naming.end(world, given)
        assert await read_invitations(room, meeting) == [("CANCEL", sequence + 1)]


async def test_cover_that_runs_out_before_the_meeting_cancels_the_invitation(room):
    world = room.world
    await room.move_outside(COLLEAGUE)
    meeting = await called(world)
    await naming.answer(world, await naming.name(world, scope="period", last="2026-11-26"))
    assert await read_invitations(room, meeting) == [("REQUEST", 0)]
    world.now += timedelta(days=3)
    assert await read_invitations(room, meeting) == [("CANCEL", 1)]


async def test_a_guest_keeps_the_meeting_until_their_last_item_goes(room):
    world = room.world
    await room.move_outside(COLLEAGUE)
    meeting = await called(world, matters="Winter pressures\nParking")
    first, second = await matters(world, meeting)
    invited = await world.do(invite, Invite, LEAD, item=first.id, person=COLLEAGUE)
    assert await read_invitations(room, meeting) == [("REQUEST", 0)]
    await world.do(invite, Invite, LEAD, item=second.id, person=COLLEAGUE)
    await room.deliver()
    accepted(await world.do(take_back, TakeBack, LEAD, invitation=invited.invitation))
    assert await read_invitations(room, meeting) == []
    accepted(await world.do(leave_out, LeaveOut, LEAD, item=second.id))
    assert await read_invitations(room, meeting) == [("CANCEL", 1)]


async def test_a_new_members_invitation_to_a_meeting_that_is_not_yet_called_is_cancelled_too(room):
    await room.move_outside(COLLEAGUE)
    meeting = await naming.meeting(room.world)
    await seat(room.world, COLLEAGUE)
    assert await read_invitations(room, meeting) == [("REQUEST", 0)]
    await retire(room.world)
    assert await read_invitations(room, meeting) == [("CANCEL", 1)]


@pytest.mark.parametrize("place", ["seat:dental", "office:secretariat"])
async def test_someone_appointed_after_the_notice_gets_it_and_the_agenda(room, place):
    world = room.world
    await room.move_outside(COLLEAGUE)
    meeting = await called(world)
    for person in (LEAD, DEVELOPMENT_MANAGER):
        await agree(world, meeting, person)
    await seat(world, COLLEAGUE, place)
    assert set(await read_invitations(room, meeting)) == {("REQUEST", 0)}
    subjects = [email["Subject"] for email in room.box.letters]
    assert [" meeting on Thu 3 Dec" in subject for subject in subjects].count(True) == 1
    assert [subject.startswith("Agenda agreed") for subject in subjects].count(True) == 1


async def test_a_reminder_brings_an_invitation_only_if_it_is_the_first(room):
    meeting = await called(room.world)
    await room.deliver()
    await room.move_outside(NIA)

    async def remind(key):
        def post(tx, _):
            tx.post("meeting-tomorrow", body=room.world.body, to=NIA, key=key, data={"meeting": meeting})

        await room.world.do(post, Query, SECRETARY)
        return await read_invitations(room, meeting)

    assert await remind("first") == [("REQUEST", 0)]
    assert await remind("second") == []
