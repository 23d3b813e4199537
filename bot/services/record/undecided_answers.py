"""Say why a meeting's answer on a ratification decides nothing since a correction."""

from __future__ import annotations

from dataclasses import dataclass
from enum import Enum, auto
from typing import TYPE_CHECKING

from bot.services.record.ratification_roll import asked_at
from bot.services.record.ratification_votes import is_inquorate

if TYPE_CHECKING:
    from bot.services.record.facts import DecisionFacts
    from storage.facts import AgendaItem, Ratification
    from storage.transaction import Transaction


class Undecided(Enum):
    INQUORATE = auto()
    OTHER = auto()
    """It was tied, or another answer decides, by this meeting or a later one."""


@dataclass(frozen=True, slots=True, kw_only=True)
class SetAsideAnswer:
    """`number` is its place among all of the meeting's answers, counting from 1."""

    answer: Ratification
    number: int
    reason: Undecided


def list_set_aside(
    tx: Transaction, facts: DecisionFacts, item: AgendaItem, *, is_answered: bool
) -> tuple[SetAsideAnswer, ...]:
    """Return the answers under an item that decide nothing. `is_answered` means that it has another, which does."""
    answers = tx.set_aside_answers(facts.decision.id, item.meeting)
    times = [answer.at for answer in answers]
    if is_answered and item.settled_at is not None:
        times = sorted((*times, item.settled_at))
    return tuple(
        SetAsideAnswer(answer=answer, number=times.index(answer.at) + 1, reason=_explain(tx, facts, answer))
        for answer in answers
    )


def _explain(tx: Transaction, facts: DecisionFacts, answer: Ratification) -> Undecided:
    if answer.vote is None or (held := tx.meeting(answer.meeting)) is None:
        return Undecided.OTHER
    # Corrections stop updating the stored roll once another meeting has answered, so the attendance must still agree.
    rolls = (answer.vote, asked_at(tx, facts, held, until=answer.at).vote)
    return Undecided.INQUORATE if all(is_inquorate(tx, facts.decision, roll) for roll in rolls) else Undecided.OTHER
