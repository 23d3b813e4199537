"""The form that opens on top of "Run meeting" to go to another item, and the messages about its notes."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any
from zoneinfo import ZoneInfo

from bot.rules.terms.offices import map_attached_offices
from bot.services.agenda.appointment_motions import find_elected_office
from bot.services.console.undoing import can_undo_deferral
from bot.services.meetings.running import can_reopen
from bot.text import plainly
from bot.views.components import form
from bot.views.components.blocks import Block, Message, actions, bullets, button, message, rich, section
from bot.views.components.form import Field
from bot.views.components.shortened import split_text
from bot.views.console.parts import MAX_QUOTED, render_quote
from bot.views.console.screen import number_item
from bot.views.meetings.agenda_rows import render_numbered
from bot.views.meetings.confidences import mark
from bot.views.meetings.items import cite_item, item_line
from bot.views.meetings.pages import waiting
from bot.views.meetings.recalled import recalled

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.services.read_models.meeting import MeetingBrief
    from bot.text import Words

UNDEFER = "undefer:"
"""The prefix of a choice that undoes an item's deferral before going to it."""


def render_agenda(brief: MeetingBrief, words: Words, notice: str = "") -> Block:
    """Render the agenda, with a menu of the items that can be taken or reopened. A vote in progress hides the menu."""
    words = words.in_currency(brief.terms.currency)
    words, meeting = words.naming(brief.held), brief.meeting.id
    choices = [
        (item.item.id, number_item(item, brief, words))
        for item in brief.items
        if item.item.state == "accepted" and item.item.id != brief.sitting.item and not brief.open_votes
    ]
    first = choices[0][0] if choices else ""  # An item that was skipped, or else the next.
    choices += [
        (f"{UNDEFER}{item.item.id}", words.say("console-undefer", item=number_item(item, brief, words)))
        for item in brief.items
        if can_undo_deferral(item.item, has_result=any(motion.outcome for motion in item.put))
        if not (brief.open_votes or item.is_withheld)
    ]
    choices += [
        (item.item.id, words.say("console-reopen", item=number_item(item, brief, words)))
        for item in brief.items
        if can_reopen(item.item, (motion.outcome for motion in item.put)) and not brief.open_votes
    ]
    blocks = [section(notice)] if notice else []
    blocks += (
        [form.chosen(Field(name="go_to", label=words.say("column-item")), choices, entered=first)] if choices else []
    )
    blocks.append(actions("agenda", button("agenda.add", words.say("submit-item"), meeting), *mark(brief, words)))
    blocks += render_numbered([(item, item_line(item, brief, words)) for _, item in brief.agenda], brief)
    left_off = [item_line(item, brief, words) for item in brief.left_off]
    blocks += [rich(bullets(left_off))] if left_off else []
    blocks += [*waiting(brief, words), *recalled(brief, words)]
    submit = words.say("console-go-to-item") if choices else ""
    title, close = words.say("title-agenda"), words.say("close-form" if choices else "close-page")
    return form.modal("console.agenda", title, blocks, close=close, submit=submit, about=meeting)


def describe_appointment(brief: MeetingBrief, words: Words, motion: str = "") -> dict[str, Any]:
    """Return what the appointment form starts with after a motion: the meeting's day, the minute and any vacancy.

    The role is the office that the motion seems to fill. Otherwise none is chosen if the vacant ones differ.
    """
    day = brief.meeting.held_at.astimezone(ZoneInfo(brief.terms.time_zone)).date()
    moved_under = (put.item for item in brief.items for put in item.put if put.decision.id == motion)
    ident = next(moved_under, brief.sitting.item)
    cited = plainly(cite_item(ident, brief, words)) if ident in brief.labels else ""
    key = "console-appointed-at" if cited else "console-appointed-at.no-item"
    agreed = words.say(key, day=words.plain_day(day), item=cited)
    vacant = [seat for seat in brief.terms.seats if brief.holders.get(seat.id) is None]
    place = f"seat:{vacant[0].id}" if len({seat.kind or seat.id for seat in vacant}) == 1 else ""
    attached = {seat: f"office:{office}" for office, seat in map_attached_offices(brief.terms).items()}
    for item in brief.items:
        for put in (put for put in item.put if put.decision.id == motion):
            office = find_elected_office(brief.terms, put.decision.text, item.item.title)
            place = attached.get(office, f"seat:{office}") if office else place
    return {"since": day.isoformat(), "agreed": agreed, "place": place, "can_sit": bool(vacant)}


def render_unsaved_notes(notes: str, words: Words) -> Message:
    lead = words.say("console-notes-unsaved")
    return message([lead], [section(lead), *map(render_quote, split_text(notes, MAX_QUOTED))])


def list_unsaved_messages(notes: str, words: Words) -> list[Message]:
    """Return as many messages as it takes to send back the whole of some notes."""
    return [render_unsaved_notes(part, words) for part in split_text(notes, 3 * MAX_QUOTED)]


def render_joined_notes(screen: Mapping[str, Any], words: Words) -> Message:
    """Say that two versions of the notes were kept, and name the item that `screen` shows."""
    lead = words.say("notes-joined")
    titles = [render_quote(block["text"]["text"]) for block in screen["blocks"] if block["type"] == "header"]
    return message([lead], [section(lead), *titles])
