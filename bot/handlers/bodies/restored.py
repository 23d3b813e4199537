"""Slack handlers that end the hold after a restore, start a withdrawn vote again and confirm a stopped decision."""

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
    name_kept_field,
    read_questions,
    restart_vote,
)
from bot.services.shared_writes.restored_bodies import AcceptLoss, LossAnswers
from bot.views.bodies.restore import BARS, MAX_BARRED, render_questions


async def accept(context: HandlerContext, interaction: Interaction) -> Answer:
    """Accept the loss of changes since the backup or, if Quorate can't tell what they were, ask first."""
    command = AcceptLoss(act=interaction.act, body=interaction.value)
    if (asked := await context.read(read_questions, command)) is None:
        await context.run(accept_loss, command)
    else:
        await context.open_modal(interaction, render_questions(asked, {}, await context.words(interaction)))
    return None


async def submit(context: HandlerContext, interaction: Interaction) -> Answer:
    """Add any fields that the answers call for. If the form has them all, accept the loss."""
    entered = {name: tuple(value.split(",")) if value else () for name, value in interaction.all_entered.items()}
    barred, words = entered.get("barred", ()), await context.words(interaction)
    if len(barred) > MAX_BARRED:
        return {"response_action": "errors", "errors": {"barred": words.say("accept-too-many", most=MAX_BARRED)}}
    needed = {name_bar_field(business, BARS[0]) for business in barred} | (
        {"reason"} if entered.get("hidden") else set()
    )
    asked = await context.read(read_questions, AcceptLoss(act=interaction.act, body=interaction.value))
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
    people = asked.kept_out.names if asked else ()
    kept = tuple((business, person) for person in people for business in entered.get(name_kept_field(person), ()))
    answers = LossAnswers(bars=bars, kept=kept, reason=interaction.entered("reason"), **lists)
    result = await context.run(accept_loss, AcceptLoss(act=interaction.act, body=interaction.value, answers=answers))
    return await respond_to_form(context, interaction, result, "accept-done")


async def restart(context: HandlerContext, interaction: Interaction) -> Answer:
    """Start a vote again. If it can no longer start as it was, open its form."""
    result = await context.run(restart_vote, RestartVote(act=interaction.act, decision=interaction.value))
    words = await context.words(interaction)
    if isinstance(result, FieldErrors):
        await open_following_form(context, interaction)
    elif isinstance(result, AlreadyRestarted):
        await context.send_ephemeral(interaction, words.say("restore-restarted", ref=result.ref))
    elif not isinstance(result, Refusal):
        await context.send_ephemeral(
            interaction, words.say("decision-opened-done" if isinstance(result, Opened) else "petition-vote-done")
        )
    return None


async def confirm(context: HandlerContext, interaction: Interaction) -> Answer:
    await context.run(confirm_restored, ConfirmRestored(act=interaction.act, decision=interaction.value))
    return None


ACTIONS = {"record.accept": accept, "restore.restart": restart, "restore.confirm": confirm}
VIEWS = {"record.accept": submit}
