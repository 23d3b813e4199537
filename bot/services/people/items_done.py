"""Mark an agenda item as done when its business was completed in another way."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.people.at_meeting import load_meeting, unsettled
from bot.services.people.sitting_changes import change
from storage.facts import ItemKind, ItemState

if TYPE_CHECKING:
    from datetime import datetime

    from storage.transaction import Transaction


def tick(tx: Transaction, sitting: str, kind: ItemKind, about: str, now: datetime) -> None:
    """Mark the meeting's agenda item about this as done. If it is being taken, move on to the next."""
    meeting = load_meeting(tx, sitting)
    if meeting is None:
        return
    for item in (items := tx.items(sitting)):
        if item.kind is kind and item.decision == about and item.state is ItemState.ACCEPTED:
            tx.update_item(item.id, state=ItemState.DONE, settled_at=now)
            if meeting.sitting.item == item.id:
                left = [entry for entry in unsettled(items) if entry.id != item.id]
                following = next((entry for entry in left if entry.place > item.place), left[0] if left else None)
                meeting = change(tx, meeting, item=following.id if following else "")
