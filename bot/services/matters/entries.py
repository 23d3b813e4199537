"""Build the entry that a vote or an agenda item keeps for an interest in its matter."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from bot.services.common.visibility import WITHHELD
from storage.facts import Conflict, ItemConflict

if TYPE_CHECKING:
    from bot.services.matters.interests import MatterInterest
    from storage.transaction import Transaction


def choose_seat(declared_in: str, held: tuple[str, ...]) -> str:
    """Return the seat in which the person now counts, which is the first in `held`, or else where they declared."""
    return held[0] if held else declared_in


def copy_fields(tx: Transaction, interest: MatterInterest, *, is_confidential: bool) -> dict[str, Any]:
    """Return the fields of a new entry. Words that were declared in confidence stay out of a public occasion."""
    return {
        "team": tx.team,
        "id": tx.new_id(),
        "interest": interest.id,
        "declared_by": interest.declared_by,
        "declared_at": interest.declared_at,
        "kind": interest.kind,
        "nature": interest.nature if is_confidential or not _is_declared_in_confidence(tx, interest) else WITHHELD,
        "raised_by": interest.raised_by,
        "recorded_by": interest.recorded_by,
        "in_error": interest.in_error,
    }


def _is_declared_in_confidence(tx: Transaction, interest: MatterInterest) -> bool:
    on_decision, on_item = tx.get(Conflict, interest.id), tx.get(ItemConflict, interest.id)
    occasion = tx.decision(on_decision.decision) if on_decision else tx.item(on_item.item) if on_item else None
    return occasion is not None and occasion.confidential is not None
