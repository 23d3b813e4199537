"""The casting vote on a tie, and the chair's word that a vote was properly taken."""

from __future__ import annotations

from bot.handlers.core.answers import make_modal_handler, read_refusal_context, respond_to_form
from bot.handlers.core.context import Answer, Handler, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.naming import make_decision_command, make_message_handler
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
from bot.views.votes import statement_forms
from bot.views.votes.refused import knowing
from storage.facts import StepKind

_CHOICES = {f"casting.{choice.value}": choice for choice in (Choice.FOR, Choice.AGAINST)}


async def give(desk: HandlerContext, tap: Interaction) -> Answer:
    command = GiveCastingVote(act=tap.act, decision=tap.value, choice=_CHOICES[tap.name])
    await desk.run(give_casting_vote, command)
    return None


async def decline(desk: HandlerContext, tap: Interaction) -> Answer:
    await desk.run(decline_casting_vote, DeclineCastingVote(act=tap.act, decision=tap.value))
    return None


async def confirm(desk: HandlerContext, tap: Interaction) -> Answer:
    command = ConfirmResult(act=tap.act, decision=tap.value, note=tap.entered("note"))
    return await respond_to_form(desk, tap, await desk.run(confirm_result, command), "confirmation-settled")


def _if_asked(kind: StepKind, handler: Handler) -> Handler:
    """The sub-verb for a step of whoever presides; everybody else learns why it is not theirs, or not needed."""

    async def verb(desk: HandlerContext, tap: Interaction) -> Answer:
        refusal = await desk.read(not_asked, PresiderQuery(act=tap.act, decision=tap.value, kind=kind))
        if refusal is None:
            return await handler(desk, tap)
        place = await read_refusal_context(desk, tap)
        return knowing(await desk.words(tap), place).reason(refusal.finding, place.terms if place else None)

    return make_decision_command(verb, ended=True, waits=Waiting.CASTING_VOTE if kind is StepKind.CASTING else None)


ask_confirmation = make_modal_handler(statement_forms.confirm_result)

ACTIONS = {**dict.fromkeys(_CHOICES, give), "casting.decline": decline, "result.confirm": ask_confirmation}
VIEWS = {"result.confirm": confirm}
VERBS = {
    "casting": _if_asked(StepKind.CASTING, make_message_handler("casting-request")),
    "attest": _if_asked(StepKind.CONFIRMED, ask_confirmation),
}
