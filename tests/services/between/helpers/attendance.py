from datetime import timedelta

from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.running import CloseMeeting, close_meeting
from storage.facts import PresenceState
from tests.support.services.meeting_world import HELD, LEAD, attended, called, here


async def met(world, number, *, away=(), seats=("pharmacy", "dental", "optometry", "nursing", "ahp")):
    """One meeting of several, each a month after the last."""

    day = HELD + timedelta(days=28 * number)
    world.now = day - timedelta(days=9)
    meeting = await called(world, date=day.date().isoformat())
    for seat in away:
        await here(world, meeting, seat, PresenceState.APOLOGIES)
    world.now = day
    await world.do(begin, Begin, LEAD, meeting=meeting)
    await attended(world, meeting, seats)
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True, log="")
    return meeting
