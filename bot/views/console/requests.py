"""The messages that send someone back to "Run meeting"."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.text import person
from bot.views.components.blocks import Message, button, primary
from bot.views.components.message_data import Data, renders, text_of
from bot.views.meetings.meeting import render_message

if TYPE_CHECKING:
    from bot.services.read_models.meeting import MeetingBrief
    from bot.text import Words


@renders("close-request")
def render_close_request(brief: MeetingBrief, data: Data, words: Words) -> Message:
    """Ask the Chair to close a vote whose show of hands someone else recorded, until it is closed."""
    if all(motion.decision.id != text_of(data, "motion") for motion in brief.open_votes):
        return render_message(brief, words, words.say("console-vote-closed"), [])
    request = words.say("console-close-request", who=person(text_of(data, "by")))
    run = primary(button("meeting.run", words.say("button-run"), brief.meeting.id))
    return render_message(brief, words, words.say("title-close-vote"), [request], [run])


@renders("notes-unsaved")
def render_unsaved_warning(brief: MeetingBrief, _data: Data, words: Words) -> Message:
    """Say that a draft of notes could not be saved. Its words stay out of the outbox, as they may be confidential."""
    run = button("meeting.run", words.say("button-run"), brief.meeting.id)
    return render_message(brief, words, words.say("notes-unsaved-title"), [words.say("notes-unsaved-how")], [run])
