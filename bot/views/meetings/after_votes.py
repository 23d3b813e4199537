"""What becomes of a vote without a quorum that somebody takes to the next meeting."""

from __future__ import annotations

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
        row = [actions("call", button("meeting.call", words.say("button-call"), calls))] if calls else []
        return words.say("to-meeting-none" if calls else "to-meeting-none-yet"), row
    key = f"to-meeting-{'waits' if answer.waits else 'done'}{'-before' if answer.before else ''}"
    return words.say(key, date=words.iso_date(answer.held_at, answer.zone)), []
