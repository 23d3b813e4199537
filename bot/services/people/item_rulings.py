"""Find who rules on an interest in an agenda item."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.people.occasion import Occasion
from bot.services.people.presiding import choose_ruler

if TYPE_CHECKING:
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import ItemConflict
    from storage.transaction import Transaction


def asked_to_rule(tx: Transaction, house: MeetingFacts, conflict: ItemConflict) -> str | None:
    """Return who rules on an interest in an item, or None if no one can."""
    return choose_ruler(Occasion.for_item(tx, house, conflict.item), conflict).person
