"""Sends typed notes back to their author when they cannot be saved and their form is about to go."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.agenda.notes import list_added_lines
from bot.views.components.boxes import join_boxes, read_boxes
from bot.views.console.forms import list_unsaved_messages

if TYPE_CHECKING:
    from collections.abc import Iterable

    from bot.handlers.core.context import HandlerContext
    from bot.handlers.core.interactions import Interaction


async def return_typed_notes(desk: HandlerContext, tap: Interaction) -> None:
    """Send back what the person added to the notes in this form."""
    fields = read_boxes(tap.view).values()
    added = (list_added_lines(join_boxes(field.shown), join_boxes(field.typed)) for field in fields)
    await return_notes(desk, tap, ["\n".join(lines) for lines in added if lines])


async def return_notes(desk: HandlerContext, tap: Interaction, notes: Iterable[str]) -> None:
    words = await desk.words(tap)
    messages = [message for text in notes for message in list_unsaved_messages(text, words)]
    desk.send_in_order(tap, messages, is_direct=True)
