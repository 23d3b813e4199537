"""Group what is recorded at a meeting, live or afterwards, so that people are told of it together.

A batch has one summary for the channel, and one receipt for each person. They are held, with the requests to sign and
confirm, until the meeting is closed or `MAX_HOLD` has passed, so a meeting that is abandoned is still announced. The
held summary is the batch's only record. A vote that is taken in Slack has its own messages, and so has whatever happens
to a motion once its batch is no longer held.
"""

from __future__ import annotations

from dataclasses import dataclass, replace
from datetime import timedelta
from typing import TYPE_CHECKING

from bot.rules.facts.record import Channel
from bot.services.common.outside_copies import list_outside
from storage.facts import DecisionState
from storage.message_keys import is_key_of, make_key, name_repeat

if TYPE_CHECKING:
    from collections.abc import Iterable
    from datetime import datetime

    from storage.facts import Decision, Meeting
    from storage.transaction import Transaction

LATE_AFTER = timedelta(hours=18)
"""How long after its scheduled time a meeting must have ended."""
MAX_HOLD = timedelta(hours=2)
MAX_IN_BATCH = 30
"""The most entries that fit in one receipt."""
SUMMARY, RECEIPT = "write-up-summary", "write-up-receipt"
HELD_WITHOUT_CARD = ("matter-told", "proxy-ballot", "proxy-void")
"""These give a motion's wording as soon as it is put, which only a vote in Slack needs."""
HELD_WITH_MOTION = ("signature-request", "confirmation-request", "result-notice")
SPENDING_NOTICE = "signed-disputed"
"""The notice to stop or resume spending, for any reason. It is held with a motion that replaces its decision."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Batch:
    """A meeting's entries, in order. `due_at` is when they are announced if the meeting is still open."""

    meeting: str
    body: str
    due_at: datetime
    name: str = ""
    entries: tuple[str, ...] = ()
    """The IDs of its motions, of the decisions to ratify, and of the meetings whose minutes were approved."""
    motions: tuple[Decision, ...] = ()
    """Only `list_batches` fills this in."""

    @property
    def id(self) -> str:
        return self.name or self.motions[0].id

    def get_key(self, kind: str, person: str = "") -> str:
        return make_key(kind, name_repeat(self.meeting, self.id), person or None)


def was_entered_late(meeting: Meeting, motion: Decision) -> bool:
    return motion.opened_at > meeting.held_at + LATE_AFTER


def is_too_late_for_card(tx: Transaction, decision: Decision) -> bool:
    """Return whether a decision is a motion entered over `LATE_AFTER` after its meeting, when no one can vote."""
    tabled = tx.tabled(decision.id) if decision.channel is Channel.MEETING else None
    meeting = tx.meeting(tabled.meeting) if tabled else None
    return meeting is not None and was_entered_late(meeting, decision)


def list_batches(tx: Transaction, meeting: str) -> list[Batch]:
    """Return the batches of a write-up under an earlier release, whose receipts do not list their entries."""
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


def has_card(tx: Transaction, motion: Decision) -> bool:
    """Return whether a motion was put to a vote in Slack."""
    return tx.has_message(make_key("card", motion.id))


def list_held_batches(tx: Transaction, body: str, meeting: str, kind: str = SUMMARY) -> list[Batch]:
    """Return a meeting's batches that are still to be announced, oldest first."""
    batches = {
        str(data["batch"]): Batch(
            meeting=meeting,
            body=body,
            due_at=ready_at,
            name=str(data["batch"]),
            entries=tuple(str(data["entries"]).split()),
        )
        for _, data, ready_at in tx.held_messages(meeting, kind)
        if "entries" in data
    }
    return list(batches.values())


def find_held_batch(tx: Transaction, decision: Decision) -> Batch | None:
    """Return a motion's batch if it is still to be announced, so that its messages will include a change made now."""
    tabled = tx.tabled(decision.id) if decision.channel is Channel.MEETING else None
    held = list_held_batches(tx, decision.body, tabled.meeting) if tabled else []
    return next((batch for batch in held if decision.id in batch.entries), None)


def find_release_time(tx: Transaction, decision: Decision) -> datetime | None:
    """Return when a motion will be announced if its meeting stays open, or None if nothing about it is held."""
    batch = find_held_batch(tx, decision)
    return batch.due_at if batch else None


def find_wording_release(tx: Transaction, decision: Decision) -> datetime | None:
    """Return until when a motion's wording is held, or None if it has been put in Slack or announced."""
    if decision.channel is not Channel.MEETING or has_card(tx, decision):
        return None
    is_open = (tx.decision(decision.id) or decision).state is DecisionState.OPEN
    return decision.opened_at + MAX_HOLD if is_open else find_release_time(tx, decision)


def hold_motion(tx: Transaction, motion: Decision, *, is_agreed: bool = False) -> Batch | None:
    """Put a motion whose votes or result are being recorded in a batch. Return None for a vote taken in Slack."""
    tabled = tx.tabled(motion.id) if motion.channel is Channel.MEETING else None
    if tabled is None or tx.sitting_now(motion.body) != tabled.meeting:
        return None
    if has_card(tx, motion) and not is_agreed:
        return find_held_batch(tx, motion)
    return add_to_batch(tx, motion.body, tabled.meeting, motion.id)


def add_to_batch(tx: Transaction, body: str, meeting: str, entry: str) -> Batch:
    """Add an entry to a meeting's batch. One that is made once the batch is due, or full, starts another.

    If the meeting is not in progress, nothing is held, and what one transaction enters shares a receipt.
    """
    is_sitting = tx.sitting_now(body) == meeting
    held = list_held_batches(tx, body, meeting, SUMMARY if is_sitting else RECEIPT)
    if (batch := next((batch for batch in held if entry in batch.entries), None)) is not None:
        return batch
    if held and len(held[-1].entries) < MAX_IN_BATCH:
        batch = replace(held[-1], entries=(*held[-1].entries, entry))
    else:
        due_at = tx.now() + MAX_HOLD if is_sitting else tx.now()
        batch = Batch(meeting=meeting, body=body, due_at=due_at, name=tx.new_id(), entries=(entry,))
    if is_sitting and (committee := tx.body(body)) is not None:
        queue_summary(tx, batch, committee.channel)
    return batch


def remove_from_batch(tx: Transaction, meeting: str, entry: str, kinds: Iterable[str] = (SUMMARY, RECEIPT)) -> None:
    """Take an entry off the held summary and receipts, and drop any that has nothing else to say."""
    for key, data, _ in [message for kind in kinds for message in tx.held_messages(meeting, kind)]:
        entries = str(data.get("entries", "")).split()
        if entries == [entry]:
            tx.discard_held_messages([key])
        elif entry in entries:
            tx.replace_message_data(key, {**data, "entries": " ".join(other for other in entries if other != entry)})


def remove_from_sent_receipts(tx: Transaction, meeting: str, entry: str) -> None:
    """Keep a ratification off the receipts that went out while it was unconfirmed, because it now gets a new one."""
    held = {message.key for message in tx.held_messages(meeting, RECEIPT)}
    for message in tx.meeting_messages(meeting):
        if is_key_of(message.key, RECEIPT) and message.key not in held:
            entries = str(message.data.get("entries", "")).split()
            if entry in entries and (others := [other for other in entries if other != entry]):
                tx.replace_message_data(message.key, {**message.data, "entries": " ".join(others)})


def queue_summary(tx: Transaction, batch: Batch, channel: str) -> None:
    """Queue a batch's summary, with a copy for each person who takes part by email."""
    for person in ("", *list_outside(tx, batch.body)):
        _queue(tx, SUMMARY, batch, person or channel, batch.get_key(SUMMARY, person))


def queue_receipts(tx: Transaction, batch: Batch, people: Iterable[str]) -> None:
    """Queue a batch's receipt for each of these people, or bring the one that is waiting up to date."""
    for person in sorted(set(people)):
        _queue(tx, RECEIPT, batch, person, batch.get_key(RECEIPT, person))


def _queue(tx: Transaction, kind: str, batch: Batch, to: str, key: str) -> None:
    data = {"meeting": batch.meeting, "batch": batch.id, "entries": " ".join(batch.entries)}
    tx.post(kind, body=batch.body, to=to, key=key, data=data, not_before=batch.due_at, share=True)


def reuse_summary(tx: Transaction, meeting: str, channel: str, key: str) -> None:
    """Let the closing summary, under `key`, take the place of the last one if nothing has been entered since.

    Call this before `release_batches`.
    """
    if tx.held_messages(meeting, SUMMARY) or tx.has_message(key):
        return
    sent = (row.key for row in tx.meeting_messages(meeting) if row.to == channel and is_key_of(row.key, SUMMARY))
    if last := max(sent, key=lambda name: tx.posted_at(name) or tx.now(), default=""):
        tx.put_in_place(key, last)


def release_batches(tx: Transaction, meeting: str) -> None:
    """Send what a closed meeting has held. A summary that is still held is dropped, as the closing one replaces it."""
    keys = [message.key for kind in (SUMMARY, RECEIPT) for message in tx.held_messages(meeting, kind)]
    for tabled in tx.tabled_at(meeting):
        keys += [
            message.key
            for kind in (*HELD_WITH_MOTION, *HELD_WITHOUT_CARD)
            for message in tx.status_messages(tabled.decision, kind)
        ]
        keys += _list_replaced_notices(tx, tabled.decision)
        tx.changed(decision=tabled.decision)
    for answer in tx.answered_by(meeting):
        tx.changed(decision=answer.decision)
    tx.release_messages(keys)


def _list_replaced_notices(tx: Transaction, motion: str) -> list[str]:
    decision = tx.decision(motion)
    versions = tx.matter_decisions(decision.matter) if decision and decision.again_of and decision.matter else ()
    return [notice.key for version in versions for notice in tx.status_messages(version.id, SPENDING_NOTICE)]
