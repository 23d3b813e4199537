"""A write-up that is left open is not the current meeting."""

from datetime import timedelta

import pytest

from bot.services.briefs.absences import CommitteeQuery, find_meeting_to_lodge_for
from bot.services.briefs.meeting_lists import MeetingsQuery, find_meetings_to_run, meetings_meant
from bot.services.duties.home import find_running_meeting
from bot.services.participants.meeting_facts import find_current_meeting
from storage.facts import PresenceState
from tests.services.meetings.helpers.ratification_roll import convene
from tests.support.services.meeting_world import called, here
from tests.support.services.world import CHANNEL, MEETING, SECRETARY, refused


async def leave_open(world, hours):
    await called(world, date="2027-02-11")
    first, second = await world.look(lambda tx: tx.meetings(world.body))
    await convene(world, first.id, 7)
    world.now = MEETING + timedelta(hours=hours)
    return first.id, second.id


@pytest.mark.parametrize(("hours", "is_current"), [(1, True), (17, True), (48, False)])
async def test_commands_mean_an_open_meeting_only_while_it_can_be_taking_place(world, hours, is_current):
    first, second = await leave_open(world, hours)
    (meant,) = await world.ask(meetings_meant, MeetingsQuery, SECRETARY, channel=CHANNEL)
    assert meant.meeting.id == (first if is_current else second)
    assert await world.ask(find_meeting_to_lodge_for, CommitteeQuery, SECRETARY, channel=CHANNEL) == meant.meeting.id
    assert bool(await world.look(lambda tx: find_current_meeting(tx, world.body))) is is_current
    assert bool(await world.look(lambda tx: find_running_meeting(tx, tx.body(world.body)))) is is_current
    (to_run,) = (await world.ask(find_meetings_to_run, MeetingsQuery, SECRETARY, channel=CHANNEL)).meant
    assert to_run.meeting.id == first


async def test_a_member_cannot_leave_a_meeting_that_is_over(world):
    meeting, _ = await leave_open(world, 48)
    refused(await here(world, meeting, "gp", PresenceState.LEFT), "meeting-dispersed")
