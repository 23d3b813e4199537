"""Slack handlers that end the hold after a restore, start a withdrawn vote again and confirm a stopped decision."""

from __future__ import annotations

from bot.handlers.core.answers import respond_to_form
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.decisions.opening import open_following_form
from bot.rules.facts.findings import Refusal
from bot.services.checks.fields import FieldErrors
from bot.services.decisions.opening import Opened
from bot.services.restore.acceptance import (
    AlreadyRestarted,
    ConfirmRestored,
    RestartVote,
    accept_loss,
    confirm_restored,
    name_bar_field,
    read_questions,
    restart_vote,
)
from bot.services.shared_writes.restored_bodies import AcceptLoss, LossAnswers
from bot.views.bodies.restore import BARS, MAX_BARRED, render_questions


async def accept(desk: HandlerContext, tap: Interaction) -> Answer:
    """Accept the loss of changes since the backup or, if Quorate can't tell what they were, ask first."""
    command = AcceptLoss(act=tap.act, body=tap.value)
    if (asked := await desk.read(read_questions, command)) is None:
        await desk.run(accept_loss, command)
    else:
        await desk.open_modal(tap, render_questions(asked, {}, await desk.words(tap)))
    return None


async def submit(desk: HandlerContext, tap: Interaction) -> Answer:
    """Add any fields that the answers call for. If the form has them all, accept the loss."""
    entered = {name: tuple(value.split(",")) if value else () for name, value in tap.all_entered.items()}
    barred, words = entered.get("barred", ()), await desk.words(tap)
    if len(barred) > MAX_BARRED:
        return {"response_action": "errors", "errors": {"barred": words.say("accept-too-many", most=MAX_BARRED)}}
    needed = {name_bar_field(business, BARS[0]) for business in barred} | (
        {"reason"} if entered.get("hidden") else set()
    )
    asked = await desk.read(read_questions, AcceptLoss(act=tap.act, body=tap.value))
    if asked is not None and not needed <= entered.keys():
        return {"response_action": "update", "view": render_questions(asked, entered, words)}
    bars = tuple(
        (business, person, ruling)
        for business in barred
        for ruling in BARS
        for person in entered.get(name_bar_field(business, ruling), ())
    )
    if asked is not None and (empty := set(barred) - {business for business, _, _ in bars}):
        errors = {name_bar_field(business, BARS[0]): words.say("accept-no-one") for business in empty}
        return {"response_action": "errors", "errors": errors}
    lists = {name: entered.get(name, ()) for name in ("hidden", "withdrawn", "changed")}
    answers = LossAnswers(bars=bars, reason=tap.entered("reason"), **lists)
    result = await desk.run(accept_loss, AcceptLoss(act=tap.act, body=tap.value, answers=answers))
    return await respond_to_form(desk, tap, result, "accept-done")


async def restart(desk: HandlerContext, tap: Interaction) -> Answer:
    """Start a vote again. If it can no longer start as it was, open its form."""
    result = await desk.run(restart_vote, RestartVote(act=tap.act, decision=tap.value))
    words = await desk.words(tap)
    if isinstance(result, FieldErrors):
        await open_following_form(desk, tap)
    elif isinstance(result, AlreadyRestarted):
        await desk.send_ephemeral(tap, words.say("restore-restarted", ref=result.ref))
    elif not isinstance(result, Refusal):
        await desk.send_ephemeral(
            tap, words.say("decision-opened-done" if isinstance(result, Opened) else "petition-vote-done")
        )
    return None


async def confirm(desk: HandlerContext, tap: Interaction) -> Answer:
    await desk.run(confirm_restored, ConfirmRestored(act=tap.act, decision=tap.value))
    return None


ACTIONS = {"record.accept": accept, "restore.restart": restart, "restore.confirm": confirm}
VIEWS = {"record.accept": submit}
