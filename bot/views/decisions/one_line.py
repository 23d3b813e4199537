"""A decision that was put to a meeting, in one line: on the panel, the agenda, in the minutes."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.text import Words, own
from bot.views.decisions.hindrances import ended_as, way_out

if TYPE_CHECKING:
    from bot.services.read_models.items import PutBrief

TITLE = 150


def put_line(put: PutBrief, words: Words) -> str:
    """A decision under its item, and how it ended or stands."""
    named = words.say("named", ref=put.decision.ref, title=own(put.decision.title, TITLE))
    if put.is_open:
        return words.say("item-vote-open", decision=named, voted=put.voted)
    ended = ended_as(put.outcome, put.dispute, words) if put.outcome is not None else words.say("result-withdrawn")
    how = words.say("item-agreed" if put.agreed else "item-voted")
    said = words.say("item-decided", decision=named, result=ended, how=how)
    return f"{said} {way_out(put.dispute, words)}".strip()
