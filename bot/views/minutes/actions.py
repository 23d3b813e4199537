"""Render the actions agreed at meetings, as a line, a message to the owner and a correction to minutes."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from typing import TYPE_CHECKING

from bot.text import Words, own, person, plainly
from bot.text import words as words_in
from bot.views.components.blocks import (
    Message,
    button,
)
from bot.views.components.earlier import marked
from bot.views.components.message_data import renders, text_of
from bot.views.meetings.meeting import render_message
from storage.facts import EVERYONE
from storage.facts.acts import REPEATED

if TYPE_CHECKING:
    from bot.services.read_models.meeting import MeetingBrief
    from storage.facts import ActionPoint

Data = Mapping[str, object]
ACTION = 500


def point(action: ActionPoint, words: Words) -> str:
    """Describe an action in one line, with its owner, its due date and whether it is done."""
    line, day = own(action.words, ACTION), words.due(date.fromisoformat(action.due)) if action.due else ""
    if action.owner:
        who = words.say("action-all-members") if action.owner == EVERYONE else person(action.owner)
        line = words.say("action-line-due" if day else "action-line", words=line, who=who, day=day)
    elif day:
        line = words.say("action-line-unowned-due", words=line, day=day)
    line = marked(line, action.earlier, words)
    if action.position:
        line = words.say("pair", first=line, second=words.say("action-kept"))
    return words.say("pair", first=line, second=words.say("action-done")) if action.done_at else line


@renders("action-given")
def action_given(brief: MeetingBrief, data: Data, words: Words) -> Message | None:
    """Tell someone about an action that a meeting gave them, or that it has since been removed or reassigned."""
    action = next((action for action in brief.actions if action.id == text_of(data, "action")), None)
    if ended := text_of(data, "ended"):
        title = own(action.words, ACTION) if action else ""
        return render_message(brief, words, words.say(f"headline-action-{ended}"), title=title)
    if action is None:
        return None
    title, lines = own(action.words, ACTION), [words.say("action-kept")] if action.position else []
    if action.done_at is not None:
        return render_message(brief, words, words.say("headline-action-done"), lines, title=title)
    headline = words.say("headline-action")
    if action.due:
        headline = words.say("headline-action-due", day=words.due(date.fromisoformat(action.due)))
    if REPEATED in data:
        return render_message(brief, words, headline, [*lines, words.say("digest-repeated")], title=title)
    done = button("action.done", words.say("button-done"), action.id)
    return render_message(brief, words, headline, lines, [done], title=title)


def describe_correction(kind: str, number: str, language: str) -> str:
    """Word the correction that is listed below draft minutes when an action in them changes."""
    words = words_in(language)
    return plainly(
        words.say(f"action-correction.{kind}", action=words.say("action-correction", number=number or "none"))
    )
