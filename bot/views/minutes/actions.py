"""Who does what by when, as a meeting noted it: in the minutes, in a message, and in a list."""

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
    actions,
    button,
    fitted,
    header,
    note,
    paragraph,
    rich,
    top_text,
)
from bot.views.components.earlier import marked
from bot.views.components.message_data import text_of

if TYPE_CHECKING:
    from bot.services.minutes.actions import ActionLine
    from bot.services.read_models.meeting import MeetingBrief
    from storage.facts import ActionPoint

Data = Mapping[str, object]
ACTION, MAX_ACTIONS = 500, 20


def point(action: ActionPoint, words: Words) -> str:
    facts = {"words": own(action.words, ACTION), "who": person(action.owner)}
    said = words.say("action-line", **facts)
    if action.due:
        said = words.say("action-line-due", day=words.day(date.fromisoformat(action.due)), **facts)
    said = marked(said, action.earlier, words)
    if action.position:
        said = words.say("pair", first=said, second=words.say("action-kept"))
    return words.say("pair", first=said, second=words.say("action-done")) if action.done_at else said


def action_given(brief: MeetingBrief, data: Data, words: Words) -> Message | None:
    """To whoever is to do it: what, by when, and one button for when it is done."""
    found = next((one for one in brief.actions if one.id == text_of(data, "action")), None)
    if found is None:
        return None
    lead = words.say(
        "action-given", body=own(brief.body.name, 100), date=words.date(brief.meeting.held_at, brief.meeting.zone)
    )
    if found.done_at is not None:
        return note([lead, point(found, words)])
    return note(
        [lead, point(found, words)], actions("action", button("action.done", words.say("button-done"), found.id))
    )


def action_list(lines: tuple[ActionLine, ...], words: Words) -> Message:
    """The answer to /quorate actions: what is to be done, the late ones first."""
    if not lines:
        return note([words.say("actions-none")])
    blocks: list[Block] = [header(words.say("actions-label"))]
    said: list[str] = []
    for at, line in enumerate(lines[:MAX_ACTIONS]):
        told = point(line.action, words)
        told = words.say("pair", first=words.say("action-late"), second=told) if line.late else told
        said.append(told)
        blocks.append(rich(paragraph(told)))
        if line.mine:
            blocks.append(actions(f"action.{at}", button("action.done", words.say("button-done"), line.action.id)))
    if len(lines) > MAX_ACTIONS:
        said.append(words.say("actions-more", count=len(lines) - MAX_ACTIONS))
        blocks.append(rich(paragraph(said[-1])))
    return Message(top_text(said), fitted(blocks, BLOCKS_IN_MESSAGE, TEXT_IN_MESSAGE, words.say("cut-agenda")))
