from datetime import timedelta

from bot.services.agenda.order import is_listed
from bot.services.meetings.agenda_editing import (
    EditItem,
    SendAgenda,
    edit_item,
    send_agenda,
)
from bot.text import plainly, words
from bot.views.meetings.items import item_title
from tests.support.services.meeting_world import (
    look,
)
from tests.support.services.world import SECRETARY

WELCOME, DECLARATIONS, OTHER = "Welcome and apologies", "Declarations of interest", "Any other business"
WINTER, FLU = "Winter pressures", "Flu clinics"


async def agenda(world, meeting, language="en"):
    """Return the listed items' IDs by title, in order."""
    listed = (entry for entry in (await look(world, meeting, SECRETARY)).items if is_listed(entry.item))
    return {plainly(item_title(entry, words(language))): entry.item.id for entry in listed}


async def edit(world, item, by=SECRETARY, **fields):
    world.now += timedelta(minutes=1)
    return await world.do(edit_item, EditItem, by, item=item, **fields)


async def send(world, meeting, by=SECRETARY):
    world.now += timedelta(minutes=1)
    return await world.do(send_agenda, SendAgenda, by, meeting=meeting)
