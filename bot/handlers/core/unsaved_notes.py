"""Answers to forms that quote business and may last in Slack, such as typed words that cannot be saved."""

from __future__ import annotations

import re
from dataclasses import replace
from functools import partial
from typing import TYPE_CHECKING

from bot.handlers.core.context import find_origin, get_meeting_below
from bot.handlers.core.private_answers import PrivateAnswer
from bot.services.agenda.notes import list_added_lines
from bot.services.agenda.returned_words import ReturnWords, return_words
from bot.views.components.boxes import join_boxes, read_boxes
from bot.views.console.forms import list_unsaved_messages

if TYPE_CHECKING:
    from collections.abc import Iterable, Sequence

    from bot.handlers.core.context import Answer, HandlerContext
    from bot.handlers.core.interactions import Interaction
    from bot.views.components.blocks import Message


async def return_typed_notes(desk: HandlerContext, tap: Interaction) -> None:
    """Send back what the person added to the notes in this form."""
    fields = read_boxes(tap.view).values()
    added = (list_added_lines(join_boxes(field.shown), join_boxes(field.typed)) for field in fields)
    await return_notes(desk, tap, ["\n".join(lines) for lines in added if lines])


async def return_notes(desk: HandlerContext, tap: Interaction, notes: Iterable[str]) -> None:
    words = await desk.words(tap)
    for text in filter(None, notes):
        await send_back(desk, tap, list_unsaved_messages(text, words))


async def send_back(desk: HandlerContext, tap: Interaction, messages: Sequence[Message]) -> None:
    """Send lasting messages that repeat a form. Their notifications must be fixed wording."""
    subjects, is_marked = list_form_subjects(tap), bool(tap.entered("confidential"))
    direct = []
    for message in messages:
        command = replace(_build_command(tap, message, subjects, message.text), is_typed=True, is_marked=is_marked)
        if tap.act.browser or not await desk.store.run(return_words, command):  # The web page sends nothing to Slack.
            direct.append(message)
    desk.send_in_order(tap, direct, is_direct=True)


async def confirm_about(
    desk: HandlerContext, tap: Interaction, outcome: Message, subjects: Sequence[str], lead: str
) -> Answer:
    """Close a form whose outcome quotes these subjects. If that has to be a direct message, the outbox sends it."""
    if tap.act.browser or not subjects:
        return await desk.confirm(tap, outcome)
    queue = partial(desk.store.run, return_words, _build_command(tap, outcome, subjects, lead))
    answer = PrivateAnswer(desk.store, desk.client, tap, outcome.text, outcome.blocks, send_direct=queue)
    desk.run_in_background(answer.send(find_origin(tap), or_direct=True))
    return {"response_action": "clear"}


def list_form_subjects(tap: Interaction) -> list[str]:
    """Return whatever a form carries that may be the ID of some business."""
    return re.findall(r"\w+", f"{tap.view.get('private_metadata', '')} {get_meeting_below(tap)}")


def _build_command(tap: Interaction, message: Message, subjects: Sequence[str], lead: str) -> ReturnWords:
    act = replace(tap.act, request="")
    return ReturnWords(act=act, subjects=tuple(subjects), lead=lead, text=message.text, blocks=tuple(message.blocks))
