"""Sends typed words back to their author when they cannot be saved and their form is about to go."""

from __future__ import annotations

import re
from dataclasses import replace
from typing import TYPE_CHECKING

from bot.handlers.core.context import get_meeting_below
from bot.services.agenda.notes import list_added_lines
from bot.services.agenda.returned_words import FormQuery, ReturnWords, find_confidential_body, return_words
from bot.views.components.boxes import join_boxes, read_boxes
from bot.views.console.forms import list_unsaved_messages

if TYPE_CHECKING:
    from collections.abc import Iterable, Sequence

    from bot.handlers.core.context import HandlerContext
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
        await send_back(desk, tap, list_unsaved_messages(text, words), [text])


async def send_back(desk: HandlerContext, tap: Interaction, messages: Sequence[Message], texts: Sequence[str]) -> None:
    """Send lasting messages that repeat a form. If it may be confidential, only its `texts` are kept, for a window."""
    if (body := await find_body_if_confidential(desk, tap)) is None:
        desk.send_in_order(tap, messages, is_direct=True)
        return
    command = ReturnWords(act=replace(tap.act, request=""), body=body, lead=messages[0].text, texts=tuple(texts))
    await desk.store.run(return_words, command)


async def find_body_if_confidential(desk: HandlerContext, tap: Interaction) -> str | None:
    """Return None if the form's words may stay in Slack. What the web page shows never goes there."""
    if tap.act.browser:
        return None
    subjects = re.findall(r"\w+", f"{tap.view.get('private_metadata', '')} {get_meeting_below(tap)}")
    query = FormQuery(act=tap.act, subjects=tuple(subjects), is_marked=bool(tap.entered("confidential")))
    return await desk.read(find_confidential_body, query)
