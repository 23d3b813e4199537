from bot.rules.facts.record import Choice
from bot.services.meetings.chairing import Preside, preside
from tests.support.services.meeting_world import close, put
from tests.support.services.planning import CHAIR, PCPG

PLANNER = PCPG["director-of-planning"]


async def presides(world, meeting, seat, by):
    return await world.do(preside, Preside, by, meeting=meeting, seat=seat)


async def tied(world, meeting, by=CHAIR):
    decision = (await put(world, meeting, by=by)).decision
    for seat in ("director-of-social-services", "county-director"):
        await world.vote(decision, PCPG[seat])
    for seat in ("cluster-lead", "director-of-public-health"):
        await world.vote(decision, PCPG[seat], Choice.AGAINST)
    assert (await close(world, decision, by)).result == "tied"
    return decision
