"""The response to "Add to agenda" on a result."""

from __future__ import annotations

from datetime import datetime
from typing import TYPE_CHECKING

from bot.views.components.blocks import Block, actions, button

if TYPE_CHECKING:
    from bot.services.agenda.after_votes import Brought
    from bot.text import Words


def brought(answer: Brought, calls: str, words: Words) -> tuple[str, list[Block]]:
    """On which agenda it is now, or was before; where no meeting is planned, the way to call one.

    `calls`: the body in which the reader may call a meeting, or "".
    """
    if not answer.held_at:
        row = [actions("call", button("meeting.call", words.say("title-call"), calls))] if calls else []
        return words.say("to-meeting-none" if calls else "to-meeting-none-yet"), row
    key = "to-meeting-waits" if answer.waits else "to-meeting-done-before" if answer.before else "to-meeting-done"
    return words.say(key, date=words.due(datetime.fromisoformat(answer.held_at), answer.zone)), []
