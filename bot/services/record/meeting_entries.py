"""Look up a meeting's ratifications, approvals of minutes and appointments that need a second person. Read-only."""

from __future__ import annotations

from typing import TYPE_CHECKING

from storage.facts import Ratification
from storage.facts.meeting_entries import EntryKind, MeetingEntry
from storage.facts.record_corrections import CorrectionState, ResultChange

if TYPE_CHECKING:
    from storage.facts import Decision, Meeting
    from storage.transaction import Transaction


def list_entries(tx: Transaction, meeting: Meeting) -> tuple[MeetingEntry, ...]:
    """Return a meeting's entries, oldest first. Not all meetings have any, which saves a query for the rest."""
    sitting = tx.sitting(meeting.id)
    return tx.all(MeetingEntry, meeting=meeting.id) if sitting is not None and sitting.has_entries else ()


def find_entry(tx: Transaction, meeting: Meeting | None, about: str) -> MeetingEntry | None:
    """Return a meeting's latest entry about a decision, an earlier meeting's minutes or a person."""
    entries = reversed(list_entries(tx, meeting) if meeting else ())
    return next((entry for entry in entries if entry.about == about), None)


def was_reached(tx: Transaction, meeting: Meeting | None, decision: str) -> bool:
    """Return whether an entry shows that a meeting reached a ratification, and no correction has since denied it."""
    if (entry := find_entry(tx, meeting, decision)) is None:
        return False
    return not any(
        isinstance(row.change, ResultChange) and row.change.decision == decision and not row.change.how.is_answer
        for row in tx.record_corrections(entry.meeting, CorrectionState.APPLIED)
        if (row.settled_at or row.at) >= entry.at
    )


def is_waiting(tx: Transaction, entry: MeetingEntry) -> bool:
    """Return whether an entry is unanswered, and no other meeting has dealt with its business since."""
    if entry.is_correct is not None:
        return False
    if entry.is_ratification:
        return all(answer.at < entry.at for answer in tx.meeting_answers(entry.about))
    earlier = tx.sitting(entry.about) if entry.is_approval else None
    return earlier is None or not earlier.has_approved_minutes


def find_waiting_answer(tx: Transaction, decision: Decision) -> MeetingEntry | None:
    """Return a meeting's answer on ratification that is still to be confirmed. A refusal comes before any other."""
    if decision.outcome is None or not decision.outcome.waiting_for:
        return None
    held = (meeting for meeting in tx.meetings(decision.body, after=decision.closed_at) if meeting.held_at <= tx.now())
    entries = filter(None, (find_entry(tx, meeting, decision.id) for meeting in held))
    waiting = (entry for entry in entries if is_waiting(tx, entry))
    return min(waiting, key=lambda entry: entry.kind is not EntryKind.NOT_RATIFIED, default=None)


def read_held_answer(entry: MeetingEntry) -> Ratification:
    """Return the answer on ratification that an entry holds."""
    return Ratification(
        team=entry.team,
        decision=entry.about,
        meeting=entry.meeting,
        ratified=entry.kind is EntryKind.RATIFIED,
        recorded_by=entry.recorded_by,
        note=entry.note,
        at=entry.at,
        vote=entry.vote,
    )


def has_waiting_refusal(tx: Transaction, decision: Decision) -> bool:
    """Return whether a meeting is said to have refused to ratify a decision, which already stops any spending."""
    entry = find_waiting_answer(tx, decision)
    return entry is not None and entry.kind is EntryKind.NOT_RATIFIED
