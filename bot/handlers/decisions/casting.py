"""Slack handlers for the casting vote on a tie, and for confirming a result."""

from __future__ import annotations

from bot.handlers.core.answers import make_modal_handler, read_refusal_context, render_decision_modal, respond_to_form
from bot.handlers.core.console_answers import render_current
from bot.handlers.core.context import RUN_MEETING, Answer, Handler, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.naming import make_decision_command, make_message_handler
from bot.handlers.core.stored_minutes import confirm_and_store
from bot.rules.facts.findings import Waiting
from bot.rules.facts.record import Choice
from bot.services.decisions.casting_vote import (
    ConfirmResult,
    DeclineCastingVote,
    GiveCastingVote,
    PresiderQuery,
    confirm_result,
    decline_casting_vote,
    give_casting_vote,
    not_asked,
)
from bot.services.decisions.entry_answers import AnswerEntries
from bot.views.votes import statement_forms
from bot.views.votes.explanation import explanation
from bot.views.votes.refused import knowing
from storage.facts import StepKind

_CHOICES = {f"casting.{choice.value}": choice for choice in (Choice.FOR, Choice.AGAINST)}


async def give(desk: HandlerContext, tap: Interaction) -> Answer:
    """Record the casting vote, for or against."""
    command = GiveCastingVote(act=tap.act, decision=tap.value, choice=_CHOICES[tap.name])
    await desk.run(give_casting_vote, command)
    return None


async def decline(desk: HandlerContext, tap: Interaction) -> Answer:
    await desk.run(decline_casting_vote, DeclineCastingVote(act=tap.act, decision=tap.value))
    return None


async def confirm(desk: HandlerContext, tap: Interaction) -> Answer:
    """Record the Chair's confirmation that a vote was properly taken."""
    command = ConfirmResult(act=tap.act, decision=tap.value, note=tap.entered("note"))
    return await respond_to_form(desk, tap, await desk.run(confirm_result, command), "confirmation-settled")


async def answer_entry(desk: HandlerContext, tap: Interaction) -> Answer:
    """Confirm the results that a request showed, or refuse or withdraw one."""
    command = AnswerEntries(act=tap.act, decisions=tuple(tap.value.split()), is_correct=tap.name == "entry.confirm")
    result = await desk.run(confirm_and_store, command)
    if tap.view.get("callback_id") == RUN_MEETING:
        await desk.update_modal(tap, await render_current(desk, tap, result))
    elif tap.view.get("callback_id") == "page.explanation":  # Only messages follow a decision by themselves.
        shown = await render_decision_modal(desk, tap, str(tap.view["private_metadata"]), explanation)
        await desk.update_modal(tap, shown)
    return None


def _make_chair_command(kind: StepKind, handler: Handler) -> Handler:
    """Return a subcommand that runs `handler` if the user has been asked to take this step in the chair.

    Anyone else is told why they cannot take it, or that it is not needed.
    """

    async def verb(desk: HandlerContext, tap: Interaction) -> Answer:
        refusal = await desk.read(not_asked, PresiderQuery(act=tap.act, decision=tap.value, kind=kind))
        if refusal is None:
            return await handler(desk, tap)
        subject = await read_refusal_context(desk, tap)
        return knowing(await desk.words(tap), subject).reason(refusal.finding, subject.terms if subject else None)

    return make_decision_command(verb, ended=True, waits=Waiting.CASTING_VOTE if kind is StepKind.CASTING else None)


ask_confirmation = make_modal_handler(statement_forms.confirm_result)

ACTIONS = {
    "casting.for": give,
    "casting.against": give,
    "casting.decline": decline,
    "result.confirm": ask_confirmation,
    "entry.confirm": answer_entry,
    "entry.refuse": answer_entry,
}
VIEWS = {"result.confirm": confirm}
VERBS = {
    "casting": _make_chair_command(StepKind.CASTING, make_message_handler("casting-request")),
    "attest": _make_chair_command(StepKind.CONFIRMED, ask_confirmation),
}
