from bot.services.duties.home import HomeQuery, home_of
from bot.text import words
from bot.views.duties.home import home
from tests.support.services.world import COLLEAGUE
from tests.support.views.reading import read


async def read_home(world, person=COLLEAGUE):
    return "\n".join(read(home(await world.ask(home_of, HomeQuery, person), words())["blocks"]))
