from bot.rules.facts.record import Choice
from tests.support.services.conflicts.conflicts import declare
from tests.support.services.deciding import adopt, casting_terms
from tests.support.services.world import PEOPLE


async def tie_with_unruled_interest(world, seat):
    """Return a tie under a Chair who votes only on a tie, and the interest of a member who did not vote."""
    terms, fill = casting_terms()
    terms["tie"]["only_vote"] = True
    await adopt(world, terms, seats=PEOPLE, fill=fill)
    decision = await world.opened(decision_class="ordinary", amount="")
    conflict = await declare(world, decision, seat)
    assert conflict.conflict
    await world.votes(decision, ("gp", "pharmacy", "dental", "optometry"))
    await world.votes(decision, ("nursing", "ahp", "medicines", "third-sector"), Choice.AGAINST)
    assert (await world.close(decision)).result == "tied"
    return decision, conflict
