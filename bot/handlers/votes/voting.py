"""Handlers for For, Against and Abstain, for a member's own vote, and for reminders. A typed "agree" is no vote."""

import asyncio
from dataclasses import replace

from bot.handlers.bodies.channels import message_deleted
from bot.handlers.core.answers import open_decision_modal, read_refusal_context, render_refusal_page, respond_to_form
from bot.handlers.core.commands import make_message_command
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.people import SLACKBOT
from bot.handlers.decisions.looking_up import answer_direct_message, split_mention
from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Choice
from bot.services.briefs.decision import DecisionBrief
from bot.services.briefs.register import BriefQuery, brief
from bot.services.checks.fields import FieldErrors
from bot.services.decisions.reminders import RemindNow, remind_now
from bot.services.votes.ballots import CastBallot, cast_ballot
from bot.services.votes.typed_votes import TypedWords, find_signature, is_like_a_vote, nudge
from bot.text import person
from bot.views.components import pages
from bot.views.components.blocks import note
from bot.views.decisions.wording import read_in, running
from bot.views.notifications import as_rich_text
from bot.views.votes import explanation, forms
from bot.views.votes.answers import decision_of, knowing, name_act
from bot.views.votes.details import CALLBACK_ID, render_details
from bot.views.votes.receipts import render_own_vote

RECEIPT_DELAY_SECONDS = 0.1
"""The receipt in the channel waits this long, so that the vote is acknowledged first."""
MAX_COMMANDS_DURING_DELAY = 10
"""More commands than this during the delay mean a burst of votes, which receipts in the channel must not slow."""

_CHOICES = {f"vote.{choice.value}": choice for choice in Choice}

_WRITTEN_BY_PEOPLE = frozenset({"", "file_share", "me_message", "thread_broadcast"})
"""Subtypes of a new message that a person wrote. The others are edits, notices from Slack and posts by apps."""


def show_outcome(context: HandlerContext, interaction: Interaction, result: object) -> None:
    """Show a vote where it was cast, in the background. The outbox sends the lasting receipt, or the refusal."""
    refresh_details(context, interaction, result)
    is_in_channel = interaction.message and (interaction.is_ephemeral or not interaction.channel.startswith("D"))
    if (
        isinstance(result, Refusal)
        and result.finding.code == "no-such-decision"
        and interaction.view.get("callback_id") != CALLBACK_ID
    ):
        context.run_in_background(_report_unknown_decision(context, interaction))
    elif is_in_channel and isinstance(result, Refusal):
        context.run_in_background(_show_refusal(context, interaction, result))
    elif is_in_channel:
        context.vote_rate.record(asyncio.get_running_loop().time())
        if interaction.is_ephemeral or not context.vote_rate.is_high:
            context.run_in_background(_show_receipt(context, interaction))


async def _report_unknown_decision(context: HandlerContext, interaction: Interaction) -> None:
    """Tell the voter directly, because there is no committee in whose name the outbox could send this refusal."""
    await context.confirm(interaction, note([(await context.words(interaction)).say("vote-not-found")]))


async def _show_refusal(context: HandlerContext, interaction: Interaction, refusal: Refusal) -> None:
    words, subject = await context.words(interaction), await read_refusal_context(context, interaction)
    act = name_act(
        "ballot" if interaction.name.startswith(("vote.", "proxyvote.")) else "consensus",
        refusal.finding,
        decision_of(subject),
    )
    reason = knowing(words, subject).reason(refusal.finding, subject.terms if subject else None, act=act)
    await context.send_ephemeral(interaction, reason)


def refresh_details(context: HandlerContext, interaction: Interaction, result: object) -> None:
    """If the button was in Vote details, show the new state or the refusal there, in the background."""
    if interaction.view.get("callback_id") == CALLBACK_ID:
        about = replace(interaction, value=interaction.view["private_metadata"])  # A proxy's button names the proxy.
        context.run_in_background(_show_in_details(context, about, result))


async def _show_in_details(context: HandlerContext, interaction: Interaction, result: object) -> None:
    if isinstance(result, Refusal):
        await context.update_modal(interaction, await render_refusal_page(context, interaction, result.finding))
    else:
        await update_details(context, interaction)


async def _show_receipt(context: HandlerContext, interaction: Interaction) -> None:
    commands_before = context.store.acts
    await asyncio.sleep(RECEIPT_DELAY_SECONDS)
    if interaction.is_ephemeral or context.store.acts - commands_before <= MAX_COMMANDS_DURING_DELAY:
        await _show_own_vote(context, interaction, replace=interaction.is_ephemeral)


async def on_check_vote(context: HandlerContext, interaction: Interaction) -> Answer:
    """Show the reader's vote privately. Home has no conversation to show it in, so there it opens Details."""
    if interaction.channel:
        await _show_own_vote(context, interaction, replace=False)
    else:
        await open_decision_modal(context, interaction, explanation.needed)
    return None


async def on_change_vote(context: HandlerContext, interaction: Interaction) -> Answer:
    """Put the vote buttons in place of Change vote. Nothing is recorded until one of them is pressed."""
    if interaction.view:
        await update_details(context, interaction, changing=True)
    else:
        await _show_own_vote(context, interaction, replace=True, changing=True)
    return None


async def update_details(
    context: HandlerContext, interaction: Interaction, *, changing: bool = False, outcome: str = ""
) -> None:
    """Render the open Vote details modal again from the current facts."""
    decision, words = await _read_decision(context, interaction, outlook=True), await context.words(interaction)
    if decision is None:
        view = pages.not_found(words)
    elif running(decision):
        view = render_details(read_in(decision, words), words, changing=changing, outcome=outcome)
    else:
        view = explanation.needed(read_in(decision, words), words)
    await context.update_modal(interaction, view)


async def _read_decision(context: HandlerContext, interaction: Interaction, *, outlook: bool) -> DecisionBrief | None:
    reader = interaction.act.person
    query = BriefQuery(
        act=interaction.act,
        decision=interaction.value,
        channel=interaction.channel,
        reader=reader,
        outlook=outlook,
        names=True,
    )
    return await context.read(brief, query)


async def _show_own_vote(
    context: HandlerContext, interaction: Interaction, *, replace: bool, changing: bool = False
) -> None:
    about, words = await _read_decision(context, interaction, outlook=False), await context.words(interaction)
    if about is None:
        message = note([words.say("page-not-found")])
    else:
        message = render_own_vote(read_in(about, words), words, changing=changing, is_temporary=True)
        if about.decision.confidential is not None and not interaction.is_ephemeral:
            replace = False  # A direct message lasts, so it must not be given the decision's words.
    await context.send_ephemeral(interaction, message.text, as_rich_text(message).blocks, replace=replace)


async def on_vote_button(context: HandlerContext, interaction: Interaction) -> Answer:
    """Cast a ballot. The service queues the receipt, or a refusal with its clause, as a direct message.

    If the terms require a reason for a vote against, open a form that asks for it first.
    """
    command = CastBallot(act=interaction.act, decision=interaction.value, choice=_CHOICES[interaction.name])
    result = await context.run(cast_ballot, command)
    if isinstance(result, FieldErrors):
        await open_decision_modal(context, interaction, forms.against)
    else:
        show_outcome(context, interaction, result)
    return None


async def on_against_form(context: HandlerContext, interaction: Interaction) -> Answer:
    """Cast a vote against, with the reason entered in the form."""
    command = CastBallot(
        act=interaction.act, decision=interaction.value, choice=Choice.AGAINST, reason=interaction.entered("reason")
    )
    return await respond_to_form(context, interaction, await context.run(cast_ballot, command), "against-done")


async def on_vote_command(context: HandlerContext, interaction: Interaction) -> Answer:
    """Show the vote card privately to the person who typed `/quorate vote`.

    Typed text never counts as a vote, so "vote for" and the like get the buttons and a note that says so.
    """
    return await make_message_command("nudge" if is_like_a_vote(interaction.text) else "card")(context, interaction)


async def said(context: HandlerContext, interaction: Interaction) -> Answer:
    """Handle a message event: a deletion, a direct message to Quorate, a mention of it, or a typed vote.

    Someone whose message is only a word of assent or dissent, signed or not, is offered the vote buttons.
    """
    event = interaction.event
    if event.get("subtype") == "message_deleted":
        await message_deleted(context, interaction)
        return None
    subtype = str(event.get("subtype") or "")
    # A file that Quorate shares can come back with no `bot_id`.
    if (
        interaction.act.person in {"", SLACKBOT, interaction.bot}
        or event.get("bot_id")
        or subtype not in _WRITTEN_BY_PEOPLE
    ):
        return None
    text, thread = str(event.get("text", "")), str(event.get("thread_ts", ""))
    # A mention arrives as an ordinary message, so the app_mentions:read scope is not needed.
    if event.get("channel_type") == "im" or split_mention(text, interaction.bot)[0]:
        await answer_direct_message(context, interaction)
    elif (signature := find_signature(text)) is not None:
        await context.run(
            nudge, TypedWords(act=interaction.act, channel=interaction.channel, thread=thread, signature=signature)
        )
    return None


async def remind(context: HandlerContext, interaction: Interaction) -> Answer:
    """Remind everyone who has not voted, and say who they were."""
    result = await context.run(remind_now, RemindNow(act=interaction.act_on_page, decision=interaction.value))
    if isinstance(result, Refusal):
        if interaction.view:  # Otherwise the refusal comes as a message.
            await context.update_modal(interaction, await render_refusal_page(context, interaction, result.finding))
        return None
    words = await context.words(interaction)
    people = words.listing(person(reminded) for reminded in result.people)
    outcome = words.say("reminded-now", people=people)
    if interaction.view:
        await update_details(context, interaction, outcome=outcome)
    else:
        confirmation = note([outcome])
        await context.send_ephemeral(interaction, confirmation.text, confirmation.blocks)
    return None


ACTIONS = {
    "vote.for": on_vote_button,
    "vote.against": on_vote_button,
    "vote.abstain": on_vote_button,
    "vote.check": on_check_vote,
    "vote.change": on_change_vote,
    "vote.remind": remind,
}
VIEWS = {"vote.against": on_against_form}
VERBS = {"vote": on_vote_command}
EVENTS = {"message": said}
