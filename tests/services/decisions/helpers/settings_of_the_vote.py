import copy

from tests.support.services.world import MEETING, World, terms_data


async def governed(world: World, ballots=None, early=None, **slots) -> World:
    """The same people under other terms."""
    terms = copy.deepcopy(terms_data()) | slots
    terms["ballots"] |= ballots or {}
    terms["channels"]["remote"]["early_close"] = early
    terms["readings"] = [reading for reading in terms["readings"] if reading["name"] != "closes-when-all-have-voted"]
    adopted = await world.adopt(key="other", channel="C2", terms=terms)
    world.body = adopted.body
    if not await world.look(lambda tx: tx.meetings(world.body)):
        await world.meets(MEETING)
    return world
