"""Slack handlers for a committee's budgets. Everyone on it can read them, and those in charge can change them."""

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


async def show(context: HandlerContext, interaction: Interaction) -> Answer:
    """Show the budgets privately, from `/quorate budgets` or the button below the register of decisions."""
    query = BudgetsQuery(
        act=interaction.act, channel=interaction.channel, only_recent=True, max_statuses=budgets.MAX_USED
    )
    briefs = await context.read(budgets_shown, query)
    message = budgets.budgets(briefs, await context.words(interaction))
    if interaction.name != "budgets":
        await context.send_ephemeral(interaction, message.text, message.blocks)
        return None
    return build_ephemeral(message.text, message.blocks)


async def ask(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open the form that adds a budget, or increases or reduces an existing one."""
    (brief,) = await context.read(
        budgets_shown, BudgetsQuery(act=interaction.act, body=interaction.value, max_statuses=0)
    ) or (None,)
    words = await context.words(interaction)
    render = budgets.changing if interaction.name == "budget.change" else budgets.entering
    await context.open_modal(interaction, pages.not_found(words) if brief is None else render(brief, words))
    return None


def _read_entry(interaction: Interaction) -> EnterBudget:
    return EnterBudget(
        act=interaction.act,
        body=interaction.value,
        name=interaction.entered("name"),
        source=interaction.entered("source"),
        amount=interaction.entered("amount"),
        begins=interaction.entered("begins"),
        ends=interaction.entered("ends"),
        adds_to=interaction.entered("adds_to"),
        less=interaction.entered("way") == "less",
    )


async def _describe_check(context: HandlerContext, interaction: Interaction) -> Check | None:
    command = _read_entry(interaction)
    result = await rehearse(context, enter_budget, command)
    if isinstance(result, FieldErrors | Refusal):
        return None
    period = [day for day in map(day_typed, (command.begins, command.ends)) if day is not None]
    return budgets.describe_check(result, period, await context.words(interaction))


async def enter(context: HandlerContext, interaction: Interaction) -> Answer:
    """Save a new budget, or a change to one, from the submitted form."""
    result = await context.run(enter_budget, _read_entry(interaction))
    if isinstance(result, FieldErrors | Refusal):
        return await not_recorded(context, interaction, result)
    words = await context.words(interaction)
    return await context.confirm(interaction, note([budgets.entered(result, words)]))


async def ask_move(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open the form that moves spending to another budget."""
    movable = await context.read(list_movable, MovableQuery(act=interaction.act, body=interaction.value))
    if isinstance(movable, Refusal):
        await context.open_modal(interaction, await render_refusal_page(context, interaction, movable.finding))
    else:
        await context.open_modal(interaction, budgets.render_form(movable, await context.words(interaction)))
    return None


async def move(context: HandlerContext, interaction: Interaction) -> Answer:
    entered = {name: interaction.entered(name) for name in ("decision", "budget", "reason")}
    result = await context.run(move_spending, MoveSpending(act=interaction.act, body=interaction.value, **entered))
    if isinstance(result, FieldErrors | Refusal):
        return await not_recorded(context, interaction, result)
    outcome = budgets.confirm(result, await context.words(interaction))
    return await confirm_spending(context, interaction, entered["decision"], outcome, is_moved=True)


ACTIONS = {"budgets.show": show, "budget.enter": ask, "budget.change": ask, "budget.move": ask_move}
VIEWS = {"budget.enter": check_first(enter, _describe_check), "budget.change": enter, "budget.move": move}
VERBS = {"budgets": show}
