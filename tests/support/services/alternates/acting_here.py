from bot.services.meetings.attendance import NoteActing, note_acting
from tests.support.services.meeting_world import LEAD
from tests.support.services.world import COLLEAGUE


async def acts(world, meeting, seat, person=COLLEAGUE, by=LEAD):
    return await world.do(note_acting, NoteActing, by, meeting=meeting, seat=seat, person=person)
