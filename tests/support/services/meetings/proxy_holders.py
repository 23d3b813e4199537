from tests.support.services.alternates.naming import answer, lodge
from tests.support.services.meeting_world import gathered, put
from tests.support.services.world import SEATS

HOLDER = "senior-manager"


async def put_one_vote_short(world, instruction=None):
    """Put £6,000, which needs 9, to eight members who all vote for it. The holder is not among them."""
    await answer(world, await lodge(world, HOLDER, "medicines", instruction), HOLDER)
    meeting = await gathered(world, SEATS[1:8])
    decision = (await put(world, meeting, decision_class="financial", amount="6000")).decision
    await world.votes(decision, SEATS[:8])
    return meeting, decision
