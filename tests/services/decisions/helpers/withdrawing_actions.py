from bot.rules.facts.record import Channel
from tests.support.services.meeting_world import LEAD
from tests.support.services.world import (
    PEOPLE,
)

GP, WHY = PEOPLE["gp"], "I typed an extra 0."
LOCUM = {"title": "Locum cover", "text": "That we hire a locum.", "reason": "The GP is ill.", "amount": "24,000"}
LOCUM |= {"channel": Channel.URGENT, "date": "", "time": "", "decision_class": "financial"}


async def correct(world, decision, by=LEAD, **changes):
    return await world.open(by, **{**LOCUM, "amount": "2,400", "withdrawal_reason": WHY, **changes}, withdraws=decision)
