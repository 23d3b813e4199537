"""Hold, amend and release the messages about a batch of entries at a meeting."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.rules.facts.record import Channel
from bot.services.common.outside_copies import list_outside
from bot.services.common.write_ups import (
    MAX_HOLD,
    MAX_IN_BATCH,
    RECEIPT,
    SPENDING_NOTICE,
    SUMMARY,
    Batch,
    find_held_batch,
    has_card,
    list_held_batches,
)
from storage.message_keys import is_key_of
from storage.message_kinds import list_kinds
from storage.message_traits import Sending

if TYPE_CHECKING:
    from collections.abc import Iterable

    from storage.facts import Decision
    from storage.transaction import Transaction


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
            for kind in (*list_kinds(Sending.HELD_WITH_MOTION), *list_kinds(Sending.HELD_WITHOUT_CARD))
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
