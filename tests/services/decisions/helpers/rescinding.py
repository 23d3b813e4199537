from bot.rules.facts.record import Choice
from tests.support.services.decisions.spending import (
    finish,
    start,
)
from tests.support.services.world import SEATS

RESCIND = {"title": "Rescind the clinic", "text": "That the £6,000 clinic is rescinded.", "amount": ""}


async def move(world, original, **changes):
    return await start(
        world, **{**RESCIND, "decision_class": "ordinary", "after": original, "rescinds": True, **changes}
    )


async def rescind(world, original, in_favour=12, **changes):
    motion = await move(world, original, **changes)
    await world.votes(motion, SEATS[in_favour:], Choice.AGAINST)
    return await finish(world, motion, seats=SEATS[:in_favour])
