"""Slack handlers for running a meeting: its agenda, closing it, and its minutes."""

from dataclasses import replace

from bot.handlers.core.answers import ask_about_matters, check_first, read_matter_answers
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.kept_out import (
    list_newly_ticked,
    make_kept_out_handler,
    offer_kept_out,
    read_kept_from,
    read_kept_out_change,
)
from bot.handlers.core.meeting_answers import (
    approve_and_store,
    ask_which_meeting,
    make_meeting_handler,
    read_meeting_brief,
    refresh_current_modal,
    refresh_run_modal,
    refuse_early_closing,
    refuse_if_forbidden,
    respond_to_meeting_form,
    send_and_store,
    submit_closing,
)
from bot.services.agenda.adding_items import AddItem, AgreeAgenda, LeaveOut, add_item, agree_agenda, leave_out
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.briefs.meeting import meeting_of_decision, meeting_of_item
from bot.services.briefs.meeting_lists import MeetingsQuery, minutes_meant
from bot.services.checks.fields import clean_text
from bot.services.console.screen import read_early_closing
from bot.services.meetings.closing_votes import CloseVote, close_vote, still_to_ask
from bot.services.meetings.running import LACKS_AUTHORITY, SettleItem, settle_item
from bot.services.minutes.minutes import ApproveMinutes, SendMinutes
from bot.services.participants.kept_out import (
    KEPT_FROM,
)
from bot.services.participants.meeting_facts import ItemQuery, MeetingQuery
from bot.services.results.earlier_matters import RESCINDS
from bot.views.components import pages
from bot.views.components.blocks import Block
from bot.views.components.form import Check
from bot.views.decisions.spending_flags import MONEY
from bot.views.meetings import closing, confidentiality, forms
from bot.views.minutes import minutes
from storage.facts import ItemState


async def item(context: HandlerContext, interaction: Interaction) -> Answer:
    """Add an item to a meeting's agenda, from the submitted form."""
    meeting, rescinds, preset, *_ = [*interaction.value.split(" "), "", ""]
    interaction = replace(interaction, value=meeting)
    command = AddItem(
        act=interaction.act,
        meeting=interaction.value,
        title=interaction.entered("title"),
        words=interaction.entered("words"),
        papers=interaction.entered("papers"),
        confidential=interaction.entered("confidential"),
        kept_from=read_kept_from(interaction),
        is_reason_preset=bool(preset),
        same_matter=read_matter_answers(interaction) | ({RESCINDS: rescinds} if rescinds else {}),
    )
    result = await context.run(add_item, command)
    return await ask_about_matters(context, interaction, result) or await respond_to_meeting_form(
        context, interaction, result, "item-late-done" if getattr(result, "late", False) else "item-added-done"
    )


async def ask_to_mark(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open the form that marks an item, or show it again for the item that has just been chosen in it."""
    brief, words = await read_meeting_brief(context, interaction), await context.words(interaction)
    is_open = interaction.name == "agenda.confidential-item"
    view = pages.not_found(words)
    if brief is not None:
        chosen = confidentiality.find_selected(brief, interaction.entered("item") if is_open else "")
        kept_out = await offer_kept_out(context, interaction, chosen.id if chosen else brief.meeting.id)
        view = confidentiality.marking(
            brief, words, chosen, kept_out, _read_new_answers(interaction) if is_open else {}
        )
    await (context.update_modal if is_open else context.open_modal)(interaction, view)
    return None


def _read_new_answers(interaction: Interaction) -> dict[str, str]:
    """Return a reason that was typed before its item was chosen, and anyone who was ticked then."""
    reason = interaction.entered("reason")
    answers = {"reason": reason} if reason != interaction.prefilled.get("reason") else {}
    return answers | {KEPT_FROM: ",".join(list_newly_ticked(interaction))}


async def mark(context: HandlerContext, interaction: Interaction) -> Answer:
    """Mark an agenda item as confidential, or as no longer confidential."""
    command = KeepConfidential(
        act=interaction.act,
        item=interaction.entered("item"),
        reason=interaction.entered("reason"),
        is_marking=True,
        kept_out=read_kept_out_change(interaction),
    )
    result = await context.run(keep_confidential, command)
    key, facts = confidentiality.describe_marking(result, await context.words(interaction))
    return await respond_to_meeting_form(context, interaction, result, key, **facts)


async def _describe_opening_up(context: HandlerContext, interaction: Interaction) -> Check | None:
    """An empty reason ends an item's confidentiality, which is easily done by accident."""
    brief = None if clean_text(interaction.entered("reason")) else await read_meeting_brief(context, interaction)
    return (
        confidentiality.describe_check(brief, interaction.entered("item"), await context.words(interaction))
        if brief
        else None
    )


async def agree(context: HandlerContext, interaction: Interaction) -> Answer:
    """Record the user's agreement to a meeting's agenda."""
    result = await context.run(agree_agenda, AgreeAgenda(act=interaction.act_on_page, meeting=interaction.value))
    key = "agenda-agreed-waits" if getattr(result, "missing", ()) else "agenda-agreed-done"
    await refresh_current_modal(context, interaction, result, key)
    return None


async def leave(context: HandlerContext, interaction: Interaction) -> Answer:
    """Leave an item off the agenda."""
    result = await context.run(leave_out, LeaveOut(act=interaction.act_on_page, item=interaction.value))
    await refresh_current_modal(context, interaction, result, "item-left-out-done")
    return None


# --- under an item ------------------------------------------------------------------------------------


async def _find_meeting_id(context: HandlerContext, interaction: Interaction) -> str:
    """Return the ID of the meeting that has the form's agenda item, or "" if there is none."""
    located = await context.read(meeting_of_item, ItemQuery(act=interaction.act, about=interaction.value))
    return located[0].meeting.id if located else ""


async def ask_settle(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open the form that finishes or defers an agenda item."""
    located = await context.read(meeting_of_item, ItemQuery(act=interaction.act, about=interaction.value))
    words = await context.words(interaction)
    if located is None:
        await context.open_modal(interaction, pages.not_found(words))
    elif not await refuse_if_forbidden(context, interaction, located[0], "item"):
        await context.open_modal(
            interaction, forms.settle(*located, words, "deferred" if interaction.name == "console.defer" else "done")
        )
    return None


async def settle(context: HandlerContext, interaction: Interaction) -> Answer:
    """Record an agenda item's outcome, such as done or deferred, with a note."""
    outcome = ItemState(interaction.entered("outcome") or ItemState.DONE)
    command = SettleItem(
        act=interaction.act,
        item=interaction.value,
        outcome=outcome,
        note=interaction.entered("note"),
        shown=interaction.prefilled.get("note", ""),
        lacks_authority=interaction.all_entered.get(LACKS_AUTHORITY),
    )
    result = await context.run(settle_item, command)
    return await respond_to_meeting_form(
        context, interaction, result, "settled-done", await _find_meeting_id(context, interaction)
    )


async def end_vote(context: HandlerContext, interaction: Interaction) -> Answer:
    """Close a vote at a meeting, or first open a form if the Chair must check something, such as missing votes."""
    unheard = await context.read(still_to_ask, ItemQuery(act=interaction.act, about=interaction.value))
    meeting_id = await context.read(meeting_of_decision, ItemQuery(act=interaction.act, about=interaction.value))
    if unheard is not None:
        meeting, words = (
            await read_meeting_brief(context, interaction, meeting_id or ""),
            await context.words(interaction),
        )
        await context.open_modal(
            interaction,
            forms.unheard(unheard, interaction.value, words if meeting is None else words.naming(meeting.held)),
        )
        return None
    result = await context.run(close_vote, CloseVote(act=interaction.act_on_page, decision=interaction.value))
    await refresh_run_modal(context, interaction, result, "vote-closed-done", meeting_id or "")
    return None


async def end_asked(context: HandlerContext, interaction: Interaction) -> Answer:
    """Close a vote at a meeting, once the user confirms that the remaining members were asked."""
    result = await context.run(
        close_vote,
        CloseVote(act=interaction.act, decision=interaction.value, asked=True, money=interaction.entered(MONEY)),
    )
    meeting_id = await context.read(meeting_of_decision, ItemQuery(act=interaction.act, about=interaction.value))
    return await respond_to_meeting_form(context, interaction, result, "vote-closed-done", meeting_id or "")


# --- the close and the minutes ------------------------------------------------------------------------


async def _render_closing(context: HandlerContext, interaction: Interaction) -> Block:
    console = await context.read(
        read_early_closing, MeetingQuery(act=interaction.act, meeting=interaction.value, channel=interaction.channel)
    )
    words = await context.words(interaction)
    if console is None:
        return pages.not_found(words)
    unput, parts = console.unput_motions, console.untouched_parts
    return closing.closing(console.meeting, words, unput, console.moving, parts, others=console.unfinished)


async def ask_to_close(context: HandlerContext, interaction: Interaction) -> Answer:
    refusal = await refuse_early_closing(context, interaction)
    await context.open_modal(interaction, refusal or await _render_closing(context, interaction))
    return None


async def close(context: HandlerContext, interaction: Interaction) -> Answer:
    """Close a meeting, from the form that an item's screen opens."""
    return await submit_closing(context, interaction, _render_closing, is_item_by_item=True)


async def read_minutes(context: HandlerContext, interaction: Interaction) -> Answer:
    """Show the minutes of the last meeting (`/quorate minutes`)."""
    briefs = await context.read(minutes_meant, MeetingsQuery(act=interaction.act, channel=interaction.channel))
    if len(briefs) != 1:
        return await ask_which_meeting(context, interaction, briefs, "minutes.show", "minutes-nothing")
    await context.open_modal(interaction, minutes.minutes(briefs[0], await context.words(interaction)))
    return None


async def send(context: HandlerContext, interaction: Interaction) -> Answer:
    """Send a meeting's draft minutes, and store the version that was sent."""
    result = await context.run(send_and_store, SendMinutes(act=interaction.act_on_page, meeting=interaction.value))
    await refresh_current_modal(context, interaction, result, "minutes-sent-done")
    return None


async def approve(context: HandlerContext, interaction: Interaction) -> Answer:
    """Approve a meeting's minutes, and store the approved version."""
    result = await context.run(
        approve_and_store, ApproveMinutes(act=interaction.act_on_page, meeting=interaction.value)
    )
    done = "write-up-unconfirmed-done" if getattr(result, "is_unconfirmed", False) else "minutes-approved-done"
    done = "deputy-held" if getattr(result, "awaits_deputy", False) else done
    done = "nomination-held" if getattr(result, "awaits_nomination", False) else done
    await refresh_current_modal(context, interaction, result, done)
    return None


ACTIONS = {
    "agenda.add": make_kept_out_handler(forms.add_item, "agenda-item"),
    "agenda.agree": agree,
    "agenda.confidential": ask_to_mark,
    "agenda.confidential-item": ask_to_mark,
    "agenda.leave-out": leave,
    "meeting.settle": ask_settle,
    "console.defer": ask_settle,
    "meeting.close-vote": end_vote,
    "meeting.close": ask_to_close,
    "minutes.show": make_meeting_handler(minutes.minutes),
    "minutes.send": send,
    "minutes.approve": approve,
}
VIEWS = {
    "agenda.add": item,
    "agenda.confidential": check_first(mark, _describe_opening_up),
    "meeting.settle": settle,
    "meeting.close-vote": end_asked,
    "meeting.close": close,
}
VERBS = {
    "minutes": read_minutes,
}
