import json

from bot.text import words
from bot.views.messages import render
from tests.support.services.meeting_world import look
from tests.support.services.world import PEOPLE

GIVER, HOLDER = PEOPLE["dental"], PEOPLE["gp"]


async def read_message(world, meeting, kind, person):
    (queued,) = (message for message in await world.parcels(kind) if message["to"] == person)
    message = render(kind, await look(world, meeting, person), queued["data"], (words(),))
    return json.dumps(message.blocks, ensure_ascii=False)
