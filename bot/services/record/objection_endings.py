"""Find the outcome of each objection to a meeting's record of a decision, and whether more can be made."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from storage.facts import DecisionState
from storage.facts.around_meetings import Denies

if TYPE_CHECKING:
    from bot.services.record.facts import DecisionFacts
    from storage.facts.around_meetings import Denial
    from storage.transaction import Transaction

CORRECTED = "corrected"
"""The reason that is stored with a vote that a correction ended."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Endings:
    """The objections to a decision that were settled, and not withdrawn."""

    upheld: frozenset[str] = frozenset()
    """The people whose objection a correction ended."""
    overruled: frozenset[str] = frozenset()
    """The people whose objection to how they were counted a later meeting rejected."""
    corrected_votes: frozenset[str] = frozenset()
    """The references of the disputed votes that a correction ended."""
    is_corrected: bool = False
    """A correction has changed the motion's record, with or without an objection."""
    are_hands_final: bool = False
    """The motion is in approved minutes, so no one can object to a raised hand."""


NO_ENDINGS = Endings()


def read_endings(tx: Transaction, facts: DecisionFacts) -> Endings:
    decision = facts.decision
    if decision.state is DecisionState.OPEN or (facts.room is None and not tx.meeting_answers(decision.id)):
        return NO_ENDINGS
    ended = [row for row in tx.ended_denials(decision.id) if row.said is not Denies.NOTHING]
    overruled = frozenset(row.person for row in ended if is_overruled(tx, row))
    votes = _map_corrected_votes(tx, facts) if decision.correction else {}
    return Endings(
        upheld=frozenset({*(row.person for row in ended), *votes.values()}) - overruled,
        overruled=overruled,
        corrected_votes=frozenset(votes),
        is_corrected=decision.is_corrected,
        are_hands_final=facts.room is not None and is_minuted(tx, facts.room.meeting),
    )


def is_overruled(tx: Transaction, ending: Denial) -> bool:
    """Return whether a meeting ended an objection, and not a correction."""
    return tx.meeting(ending.settled_by or "") is not None


def is_minuted(tx: Transaction, meeting: str) -> bool:
    """Return whether a meeting's minutes have been approved, which makes its record final."""
    sitting = tx.sitting(meeting)
    return sitting is not None and sitting.has_approved_minutes


def _map_corrected_votes(tx: Transaction, facts: DecisionFacts) -> dict[str, str]:
    """Map each disputed vote that a correction ended to the person who objected."""
    recorded = tx.recorded_votes(facts.decision.id)
    gone = {vote.ballot: vote.person for vote in recorded if vote.disowned and vote.ballot not in facts.live_votes}
    if not gone:
        return {}
    reasons = {vote.id: vote.ended for vote in tx.ballots(facts.decision.id, live_only=False)}
    reasons |= {vote.id: vote.ended for vote in map(tx.proxy_vote, gone.keys() - reasons.keys()) if vote}
    return {ballot: person for ballot, person in gone.items() if reasons.get(ballot) == CORRECTED}
