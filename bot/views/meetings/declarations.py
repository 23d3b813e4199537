"""Render the messages that ask each member whether they have an interest to declare for a meeting."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

from bot.text import Words, own, person, strong
from bot.views.components.blocks import Block, Message, actions, button, message, note, paragraph, quote, rich, section
from bot.views.components.message_data import renders
from bot.views.meetings.items import listed_title
from bot.views.meetings.meeting import nothing_to_declare

if TYPE_CHECKING:
    from bot.services.read_models.meeting import MeetingBrief

Data = Mapping[str, object]
TAKEN, MAX_ITEMS = ("proposed", "accepted"), 20
NAME = 100


@renders("declare-asked")
def declare_asked(brief: MeetingBrief, _data: Data, words: Words) -> Message:
    """Ask a member whether they have an interest in anything on a meeting's agenda."""
    question = words.say("tomorrow-conflict")
    moment = words.deadline(brief.meeting.held_at, brief.meeting.zone)
    meeting = words.say("meeting-heading", body=own(brief.body.name, NAME), date=moment)
    if brief.sitting.state not in ("called", "sitting"):
        return note([meeting, words.say(f"meeting-state-{brief.sitting.state}")])
    show = button("agenda.show", words.say("button-agenda"), brief.meeting.id)
    if asker := _data.get("asked_by"):
        request = words.say("console-declare-request", who=person(str(asker)))
        row = actions("declare", declare_on_item(brief, words))
        return message([request, meeting], [section(strong(request), meeting), row])
    if not brief.around.mine:
        answered = words.say("declare-answered")
        row = actions("declare", declare_on_item(brief, words), show)
        return message([answered, meeting], [section(strong(meeting), answered), row])
    items = [
        listed_title(entry, brief, words)
        for entry in brief.items
        if entry.item.kind == "matter" and entry.item.state in TAKEN
    ]
    agenda = [rich(quote("\n".join(items[:MAX_ITEMS])))] if items else []
    row = actions("declare", nothing_to_declare(brief, words), declare_on_item(brief, words), show)
    return message([question, meeting], [section(strong(question), meeting), *agenda, row])


def asked_to_declare(brief: MeetingBrief, words: Words) -> list[Block]:
    """Render the question about interests below an agenda, for a member who has not yet answered it."""
    if brief.reader is None or not brief.around.mine or brief.sitting.state not in ("called", "sitting"):
        return []
    question = words.say("tomorrow-conflict")
    row = actions("declare", nothing_to_declare(brief, words), declare_on_item(brief, words))
    return [rich(paragraph(question)), row]


def declare_on_item(brief: MeetingBrief, words: Words) -> Block:
    """Return the "Declare an interest" button for a meeting."""
    return button("item.conflict", words.say("button-declare-interest"), brief.meeting.id)
