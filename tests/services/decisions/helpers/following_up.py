from bot.text import words
from bot.views.messages import render
from tests.support.services.world import PEOPLE

LEAD = PEOPLE["lead"]


async def show(world, message):
    brief = await world.brief(message["decision"], message["to"])
    return render(message["kind"], brief, message["data"], (words(),))
