from copy import deepcopy

from bot.services.deadlines.decisions import close_due
from bot.services.decisions.closing import CloseDecision
from tests.support.services.deciding import adopt
from tests.support.services.world import DEADLINE, FILL, PEOPLE, terms_data


async def where_missed(world, then, **more):
    """A cluster whose terms say this of a vote without a quorum."""
    terms = deepcopy(terms_data())
    terms["quorum"]["missed"] = {"then": then, "clause": "6", "words": "Without a quorum.", **more}
    return await adopt(world, terms, seats=PEOPLE, fill=FILL)


async def due(world, decision, at=DEADLINE):
    world.now = at
    return await world.store.run(close_due, CloseDecision(act=world.act("", ""), decision=decision))


async def all_of(world):
    found = await world.look(lambda tx: tx.decisions(body=world.body))
    return sorted(found, key=lambda one: one.opened_at)
