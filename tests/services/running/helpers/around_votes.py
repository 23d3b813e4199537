from datetime import timedelta

from bot.services.decisions.spending_flags import SayMoney, say_money
from tests.support.services.running.own_terms import at
from tests.support.services.world import DEADLINE, PEOPLE, SEATS

DAY, TICK = timedelta(days=1), timedelta(microseconds=1)
LEAD = PEOPLE["lead"]
PLAIN = {"decision_class": "ordinary", "amount": "", "text": "That the clinic opens on Saturdays."}
VETO = {"veto": True, "within_days": 10}


async def says_money(world, decision):
    await world.do(say_money, SayMoney, PEOPLE["gp"], decision=decision, reason="Staff must be paid.")


async def carried(world):
    decision = await world.opened()
    await world.votes(decision, SEATS[:10])
    await at(world, DEADLINE)
    return decision
