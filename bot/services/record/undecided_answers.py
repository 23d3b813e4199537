"""Say why a meeting's answer on a ratification decides nothing since a correction."""

from __future__ import annotations

from enum import Enum, auto
from typing import TYPE_CHECKING

from bot.services.record.ratification_roll import asked_at
from bot.services.record.ratification_votes import is_inquorate

if TYPE_CHECKING:
    from bot.services.record.facts import DecisionFacts
    from storage.transaction import Transaction


class Undecided(Enum):
    INQUORATE = auto()
    OTHER = auto()
    """It was tied, or it regained its quorum only after another meeting had answered."""


def explain_undecided(tx: Transaction, facts: DecisionFacts, meeting: str) -> Undecided | None:
    """Return None unless a correction left this meeting's answer undecided."""
    answer = tx.left_undecided(facts.decision.id, meeting)
    if answer is None or answer.vote is None or (held := tx.meeting(meeting)) is None:
        return None
    # Corrections stop updating the stored roll once another meeting has answered, so the attendance must still agree.
    rolls = (answer.vote, asked_at(tx, facts, held, until=answer.at).vote)
    return Undecided.INQUORATE if all(is_inquorate(tx, facts.decision, roll) for roll in rolls) else Undecided.OTHER
