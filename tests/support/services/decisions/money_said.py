"""Helpers for tests in which a member flags that an ordinary decision involves spending."""

from bot.services.briefs.explanation import VerifyQuery, verify
from bot.services.decisions.spending_flags import SayMoney, say_money
from tests.support.services.world import PEOPLE

HIDDEN = {"decision_class": "ordinary", "amount": "", "title": "The hub", "text": "That we take the hub on for a year."}
WHY = "The hub charges rent."
SAID = ("money-said", "rule-changed")


async def says(world, decision, by="dental", reason=WHY, **more):
    """Have a member flag that a decision involves spending."""
    return await world.do(say_money, SayMoney, PEOPLE.get(by, by), decision=decision, reason=reason, **more)


async def problems(world):
    return (await world.ask(verify, VerifyQuery, "")).problems
