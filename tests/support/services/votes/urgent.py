from bot.rules.facts.record import Channel
from bot.services.decisions.opening import WithdrawDecision, withdraw_decision
from tests.support.services.world import PEOPLE

URGENT = {"channel": Channel.URGENT, "reason": "The vaccine freezer has failed.", "date": "", "time": ""}


async def withdraws(world, decision, reason="Overtaken by events"):
    return await world.do(withdraw_decision, WithdrawDecision, PEOPLE["lead"], decision=decision, reason=reason)
