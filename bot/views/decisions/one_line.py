"""Summarise a meeting's decision in one line, for the meeting panel, the agenda and the closing form."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.record.decision_status import SUPERSEDED, State
from bot.text import Words, own
from bot.views.decisions.hindrances import describe_settling
from bot.views.decisions.status import explain_status, name_status

if TYPE_CHECKING:
    from bot.services.read_models.items import PutBrief

TITLE = 150
_STOPPED_LATER = SUPERSEDED | {State.VETOED, State.DECLINED, State.WITHDRAWN}
"""These don't say how the meeting decided, because "Vetoed (by a vote)" would say that the meeting did it."""


def put_line(put: PutBrief, words: Words, *, has_dispersed: bool = False) -> str:
    """Describe a motion put under an agenda item, with its current result or its turnout so far."""
    title = own(put.decision.title, TITLE)
    named = title if title == put.decision.ref else words.say("named", ref=put.decision.ref, title=title)
    if put.is_open and has_dispersed:
        return words.say("item-being-recorded", decision=named)
    if put.is_open:
        return words.say("item-vote-open", decision=named, voted=put.voted)
    status = put.status
    headline, how = name_status(status, words), words.say("item-agreed" if put.agreed else "item-voted")
    how = words.say("item-uncounted") if put.reached.was_agreed else how
    line = words.say("item-decided", decision=named, result=headline, how=how)
    if status.state in _STOPPED_LATER:
        line = words.say("full-stop", sentence=words.say("colon", label=named, said=headline))
    return " ".join((line, *explain_status(status, words), *describe_settling(status, put.dispute, words)))
