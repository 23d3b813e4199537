"""Hold the receipts for an interest that was declared aloud, so that its recorder can still put a slip right.

They go to the member and the person who ruled when the meeting closes, a vote opens in Slack, or its batch is due.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from storage.facts import ItemConflict, OutboxMessage
    from storage.queries.outbox import HeldMessage
    from storage.transaction import Transaction

TO_MEMBER, TO_RULER = "item-ruled", "item-ruling"


def is_members_receipt(message: OutboxMessage) -> bool:
    return message.kind == TO_MEMBER and "recorded_by" in message.data


def list_held_receipts(tx: Transaction, meeting: str) -> list[HeldMessage]:
    held = (message for kind in (TO_MEMBER, TO_RULER) for message in tx.held_messages(meeting, kind))
    return [message for message in held if "recorded_by" in message.data]


def is_unsent(tx: Transaction, entry: ItemConflict) -> bool:
    """Return whether the actor recorded an interest, and no one has yet been sent anything about it."""
    queued = [row for row in tx.lock_messages(meeting=entry.meeting) if row.data.get("conflict") == entry.id]
    return bool(queued) and all(row.is_held and row.data.get("recorded_by") == tx.act.person for row in queued)


def discard_receipts(tx: Transaction, entry: ItemConflict) -> None:
    held = list_held_receipts(tx, entry.meeting)
    tx.discard_held_messages([message.key for message in held if message.data["conflict"] == entry.id])


def release_receipts(tx: Transaction, meeting: str) -> None:
    if held := list_held_receipts(tx, meeting):
        tx.release_messages([message.key for message in held])
