"""Slack handlers for a committee's budgets. Everyone on it can read them, and those in charge can change them."""

from __future__ import annotations

from bot.handlers.bodies.members import not_recorded
from bot.handlers.core.answers import check_first, confirm_spending, rehearse, render_refusal_page
from bot.handlers.core.commands import build_ephemeral
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.rules.facts.findings import Refusal
from bot.rules.parsing.days import day_typed
from bot.services.checks.fields import FieldErrors
from bot.services.decisions.budgets import (
    BudgetsQuery,
    EnterBudget,
    MovableQuery,
    MoveSpending,
    budgets_shown,
    enter_budget,
    list_movable,
    move_spending,
)
from bot.views.bodies import budgets
from bot.views.components import pages
from bot.views.components.blocks import note
from bot.views.components.form import Check


async def show(desk: HandlerContext, tap: Interaction) -> Answer:
    """Show the budgets privately, from `/quorate budgets` or the button below the register of decisions."""
    query = BudgetsQuery(act=tap.act, channel=tap.channel, only_recent=True, max_statuses=budgets.MAX_USED)
    briefs = await desk.read(budgets_shown, query)
    message = budgets.budgets(briefs, await desk.words(tap))
    if tap.name != "budgets":
        await desk.send_ephemeral(tap, message.text, message.blocks)
        return None
    return build_ephemeral(message.text, message.blocks)


async def ask(desk: HandlerContext, tap: Interaction) -> Answer:
    """Open the form that adds a budget, or increases or reduces an existing one."""
    (brief,) = await desk.read(budgets_shown, BudgetsQuery(act=tap.act, body=tap.value, max_statuses=0)) or (None,)
    words = await desk.words(tap)
    render = budgets.changing if tap.name == "budget.change" else budgets.entering
    await desk.open_modal(tap, pages.not_found(words) if brief is None else render(brief, words))
    return None


def _read_entry(tap: Interaction) -> EnterBudget:
    return EnterBudget(
        act=tap.act,
        body=tap.value,
        name=tap.entered("name"),
        source=tap.entered("source"),
        amount=tap.entered("amount"),
        begins=tap.entered("begins"),
        ends=tap.entered("ends"),
        adds_to=tap.entered("adds_to"),
        less=tap.entered("way") == "less",
    )


async def _describe_check(desk: HandlerContext, tap: Interaction) -> Check | None:
    command = _read_entry(tap)
    result = await rehearse(desk, enter_budget, command)
    if isinstance(result, FieldErrors | Refusal):
        return None
    period = [day for day in map(day_typed, (command.begins, command.ends)) if day is not None]
    return budgets.describe_check(result, period, await desk.words(tap))


async def enter(desk: HandlerContext, tap: Interaction) -> Answer:
    """Save a new budget, or a change to one, from the submitted form."""
    result = await desk.run(enter_budget, _read_entry(tap))
    if isinstance(result, FieldErrors | Refusal):
        return await not_recorded(desk, tap, result)
    words = await desk.words(tap)
    return await desk.confirm(tap, note([budgets.entered(result, words)]))


async def ask_move(desk: HandlerContext, tap: Interaction) -> Answer:
    """Open the form that moves spending to another budget."""
    movable = await desk.read(list_movable, MovableQuery(act=tap.act, body=tap.value))
    if isinstance(movable, Refusal):
        await desk.open_modal(tap, await render_refusal_page(desk, tap, movable.finding))
    else:
        await desk.open_modal(tap, budgets.render_form(movable, await desk.words(tap)))
    return None


async def move(desk: HandlerContext, tap: Interaction) -> Answer:
    entered = {name: tap.entered(name) for name in ("decision", "budget", "reason")}
    result = await desk.run(move_spending, MoveSpending(act=tap.act, body=tap.value, **entered))
    if isinstance(result, FieldErrors | Refusal):
        return await not_recorded(desk, tap, result)
    outcome = budgets.confirm(result, await desk.words(tap))
    return await confirm_spending(desk, tap, entered["decision"], outcome, is_moved=True)


ACTIONS = {"budgets.show": show, "budget.enter": ask, "budget.change": ask, "budget.move": ask_move}
VIEWS = {"budget.enter": check_first(enter, _describe_check), "budget.change": enter, "budget.move": move}
VERBS = {"budgets": show}
