from bot.rules.facts.record import Choice
from tests.support.services.votes.recording import takes_down


async def closed(world, taken, own=(), *, choice=Choice.FOR, against=(), **changes):
    """A decision whose votes were `taken` down, or cast by the members themselves."""
    decision = await world.opened(**changes)
    await world.votes(decision, own)
    await world.votes(decision, against, Choice.AGAINST)
    for seat in taken:
        await takes_down(world, decision, seat, choice)
    await world.close(decision)
    return decision


async def dispute(world, decision):
    return (await world.brief(decision)).dispute
