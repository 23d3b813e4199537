from bot.services.duties.home import HomeQuery, home_of
from tests.support.services.world import PEOPLE

GP, LEAD = PEOPLE["gp"], PEOPLE["lead"]


async def load(world, person):
    return await world.ask(home_of, HomeQuery, person)
