"""What was dealt with at a meeting in another way is done on its agenda too."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.people.at_meeting import change, load_meeting, refresh_panel, unsettled
from storage.facts import ItemKind, ItemState, SittingState

if TYPE_CHECKING:
    from datetime import datetime

    from storage.transaction import Transaction


def tick(tx: Transaction, sitting: str, kind: ItemKind, about: str, now: datetime) -> None:
    """Mark the meeting's agenda item about this as done. If it is being taken, move on to the next."""
    house = load_meeting(tx, sitting)
    if house is None:
        return
    for item in (items := tx.items(sitting)):
        if item.kind is kind and item.decision == about and item.state is ItemState.ACCEPTED:
            tx.update_item(item.id, state=ItemState.DONE, settled_at=now)
            if house.sitting.item == item.id:
                left = [one for one in unsettled(items) if one.id != item.id]
                following = next((one for one in left if one.place > item.place), left[0] if left else None)
                house = change(tx, house, item=following.id if following else "")
    if house.sitting.state is SittingState.SITTING:
        refresh_panel(tx, house)
