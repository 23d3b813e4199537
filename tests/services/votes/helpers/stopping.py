from bot.services.petitions.supporting import AskToStop, ask_to_stop
from tests.services.votes.helpers.seconding import opened, proposes, seconds
from tests.support.services.residents import RESIDENTS, residents

CHAIR, NORTH, SOUTH, EAST, WEST, ADVISER = (
    RESIDENTS[seat] for seat in ("chair", "north", "south", "east", "west", "adviser")
)


async def a_vote(world):
    await residents(world)
    await seconds(world, await proposes(world), SOUTH)
    (decision,) = await opened(world)
    return decision


async def asks(world, decision, by):
    return await world.do(ask_to_stop, AskToStop, by, decision=decision.id)


async def state(world, decision):
    return await world.look(lambda tx: tx.decision(decision.id).state)
