from datetime import timedelta

from bot.services.meetings.ratification_outcomes import (
    RecordOutcomes,
    record_outcomes,
)
from tests.services.decisions.helpers.following_up import LEAD
from tests.support.services.world import MEETING, SEATS

AFTER = MEETING + timedelta(days=1)


async def record(world, *outcomes, present=SEATS, who=LEAD, declared="", deputies=None, beside=()):
    meeting = (await world.look(lambda tx: tx.meetings(world.body)))[0]
    return await world.do(
        record_outcomes,
        RecordOutcomes,
        who,
        meeting=meeting.id,
        present=tuple(present),
        outcomes=outcomes,
        declared=declared,
        deputies=deputies,
        beside=beside,
    )
