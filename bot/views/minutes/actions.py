"""Render the actions agreed at meetings, as a line, a message to the owner and a list."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from typing import TYPE_CHECKING

from bot.text import Words, own, person
from bot.views.components.blocks import (
    BLOCKS_IN_MESSAGE,
    TEXT_IN_MESSAGE,
    Block,
    Message,
    button,
    fitted,
    header,
    note,
    paragraph,
    rich,
    row_button,
    section,
    top_text,
)
from bot.views.components.earlier import marked
from bot.views.components.message_data import text_of
from bot.views.meetings.meeting import render_message
from storage.facts import EVERYONE

if TYPE_CHECKING:
    from bot.services.minutes.actions import ActionLine
    from bot.services.read_models.meeting import MeetingBrief
    from storage.facts import ActionPoint

Data = Mapping[str, object]
ACTION, MAX_ACTIONS = 500, 20


def point(action: ActionPoint, words: Words) -> str:
    """Describe an action in one line, with its owner, its due date and whether it is done."""
    facts = {
        "words": own(action.words, ACTION),
        "who": words.say("action-all-members") if action.owner == EVERYONE else person(action.owner),
    }
    line = words.say("action-line", **facts)
    if action.due:
        line = words.say("action-line-due", day=words.due(date.fromisoformat(action.due)), **facts)
    line = marked(line, action.earlier, words)
    if action.position:
        line = words.say("pair", first=line, second=words.say("action-kept"))
    return words.say("pair", first=line, second=words.say("action-done")) if action.done_at else line


def action_given(brief: MeetingBrief, data: Data, words: Words) -> Message | None:
    """Tell someone about an action that a meeting gave them."""
    action = next((action for action in brief.actions if action.id == text_of(data, "action")), None)
    if action is None:
        return None
    title, lines = own(action.words, ACTION), [words.say("action-kept")] if action.position else []
    if action.done_at is not None:
        return render_message(brief, words, words.say("headline-action-done"), lines, title=title)
    headline = words.say("headline-action")
    if action.due:
        headline = words.say("headline-action-due", day=words.due(date.fromisoformat(action.due)))
    done = button("action.done", words.say("button-done"), action.id)
    return render_message(brief, words, headline, lines, [done], title=title)


def action_list(lines: tuple[ActionLine, ...], words: Words) -> Message:
    """Render the response to `/quorate actions`: the open actions, with the overdue ones first."""
    if not lines:
        return note([words.say("actions-none")])
    blocks: list[Block] = [header(words.say("paper-actions"))]
    text = [words.say("paper-actions")]
    for at, line in enumerate(lines[:MAX_ACTIONS]):
        summary = point(line.action, words)
        summary = words.say("pair", first=words.say("action-late"), second=summary) if line.late else summary
        text.append("" if line.is_confidential else summary)
        subject = own(line.action.words, ACTION)
        done = row_button("action.done", "button-done", line.action.id, subject, words) if line.mine else None
        blocks.append({**section(summary, accessory=done), "block_id": f"action.{at}"})
    if len(lines) > MAX_ACTIONS:
        text.append(words.say("actions-more", count=len(lines) - MAX_ACTIONS))
        blocks.append(rich(paragraph(text[-1])))
    return Message(top_text(text), fitted(blocks, BLOCKS_IN_MESSAGE, TEXT_IN_MESSAGE, words.say("cut-agenda")))
