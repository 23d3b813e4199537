"""Group the motions of a meeting that is entered afterwards, so that people are told of them together.

A batch has one summary for the channel, and one receipt for each person. They are held until the meeting is closed or
`MAX_HOLD` has passed, so a write-up that is abandoned is still announced. Whatever happens to a motion once its batch
is no longer held has its own message, as at a live meeting.
"""

from __future__ import annotations

from dataclasses import dataclass, replace
from datetime import timedelta
from typing import TYPE_CHECKING

from bot.rules.facts.record import Channel
from bot.services.common.outside_copies import list_outside
from storage.facts.record_corrections import AttendanceChange, CorrectionState

if TYPE_CHECKING:
    from collections.abc import Iterable
    from datetime import datetime

    from storage.facts import Decision, Meeting
    from storage.transaction import Transaction

LATE_AFTER = timedelta(hours=18)
"""How long after its scheduled time a meeting must have ended."""
MAX_HOLD = timedelta(hours=2)
MAX_IN_BATCH = 30
"""The most motions that fit in one receipt."""
SUMMARY, RECEIPT = "write-up-summary", "write-up-receipt"


@dataclass(frozen=True, slots=True, kw_only=True)
class Batch:
    """Motions in the order of entry. `due_at` is when they are announced if the meeting is still open."""

    meeting: str
    body: str
    motions: tuple[Decision, ...]
    due_at: datetime

    @property
    def id(self) -> str:
        return self.motions[0].id

    def get_key(self, kind: str, person: str = "") -> str:
        return ":".join(filter(None, (kind, self.meeting, self.id, person)))


def was_entered_late(meeting: Meeting, motion: Decision) -> bool:
    return motion.opened_at > meeting.held_at + LATE_AFTER


def is_written_up(tx: Transaction, decision: Decision) -> bool:
    """Return whether a decision is a motion that was entered after its meeting must have ended."""
    tabled = tx.tabled(decision.id) if decision.channel is Channel.MEETING else None
    meeting = tx.meeting(tabled.meeting) if tabled else None
    return meeting is not None and was_entered_late(meeting, decision)


def list_batches(tx: Transaction, meeting: str) -> list[Batch]:
    """Return a meeting's batches. A motion that is entered once a batch is due, or full, starts another."""
    held = tx.meeting(meeting)
    motions = filter(None, (tx.decision(tabled.decision) for tabled in tx.tabled_at(meeting)))
    late = (motion for motion in motions if held is not None and was_entered_late(held, motion))
    batches: list[Batch] = []
    sitting = tx.sitting(meeting)
    reopened = sitting.reopened_at if sitting else None
    for motion in sorted(late, key=lambda motion: (motion.opened_at, len(motion.ref), motion.ref)):
        is_since_reopened = bool(
            batches and reopened and batches[-1].motions[-1].opened_at < reopened <= motion.opened_at
        )
        if (
            batches
            and not is_since_reopened
            and motion.opened_at < batches[-1].due_at
            and len(batches[-1].motions) < MAX_IN_BATCH
        ):
            batches[-1] = replace(batches[-1], motions=(*batches[-1].motions, motion))
        else:
            batches.append(
                Batch(meeting=meeting, body=motion.body, motions=(motion,), due_at=motion.opened_at + MAX_HOLD)
            )
    return batches


def find_held_batch(tx: Transaction, decision: Decision) -> Batch | None:
    """Return a motion's batch if it is still to be announced, so that its messages will include a change made now."""
    batch = _find_batch(tx, decision)
    return batch if batch is not None and _is_held(tx, batch) else None


def _find_batch(tx: Transaction, decision: Decision) -> Batch | None:
    tabled = tx.tabled(decision.id) if is_written_up(tx, decision) else None
    batches = list_batches(tx, tabled.meeting) if tabled else []
    return next((batch for batch in batches if any(motion.id == decision.id for motion in batch.motions)), None)


def _is_held(tx: Transaction, batch: Batch) -> bool:
    return tx.now() < batch.due_at and tx.sitting_now(batch.body) == batch.meeting


def queue_summary(tx: Transaction, batch: Batch, channel: str) -> None:
    """Queue a batch's summary once, with a copy for each person who takes part by email."""
    for person in ("", *list_outside(tx, batch.body)):
        _queue(tx, SUMMARY, batch, person or channel, batch.get_key(SUMMARY, person))


def queue_receipts(tx: Transaction, batch: Batch, people: Iterable[str]) -> None:
    """Queue a batch's receipt for each of these people who has none yet."""
    for person in sorted(set(people)):
        _queue(tx, RECEIPT, batch, person, batch.get_key(RECEIPT, person))


def _queue(tx: Transaction, kind: str, batch: Batch, to: str, key: str) -> None:
    data = {"meeting": batch.meeting, "batch": batch.id}
    tx.post(kind, body=batch.body, to=to, key=key, data=data, not_before=batch.due_at)


def release_batches(tx: Transaction, meeting: str) -> None:
    """Send a closed meeting's receipts now. A summary that is still held is dropped, as the closing one replaces it."""
    for batch in list_batches(tx, meeting):
        tx.release_messages(_list_keys(tx, batch))


def _list_keys(tx: Transaction, batch: Batch) -> list[str]:
    """Return the keys that a batch's messages can have. Not everyone who was present has a receipt."""
    people = {departure.person for departure in tx.sent_away(batch.meeting)}
    for motion in batch.motions:
        people.update(tx.present_seats(batch.meeting, until=motion.closed_at).values())
        people.update(vote.person for vote in tx.recorded_votes(motion.id))
    if any(motion.correction for motion in batch.motions):
        changes = (row.change for row in tx.record_corrections(batch.meeting, CorrectionState.APPLIED))
        people.update(change.person for change in changes if isinstance(change, AttendanceChange))
    readers = ("", *list_outside(tx, batch.body))
    summaries = [batch.get_key(SUMMARY, reader) for reader in readers]
    return [*summaries, *(batch.get_key(RECEIPT, person) for person in sorted(people))]
