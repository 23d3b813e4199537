"""Slack handlers for running a meeting: its agenda, closing it, and its minutes."""

from __future__ import annotations

from dataclasses import replace

from bot.handlers.core.answers import ask_about_matters, check_first, read_matter_answers
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.meeting_answers import (
    approve_and_store,
    ask_which_meeting,
    make_meeting_handler,
    read_meeting_brief,
    refresh_current_modal,
    refresh_run_modal,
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
from bot.services.participants.meeting_facts import ItemQuery, MeetingQuery
from bot.services.results.earlier_matters import RESCINDS
from bot.views.components import pages
from bot.views.components.blocks import Block
from bot.views.components.form import Check
from bot.views.decisions.spending_flags import MONEY
from bot.views.meetings import closing, confidentiality, forms
from bot.views.minutes import minutes
from storage.facts import ItemState


async def item(desk: HandlerContext, tap: Interaction) -> Answer:
    """Add an item to a meeting's agenda, from the submitted form."""
    meeting, rescinds, preset, *_ = [*tap.value.split(" "), "", ""]
    tap = replace(tap, value=meeting)
    command = AddItem(
        act=tap.act,
        meeting=tap.value,
        title=tap.entered("title"),
        words=tap.entered("words"),
        papers=tap.entered("papers"),
        confidential=tap.entered("confidential"),
        is_reason_preset=bool(preset),
        same_matter=read_matter_answers(tap) | ({RESCINDS: rescinds} if rescinds else {}),
    )
    result = await desk.run(add_item, command)
    return await ask_about_matters(desk, tap, result) or await respond_to_meeting_form(
        desk, tap, result, "item-late-done" if getattr(result, "late", False) else "item-added-done"
    )


async def mark(desk: HandlerContext, tap: Interaction) -> Answer:
    """Mark an agenda item as confidential, or as no longer confidential."""
    command = KeepConfidential(act=tap.act, item=tap.entered("item"), reason=tap.entered("reason"), is_marking=True)
    result = await desk.run(keep_confidential, command)
    key, facts = confidentiality.describe_marking(result, await desk.words(tap))
    return await respond_to_meeting_form(desk, tap, result, key, **facts)


async def _describe_opening_up(desk: HandlerContext, tap: Interaction) -> Check | None:
    """An empty reason ends an item's confidentiality, which is easily done by accident."""
    brief = None if clean_text(tap.entered("reason")) else await read_meeting_brief(desk, tap)
    return confidentiality.describe_check(brief, tap.entered("item"), await desk.words(tap)) if brief else None


async def agree(desk: HandlerContext, tap: Interaction) -> Answer:
    """Record the user's agreement to a meeting's agenda."""
    result = await desk.run(agree_agenda, AgreeAgenda(act=tap.act_on_page, meeting=tap.value))
    key = "agenda-agreed-waits" if getattr(result, "missing", ()) else "agenda-agreed-done"
    await refresh_current_modal(desk, tap, result, key)
    return None


async def leave(desk: HandlerContext, tap: Interaction) -> Answer:
    """Leave an item off the agenda."""
    result = await desk.run(leave_out, LeaveOut(act=tap.act_on_page, item=tap.value))
    await refresh_current_modal(desk, tap, result, "item-left-out-done")
    return None


# --- under an item ------------------------------------------------------------------------------------


async def _find_meeting_id(desk: HandlerContext, tap: Interaction) -> str:
    """Return the ID of the meeting that has the form's agenda item, or "" if there is none."""
    located = await desk.read(meeting_of_item, ItemQuery(act=tap.act, about=tap.value))
    return located[0].meeting.id if located else ""


async def ask_settle(desk: HandlerContext, tap: Interaction) -> Answer:
    """Open the form that finishes or defers an agenda item."""
    located = await desk.read(meeting_of_item, ItemQuery(act=tap.act, about=tap.value))
    words = await desk.words(tap)
    if located is None:
        await desk.open_modal(tap, pages.not_found(words))
    elif not await refuse_if_forbidden(desk, tap, located[0], "item"):
        await desk.open_modal(tap, forms.settle(*located, words, "deferred" if tap.name == "console.defer" else "done"))
    return None


async def settle(desk: HandlerContext, tap: Interaction) -> Answer:
    """Record an agenda item's outcome, such as done or deferred, with a note."""
    outcome = ItemState(tap.entered("outcome") or ItemState.DONE)
    command = SettleItem(
        act=tap.act,
        item=tap.value,
        outcome=outcome,
        note=tap.entered("note"),
        shown=tap.prefilled.get("note", ""),
        lacks_authority=tap.all_entered.get(LACKS_AUTHORITY),
    )
    result = await desk.run(settle_item, command)
    return await respond_to_meeting_form(desk, tap, result, "settled-done", await _find_meeting_id(desk, tap))


async def end_vote(desk: HandlerContext, tap: Interaction) -> Answer:
    """Close a vote at a meeting, or first open a form if the Chair must check something, such as missing votes."""
    unheard = await desk.read(still_to_ask, ItemQuery(act=tap.act, about=tap.value))
    meeting_id = await desk.read(meeting_of_decision, ItemQuery(act=tap.act, about=tap.value))
    if unheard is not None:
        meeting, words = await read_meeting_brief(desk, tap, meeting_id or ""), await desk.words(tap)
        await desk.open_modal(
            tap, forms.unheard(unheard, tap.value, words if meeting is None else words.naming(meeting.held))
        )
        return None
    result = await desk.run(close_vote, CloseVote(act=tap.act_on_page, decision=tap.value))
    await refresh_run_modal(desk, tap, result, "vote-closed-done", meeting_id or "")
    return None


async def end_asked(desk: HandlerContext, tap: Interaction) -> Answer:
    """Close a vote at a meeting, once the user confirms that the remaining members were asked."""
    result = await desk.run(
        close_vote, CloseVote(act=tap.act, decision=tap.value, asked=True, money=tap.entered(MONEY))
    )
    meeting_id = await desk.read(meeting_of_decision, ItemQuery(act=tap.act, about=tap.value))
    return await respond_to_meeting_form(desk, tap, result, "vote-closed-done", meeting_id or "")


# --- the close and the minutes ------------------------------------------------------------------------


async def _render_closing(desk: HandlerContext, tap: Interaction) -> Block:
    console = await desk.read(read_early_closing, MeetingQuery(act=tap.act, meeting=tap.value, channel=tap.channel))
    words = await desk.words(tap)
    if console is None:
        return pages.not_found(words)
    unput, parts = console.unput_motions, console.untouched_parts
    return closing.closing(console.meeting, words, unput, console.moving, parts, others=console.unfinished)


async def ask_to_close(desk: HandlerContext, tap: Interaction) -> Answer:
    await desk.open_modal(tap, await _render_closing(desk, tap))
    return None


async def close(desk: HandlerContext, tap: Interaction) -> Answer:
    """Close a meeting, from the form that an item's screen opens."""
    return await submit_closing(desk, tap, _render_closing, is_item_by_item=True)


async def read_minutes(desk: HandlerContext, tap: Interaction) -> Answer:
    """Show the minutes of the last meeting (`/quorate minutes`)."""
    briefs = await desk.read(minutes_meant, MeetingsQuery(act=tap.act, channel=tap.channel))
    if len(briefs) != 1:
        return await ask_which_meeting(desk, tap, briefs, "minutes.show", "minutes-nothing")
    await desk.open_modal(tap, minutes.minutes(briefs[0], await desk.words(tap)))
    return None


async def send(desk: HandlerContext, tap: Interaction) -> Answer:
    """Send a meeting's draft minutes, and store the version that was sent."""
    result = await desk.run(send_and_store, SendMinutes(act=tap.act_on_page, meeting=tap.value))
    await refresh_current_modal(desk, tap, result, "minutes-sent-done")
    return None


async def approve(desk: HandlerContext, tap: Interaction) -> Answer:
    """Approve a meeting's minutes, and store the approved version."""
    result = await desk.run(approve_and_store, ApproveMinutes(act=tap.act_on_page, meeting=tap.value))
    done = "write-up-unconfirmed-done" if getattr(result, "is_unconfirmed", False) else "minutes-approved-done"
    done = "deputy-held" if getattr(result, "awaits_deputy", False) else done
    done = "nomination-held" if getattr(result, "awaits_nomination", False) else done
    await refresh_current_modal(desk, tap, result, done)
    return None


ACTIONS = {
    "agenda.add": make_meeting_handler(forms.add_item, "agenda-item"),
    "agenda.agree": agree,
    "agenda.confidential": make_meeting_handler(confidentiality.marking),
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
