"""Measure the budgets page of one committee after ten years, in which every decision involved spending."""

from datetime import timedelta
from statistics import median
from time import perf_counter

from sqlalchemy import select, text

from bot.app import tune_python
from bot.rules.facts.record import Choice
from bot.services.decisions.budgets import BudgetsQuery, budgets_shown
from bot.text import words
from bot.views.bodies.budgets import MAX_USED, budgets
from storage import tables as t
from tests.support.services.bodies.budgets import enters
from tests.support.services.decisions.spending import answer, begin_meeting, finish, start
from tests.support.services.meetings.following import ratifies, signs
from tests.support.services.world import SEATS, SECRETARY, World
from tests.support.services.years import _lifted, double_years, update_statistics

DOUBLINGS = 6
"""Eight decisions become 512."""


async def time_budgets_page(url: str) -> str:
    """Return the median milliseconds to read and render the page, with one budget in all and with one a year."""
    world = await World.start(url)
    await _decide_spending(world)
    double_years(world, DOUBLINGS)
    tune_python()
    single = await _time_page(world)
    await _spread_over_years(world)
    yearly = await _time_page(world)
    await world.store.stop()
    return f"/quorate budgets {yearly:.0f}   if one budget has paid for everything {single:.0f}"


async def _time_page(world: World) -> float:
    times = []
    for _ in range(12):
        began = perf_counter()
        briefs = await world.ask(
            budgets_shown, BudgetsQuery, SECRETARY, body=world.body, only_recent=True, max_statuses=MAX_USED
        )
        assert "Wound clinic" in budgets(briefs, words()).text
        times.append((perf_counter() - began) * 1000)
    return median(times[2:])


async def _spread_over_years(world: World) -> None:
    """Add the nine earlier years' budgets, and give each a tenth of the copied decisions."""
    update_statistics(world)
    periods = ({"begins": f"{year}-04-01", "ends": f"{year + 1}-03-31"} for year in range(2017, 2026))
    earlier = [(await enters(world, **period)).budget for period in periods]
    fundings = t.table_of(t.Fundings)
    with world.store._engine.database.begin() as connection:
        restoring = list(_lifted(connection))
        decisions = connection.scalars(select(fundings.c.decision)).all()
        copies = sorted({decision.partition("+")[2] for decision in decisions})
        for decision in decisions:
            if (year := copies.index(decision.partition("+")[2]) % 10) < len(earlier):
                connection.execute(
                    fundings.update().where(fundings.c.decision == decision).values(budget=earlier[year])
                )
        for statement in restoring:
            connection.execute(text(statement.replace(":", "\\:")))


async def _decide_spending(world: World) -> None:
    """Of eight decisions, one is lost, one is not ratified, and one is replaced by a smaller one."""
    await world.people()
    await world.adopt()
    await enters(world, amount="9000000")
    votes = [
        await start(world, amount="1000", text=f"That we fund group {number}.", if_asked="different")
        for number in range(7)
    ]
    for vote in votes:
        await world.votes(vote, SEATS, Choice.AGAINST if vote == votes[0] else Choice.FOR)
    world.now += timedelta(days=7)
    for vote in votes:
        await world.close(vote, world.now)
    _, refused, reduced, *others = votes
    for decision in (refused, reduced, *others):
        await signs(world, decision)
    others.append(await finish(world, await start(world, amount="500", after=reduced, if_asked="different")))
    await signs(world, others[-1])
    await begin_meeting(world)
    for decision in others:
        await ratifies(world, decision)
    await ratifies(world, refused, ratified=False, against=SEATS)
    for decision in (refused, reduced):
        await answer(world, decision, "600")
