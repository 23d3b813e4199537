"""One task on its own: the page that a row opens, and the reminder that an officer sends."""

from __future__ import annotations

from datetime import date, datetime
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.text import Words, own, own_lines, person, strong
from bot.views.components.blocks import Block, Message, actions, message, quote, rich, row_button, section
from bot.views.components.form import modal
from bot.views.components.message_data import renders, text_of
from bot.views.duties.buttons import OPEN_TASK, duty_buttons
from bot.views.duties.naming import name_task, on_one_line, read_vocabulary, waiting_for
from bot.views.duties.rows import MAX_COMMITTEE_LENGTH, describe_task, render_row

if TYPE_CHECKING:
    from collections.abc import Sequence

    from bot.services.duties.lists import DutyLine
    from bot.services.duties.single_task import OwnersReminded
    from bot.views.components.message_data import Data

CALLBACK_ID = "page.task"
MAX_TEXT_LENGTH = 600


def render_page(blocks: Sequence[Block], task: str, words: Words) -> Block:
    """Put a task's blocks in a modal. No blocks means that it is finished. `task` is the value of its button."""
    shown = blocks or [section(words.say("task-finished"))]
    return modal(CALLBACK_ID, words.say("title-task"), shown, close=words.say("close-page"), about=task)


def render_task(line: DutyLine, words: Words) -> list[Block]:
    """Render a task that has no request of its own: its row, the words that it is about, and its buttons."""
    duty = line.owed
    hint = words.say(f"duty-hint-{duty.act}") if words.has(f"duty-hint-{duty.act}") else ""
    text = own_lines(duty.to_rule.conflict.nature if duty.to_rule else words.called(duty.text), MAX_TEXT_LENGTH)
    row = render_row([*describe_task(line, words, several=True), hint], None)
    return [row, *([rich(quote(text))] if text else []), actions("task", *duty_buttons(duty, words))]


@renders("task-reminder")
def render_reminder(_brief: object, data: Data, words: Words) -> Message | None:
    """Render the reminder that the Chair or secretary sent for an overdue task."""
    if not text_of(data, "task"):
        return None
    held_at = text_of(data, "held_at")
    held_on = datetime.fromisoformat(held_at).astimezone(ZoneInfo(text_of(data, "zone"))).date() if held_at else None
    task, subject = name_task(text_of(data, "name"), text_of(data, "title"), held_on, read_vocabulary(data), words)
    overdue = words.say("task-overdue", day=words.past(date.fromisoformat(text_of(data, "due_on"))), count=1)
    sender = words.say("task-reminder-from", who=person(text_of(data, "person")))
    opening = row_button(OPEN_TASK, "button-task-review", text_of(data, "task"), task, words)
    text = [words.say("colon", label=overdue, said=on_one_line(task, subject, words)), sender]
    blocks = [section(strong(task), subject, f"⚠️ {overdue}", sender, accessory=opening)]
    return message(text, blocks, footer=own(text_of(data, "body"), MAX_COMMITTEE_LENGTH))


def describe_reminded(result: OwnersReminded, words: Words) -> str:
    if not result.people:
        return words.say("task-not-reminded")
    names = dict(zip(result.people, result.names, strict=True))
    return words.say("task-reminded", who=waiting_for(result.people, words, names))
