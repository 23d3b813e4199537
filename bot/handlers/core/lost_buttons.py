"""Answer a button on a message whose decision, meeting or request was lost when a backup was restored."""

from __future__ import annotations

import re

from bot.handlers.core.context import Answer, Handler, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.services.restore.lost_buttons import LostQuery, is_missing, was_restored
from bot.views.components.message_window import OPEN_MESSAGE

_SUBJECT = re.compile(r"(?:[a-z]+:)?([0-9A-HJKMNP-TV-Z]{10})(?:\W.*)?")
"""A button's value that starts with an ID from `new_id`, perhaps after its type."""


def guard_lost_buttons(tap: Interaction, handler: Handler | None) -> Handler | None:
    """Wrap the handler of a message's button.

    Practice votes are exempt, because they are deleted when they end. So is a button that opens its own message.
    """
    match = _SUBJECT.fullmatch(tap.value)
    if handler is None or match is None or not tap.message or tap.name.startswith(("practice", OPEN_MESSAGE)):
        return handler

    async def handle(desk: HandlerContext, tap: Interaction) -> Answer:
        query = LostQuery(act=tap.act, subject=match[1])
        if tap.act.team not in desk.restored_teams:
            desk.restored_teams[tap.act.team] = await desk.read(was_restored, query)
        if desk.restored_teams[tap.act.team] and await desk.read(is_missing, query):
            await desk.send_ephemeral(tap, (await desk.words(tap)).say("restore-button-lost"))
            return None
        return await handler(desk, tap)

    return handle
