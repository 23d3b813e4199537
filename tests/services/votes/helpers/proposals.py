from datetime import timedelta

from bot.services.decisions.proposals import (
    Propose,
    propose,
)
from bot.services.duties.tasks import to_do
from tests.support.services.world import PEOPLE

GP, LEAD = PEOPLE["gp"], PEOPLE["lead"]


async def proposes(world, by=GP, **facts):
    asked = {"body": world.body, "title": "A fridge", "text": "That we buy a fridge.", "amount": "900"}
    return await world.do(propose, Propose, by, **{**asked, **facts})


async def owed(world):
    body = await world.look(lambda tx: tx.body(world.body))
    found = await world.look(lambda tx: to_do(tx, body, world.now, world.now + timedelta(days=30)))
    return [one.owners for one in found if one.name == "proposal"]
