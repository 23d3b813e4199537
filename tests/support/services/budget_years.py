"""Helpers for a committee that has budgets for several years."""

from datetime import date

from bot.services.decisions.budgets import BudgetsQuery, MoveSpending, budgets_shown, move_spending
from bot.text import words
from bot.views.bodies.budgets import budgets
from tests.support.services.bodies.budgets import enters
from tests.support.services.registers.a_year import tree
from tests.support.services.world import PEOPLE, SECRETARY


async def enter_years(world, *years):
    """Enter a budget of £20,000 for each financial year, and return their IDs."""
    periods = (
        {"name": f"{year}/{year - 1999}", "begins": f"{year}-04-01", "ends": f"{year + 1}-03-31"} for year in years
    )
    return [(await enters(world, **period)).budget for period in periods]


async def move(world, decision, budget, by=SECRETARY, reason="It starts in April."):
    return await world.do(
        move_spending, MoveSpending, by, body=world.body, decision=decision, budget=budget, reason=reason
    )


async def list_decided(world, reader=PEOPLE["gp"]):
    """Return the pounds decided from each budget, and last those in no budget."""
    (brief,) = await world.ask(budgets_shown, BudgetsQuery, reader, body=world.body)
    return [*(budget.decided // 100 for budget in brief.budgets), brief.unbudgeted // 100]


async def show_budgets(world, reader=PEOPLE["gp"]):
    return budgets(await world.ask(budgets_shown, BudgetsQuery, reader, body=world.body), words())


async def read_log(world, year, reader=SECRETARY):
    return await tree(world, "log", reader, since=date(year, 4, 1))
