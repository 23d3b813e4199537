"""Summarise a meeting's decision in one line, for the meeting panel, the agenda and the closing form."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.facts.findings import Result
from bot.text import Words, own
from bot.text.words import is_signature_declined
from bot.views.decisions.hindrances import ended_as, way_out

if TYPE_CHECKING:
    from bot.services.read_models.items import PutBrief

TITLE = 150


def put_line(put: PutBrief, words: Words, *, has_dispersed: bool = False) -> str:
    """Describe a motion put under an agenda item, with its current result or its turnout so far."""
    named = words.say("named", ref=put.decision.ref, title=own(put.decision.title, TITLE))
    if put.is_open and has_dispersed:
        return words.say("item-being-recorded", decision=named)
    if put.is_open:
        return words.say("item-vote-open", decision=named, voted=put.voted)
    outcome = put.current_outcome
    ended = ended_as(outcome, put.dispute, words) if outcome is not None else words.say("result-withdrawn")
    how = words.say("item-agreed" if put.agreed else "item-voted")
    line = words.say("item-decided", decision=named, result=ended, how=how)
    if _was_stopped_later(put):  # "Vetoed (by a vote)" would say that the meeting did it.
        line = words.say("full-stop", sentence=words.say("colon", label=named, said=ended))
    return f"{line} {way_out(put.dispute, words)}".strip()


def _was_stopped_later(put: PutBrief) -> bool:
    outcome = put.current_outcome
    is_refused = outcome is not None and (outcome.result is Result.VETOED or is_signature_declined(outcome))
    return is_refused or (put.dispute is not None and put.dispute.rescinded)
