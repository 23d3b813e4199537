from bot.services.agenda.papers import AddPaper, add_paper
from bot.services.meetings.agenda_editing import SendAgenda, send_agenda
from tests.support.services.world import SECRETARY

PLACES = {"title": "Rota", "link": "https://files.example/rota"}


async def adds(world, item, by, **changes):
    return await world.do(add_paper, AddPaper, by, item=item, **{**PLACES, **changes})


async def sends(world, meeting, by=SECRETARY):
    return await world.do(send_agenda, SendAgenda, by, meeting=meeting)
