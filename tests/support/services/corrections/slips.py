from storage.facts.record_corrections import HowDecided, ResultChange
from tests.support.services.corrections.correcting import TEN
from tests.support.services.meeting_world import gathered
from tests.support.services.write_up_world import (
    SPENDING,
    enter_motion,
)


async def enter_spending(world, **motion):
    """Return an open meeting of the cluster, and £6,000 that is recorded as carried by 9 to 1."""
    await world.adopt(meetings=())
    meeting = await gathered(world, TEN)
    return meeting, await enter_motion(world, meeting, against=("gp",), **{"is_in_slack": False, **SPENDING, **motion})


def never_put(motion):
    return ResultChange(decision=motion, how=HowDecided.NOT_PUT)
