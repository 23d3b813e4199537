from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.text import words
from bot.views.minutes.minutes import minutes_blocks
from tests.support.services.meeting_world import LEAD, look
from tests.support.views.reading import read

SAY = words()


async def end(world, meeting, **changes):
    answer = await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True, **changes)
    assert answer.meeting == meeting


async def minuted(world, meeting):
    return read(minutes_blocks(await look(world, meeting), SAY))
