from bot.services.meetings.rescheduling import MoveMeeting, move_meeting
from tests.support.services.world import SECRETARY


async def change_venue(world, meeting, by=SECRETARY, place="Library", **fields):
    return await world.do(move_meeting, MoveMeeting, by, meeting=meeting, place=place, **fields)
