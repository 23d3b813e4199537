"""Find who rules on an interest in an agenda item, and until when."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.matters.interests import get_interest_id, list_entries
from bot.services.people.occasion import Occasion
from bot.services.people.presiding import choose_ruler
from storage.facts import AgendaItem, ItemConflict, ItemKind, ItemState, SittingState

if TYPE_CHECKING:
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.transaction import Transaction


def asked_to_rule(tx: Transaction, house: MeetingFacts, conflict: ItemConflict) -> str | None:
    """Return who rules on an interest in an item, or None if no one can."""
    return choose_ruler(Occasion.for_item(tx, house, conflict.item), conflict).person


def is_open_to_ruling(tx: Transaction, meeting: MeetingFacts, item: AgendaItem, entry: ItemConflict) -> bool:
    """Return whether an interest can still be ruled on under this item.

    A ratification may be recorded after its meeting, so stays open until then, or until a later item takes over.
    """
    is_ahead = meeting.sitting.state in (SittingState.CALLED, SittingState.SITTING)
    if is_ahead and item.state in (ItemState.PROPOSED, ItemState.ACCEPTED):
        return True
    if item.kind is not ItemKind.RATIFICATION or tx.ratification(item.decision) is not None:
        return False
    on_items = [
        row.id for row in list_entries(tx, item.matter, get_interest_id(entry)) if isinstance(row, ItemConflict)
    ]
    return entry.id not in on_items[:-1]
