"""Recorded votes: the motions whose voters are named to everyone who may read them, and not only to members."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.facts.record import Channel, Choice
from bot.services.people.room import is_agreed
from storage.facts.record_corrections import CorrectionState, HowDecided, ResultChange

if TYPE_CHECKING:
    from storage.facts import Decision, Tabled
    from storage.transaction import Transaction


def can_name_voters(tx: Transaction, motion: Decision) -> bool:
    """Return whether the record says how each person voted on a motion, and the ballot was not secret."""
    tabled = tx.tabled(motion.id)
    if tabled is None or tx.terms_on(motion).ballots.shown == "never" or is_agreed(tx, motion, tabled):
        return False
    return tx.unnamed_count(motion.id) is None and bool(tx.ballots(motion.id) or tx.proxy_votes(motion.id))


def is_recorded_vote(tx: Transaction, decision: Decision) -> bool:
    tabled = tx.tabled(decision.id)
    return tabled is not None and decision.id in list_marked(tx, tabled.meeting) and can_name_voters(tx, decision)


def was_agreed_without_count(tx: Transaction, motion: Decision) -> bool:
    """Return whether a motion's hands only stand for the room's agreement, so that no one is to be named as voting."""
    tabled = tx.tabled(motion.id) if motion.channel is Channel.MEETING else None
    if tabled is None or not _is_entered_as_agreed(tx, motion, tabled) or not can_name_voters(tx, motion):
        return False
    hands = {vote.ballot for vote in tx.recorded_votes(motion.id) if vote.by_show_of_hands}
    if any(ballot.id not in hands or ballot.choice is not Choice.FOR for ballot in tx.ballots(motion.id)):
        return False
    return not is_recorded_vote(tx, motion)


def _is_entered_as_agreed(tx: Transaction, motion: Decision, tabled: Tabled) -> bool:
    applied = tx.record_corrections(tabled.meeting, CorrectionState.APPLIED) if motion.correction else ()
    for row in reversed(applied):
        if isinstance(row.change, ResultChange) and row.change.decision == motion.id:
            return row.change.how is HowDecided.AGREED
    has_lost_consensus = motion.agreed is False  # A correction added a proxy against.
    return tabled.counted is False or has_lost_consensus


def list_marked(tx: Transaction, meeting: str) -> set[str]:
    sitting = tx.sitting(meeting)
    return set((sitting.named_votes or "").split()) if sitting else set()
