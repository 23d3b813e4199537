"""Shows members their own vote: after they cast it, and when they ask to see or change it."""

from __future__ import annotations

import asyncio

from bot.handlers.core.answers import open_decision_modal, read_refusal_context, render_refusal_page
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.rules.facts.findings import Refusal
from bot.services.read_models.decision import DecisionBrief
from bot.services.read_models.register import BriefQuery, brief
from bot.views.components import pages
from bot.views.components.blocks import note
from bot.views.decisions.translation import read_in
from bot.views.decisions.wording import running
from bot.views.notifications import as_rich_text
from bot.views.votes import explanation
from bot.views.votes.receipts import render_own_vote
from bot.views.votes.refused import decision_of, knowing, name_act
from bot.views.votes.vote_details import CALLBACK_ID, render_details

RECEIPT_DELAY_SECONDS = 0.1
"""The receipt in the channel waits this long, so that the vote is acknowledged first."""
MAX_COMMANDS_DURING_DELAY = 10
"""More commands than this during the delay mean a burst of votes, which receipts in the channel must not slow."""


def show_outcome(desk: HandlerContext, tap: Interaction, result: object) -> None:
    """Show a vote where it was cast, in the background. The outbox sends the lasting receipt, or the refusal."""
    refresh_details(desk, tap, result)
    is_in_channel = tap.message and (tap.is_ephemeral or not tap.channel.startswith("D"))
    if (
        isinstance(result, Refusal)
        and result.finding.code == "no-such-decision"
        and tap.view.get("callback_id") != CALLBACK_ID
    ):
        desk.run_in_background(_report_unknown_decision(desk, tap))
    elif is_in_channel and isinstance(result, Refusal):
        desk.run_in_background(_show_refusal(desk, tap, result))
    elif is_in_channel:
        desk.vote_rate.record(asyncio.get_running_loop().time())
        if tap.is_ephemeral or not desk.vote_rate.is_high:
            desk.run_in_background(_show_receipt(desk, tap))


async def _report_unknown_decision(desk: HandlerContext, tap: Interaction) -> None:
    """Tell the voter directly, because there is no committee in whose name the outbox could send this refusal."""
    await desk.confirm(tap, note([(await desk.words(tap)).say("vote-not-found")]))


async def _show_refusal(desk: HandlerContext, tap: Interaction, refusal: Refusal) -> None:
    words, subject = await desk.words(tap), await read_refusal_context(desk, tap)
    act = name_act(
        "ballot" if tap.name.startswith(("vote.", "proxyvote.")) else "consensus", refusal.finding, decision_of(subject)
    )
    reason = knowing(words, subject).reason(refusal.finding, subject.terms if subject else None, act=act)
    await desk.send_ephemeral(tap, reason)


def refresh_details(desk: HandlerContext, tap: Interaction, result: object) -> None:
    """If the button was in Vote details, show the new state or the refusal there, in the background."""
    if tap.view.get("callback_id") == CALLBACK_ID:
        desk.run_in_background(_show_in_details(desk, tap, result))


async def _show_in_details(desk: HandlerContext, tap: Interaction, result: object) -> None:
    if isinstance(result, Refusal):
        await desk.update_modal(tap, await render_refusal_page(desk, tap, result.finding))
    else:
        await update_details(desk, tap)


async def _show_receipt(desk: HandlerContext, tap: Interaction) -> None:
    commands_before = desk.store.acts
    await asyncio.sleep(RECEIPT_DELAY_SECONDS)
    if tap.is_ephemeral or desk.store.acts - commands_before <= MAX_COMMANDS_DURING_DELAY:
        await _show_own_vote(desk, tap, replace=tap.is_ephemeral)


async def on_check_vote(desk: HandlerContext, tap: Interaction) -> Answer:
    """Show the reader's vote privately. Home has no conversation to show it in, so there it opens Details."""
    if tap.channel:
        await _show_own_vote(desk, tap, replace=False)
    else:
        await open_decision_modal(desk, tap, explanation.needed)
    return None


async def on_change_vote(desk: HandlerContext, tap: Interaction) -> Answer:
    """Put the vote buttons in place of Change vote. Nothing is recorded until one of them is pressed."""
    if tap.view:
        await update_details(desk, tap, changing=True)
    else:
        await _show_own_vote(desk, tap, replace=True, changing=True)
    return None


async def update_details(desk: HandlerContext, tap: Interaction, *, changing: bool = False, outcome: str = "") -> None:
    """Render the open Vote details modal again from the current facts."""
    decision, words = await _read_decision(desk, tap, outlook=True), await desk.words(tap)
    if decision is None:
        view = pages.not_found(words)
    elif running(decision):
        view = render_details(read_in(decision, words), words, changing=changing, outcome=outcome)
    else:
        view = explanation.needed(read_in(decision, words), words)
    await desk.update_modal(tap, view)


async def _read_decision(desk: HandlerContext, tap: Interaction, *, outlook: bool) -> DecisionBrief | None:
    reader = tap.act.person
    query = BriefQuery(act=tap.act, decision=tap.value, channel=tap.channel, reader=reader, outlook=outlook, names=True)
    return await desk.read(brief, query)


async def _show_own_vote(desk: HandlerContext, tap: Interaction, *, replace: bool, changing: bool = False) -> None:
    about, words = await _read_decision(desk, tap, outlook=False), await desk.words(tap)
    if about is None:
        message = note([words.say("page-not-found")])
    else:
        message = render_own_vote(read_in(about, words), words, changing=changing, is_temporary=True)
        if about.decision.confidential is not None and not tap.is_ephemeral:
            replace = False  # A direct message lasts, so it must not be given the decision's words.
    await desk.send_ephemeral(tap, message.text, as_rich_text(message).blocks, replace=replace)
