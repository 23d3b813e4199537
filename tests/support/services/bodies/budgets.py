from bot.services.decisions.budgets import BudgetsQuery, EnterBudget, budgets_shown, enter_budget
from tests.support.services.world import PEOPLE, SEATS, SECRETARY

YEAR = {"name": "Cluster money 2026/27", "source": "The PCPG", "begins": "2026-04-01", "ends": "2027-03-31"}


async def enters(world, by=SECRETARY, **facts):
    return await world.do(enter_budget, EnterBudget, by, **{"body": world.body, "amount": "20,000", **YEAR, **facts})


async def left(world):
    (brief,) = await world.ask(budgets_shown, BudgetsQuery, PEOPLE["gp"], body=world.body)
    return [(one.amount // 100, one.decided // 100, one.left // 100) for one in brief.budgets]


async def carried(world, **facts):
    decision = await world.opened(**facts)
    await world.votes(decision, SEATS[:10])
    return decision
