"""Set aside the hands that were recorded for someone who was never at the meeting."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.common.messages import notify, refresh_deputy_vote
from bot.services.decisions.objections import void_recorded_vote
from bot.services.people.at_meeting import open_at
from storage.facts import DecisionState

if TYPE_CHECKING:
    from storage.facts import Decision, RecordedVote
    from storage.transaction import Transaction

NEVER_THERE = "absent"
"""The reason that is stored with a hand that was set aside."""


def set_aside_hands(tx: Transaction, meeting: str, person: str) -> None:
    """Void the hands that others recorded for a person on open motions, including as a proxy, and tell that person."""
    for motion in open_at(tx, meeting):
        decision = tx.lock_decision(motion.id, exclusive=True)
        if decision is None or decision.state is not DecisionState.OPEN:
            continue
        for vote in _list_hands(tx, decision, person):
            ballot = tx.live_ballot(decision.id, vote.seat)
            if not void_recorded_vote(tx, decision, vote, NEVER_THERE):
                continue
            data = {"ballot": vote.ballot, "why": NEVER_THERE}
            tx.log(decision.body, "slack:hands:set-aside", {**data, "of_seat": vote.seat}, decision=decision.id)
            notify(tx, "ballot-void", decision, person, f"{decision.id}:{vote.ballot}", data=data)
            tx.redraw(key=f"recorded-receipt:{decision.id}:{vote.ballot}:{person}")
            if ballot is not None:
                refresh_deputy_vote(tx, ballot)


def has_voted_personally(tx: Transaction, decision: Decision, person: str) -> bool:
    """Return whether a person has a live ballot that is not a hand recorded by someone else."""
    hands = {vote.ballot for vote in _list_hands(tx, decision, person)}
    return any(ballot.cast_by == person and ballot.id not in hands for ballot in tx.ballots(decision.id))


def _list_hands(tx: Transaction, decision: Decision, person: str) -> list[RecordedVote]:
    return [
        vote for vote in tx.recorded_votes(decision.id) if vote.by_show_of_hands and vote.can_be_disputed_by(person)
    ]
