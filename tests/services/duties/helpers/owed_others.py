from datetime import timedelta

from bot.services.alternates.mandate_answers import AnswerMandate
from storage.facts import MinutesState, Sitting, SittingState
from tests.services.duties.owing import meet
from tests.support.services.world import TEAM


async def held(world, at, minutes=MinutesState.DRAFT):
    """A meeting that was held and closed, with minutes that are so far."""
    meeting = await meet(world, at)
    world.now = at + timedelta(hours=3)
    approved = world.now if minutes is MinutesState.APPROVED else None
    sitting = Sitting(
        team=TEAM,
        meeting=meeting,
        body=world.body,
        called_by="",
        called_at=at,
        began_at=at,
        state=SittingState.CLOSED,
        closed_at=world.now,
        minutes=minutes,
        minutes_approved_at=approved,
    )
    await world.do(lambda tx, _: tx.add(sitting), AnswerMandate, "", mandate="", accept=True)
    return meeting
