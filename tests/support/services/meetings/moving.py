from bot.services.meetings.rescheduling import MoveMeeting, move_meeting
from tests.support.services.meeting_world import LEAD


async def move(world, meeting, by=LEAD, **changes):
    facts = {"meeting": meeting, "date": "2026-12-07", "time": "15:30", "reason": "The hall is flooded", **changes}
    return await world.do(move_meeting, MoveMeeting, by, **facts)
