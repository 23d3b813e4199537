"""PMG 4.1: the group meets after each monthly report of the Pooled Fund Manager; none since the last meeting is said."""

from datetime import date, timedelta

from bot.services.duties.marking_done import SayDutyDone, say_duty_done
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.running import CloseMeeting, close_meeting
from tests.services.duties.owing import named, owed
from tests.services.meetings.helpers.meeting_others import CHIEF, partners
from tests.support.services.meeting_world import HELD, look
from tests.support.services.world import MEETING


async def reported(world):
    """The monthly report that is due next is said to be given."""
    due = named(await owed(world, world.now + timedelta(days=40)), "pooled-fund-report")[0]
    answer = await world.do(say_duty_done, SayDutyDone, CHIEF, body=world.body, duty=due.key)
    assert answer.duty == due.key


async def missing(world, meeting):
    """Return the missing reports that are shown when the meeting is run."""
    there = (await look(world, meeting, CHIEF)).around.reports
    return [one.since for one in there]


async def test_a_report_that_did_not_come_since_the_last_meeting_is_missing(either):
    first, second = await partners(either)
    assert await missing(either, first) == [None]
    await reported(either)
    assert await missing(either, first) == []
    said_on = either.now.date()
    either.now = HELD
    await either.do(begin, Begin, CHIEF, meeting=first)
    await either.do(close_meeting, CloseMeeting, CHIEF, meeting=first)
    assert await missing(either, second) == [said_on]
    either.now = MEETING - timedelta(days=1)
    await reported(either)
    assert await missing(either, second) == []
    assert said_on == date(2026, 11, 24)
