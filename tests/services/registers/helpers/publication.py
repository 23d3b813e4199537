from bot.services.bodies.publishing import SetPublic, set_public
from tests.support.services.world import SECRETARY


async def deliver(world):
    while messages := await world.store.claim(100, world.now, 60):
        for message in messages:
            await world.store.mark_sent(message, "D1", "1.1")


async def start(world):
    await world.do(set_public, SetPublic, SECRETARY, body=world.body, public=True)
    await deliver(world)
