from bot.rules.facts.record import Choice
from tests.support.services.conflicts.conflicts import declare
from tests.support.services.world import SEATS

OTHERS = tuple(seat for seat in SEATS if seat != "dental")


async def closed(world, others, *, dental=Choice.FOR):
    """Money, with so many for besides Dental, who declared a conflict; nobody ruled."""
    decision = await world.opened()
    await world.votes(decision, OTHERS[:others])
    conflict = await declare(world, decision, "dental")
    if dental is not None:
        await world.vote(decision, "dental", dental)
    return decision, conflict, await world.close(decision)
