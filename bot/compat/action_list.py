"""The reply to `/quorate actions` from before it opened the action log."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.text import Words, own
from bot.views.components.blocks import (
    BLOCKS_IN_MESSAGE,
    TEXT_IN_MESSAGE,
    Block,
    Message,
    fitted,
    header,
    note,
    paragraph,
    rich,
    row_button,
    section,
    top_text,
)
from bot.views.minutes.actions import ACTION, point

if TYPE_CHECKING:
    from bot.services.minutes.action_log import ActionLine

MAX_ACTIONS = 20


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
