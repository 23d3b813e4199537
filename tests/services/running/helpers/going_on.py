from bot.services.meetings.attendance import NoteOthers, note_others
from tests.support.services.meeting_world import LEAD

THREE = {"clause": "6", "words": "Three.", "rule": {"count": "present", "at_least": 3}}


async def leave(world, meeting, seats):
    await world.do(note_others, NoteOthers, LEAD, meeting=meeting, seats=dict.fromkeys(seats, "left"))
