"""The drafts of minutes that no correction accounts for, such as the one that follows a confirmation.

A draft's number is one more than these and the accepted corrections together.
"""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime
from typing import TYPE_CHECKING, Any

from bot.services.record.minutes_file import find_stored_data

if TYPE_CHECKING:
    from collections.abc import Mapping

    from storage.facts import Sitting
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class DraftUpdate:
    made: str
    """When it was made (ISO)."""
    corrections: int
    """How many corrections had been accepted by then."""

    @property
    def at(self) -> datetime:
        return datetime.fromisoformat(self.made)


def parse_updates(data: Mapping[str, Any]) -> tuple[DraftUpdate, ...]:
    """Read them from the event that stored a meeting's minutes."""
    return tuple(DraftUpdate(**update) for update in data.get("updates", ()))


def list_draft_updates(tx: Transaction, sitting: Sitting) -> tuple[DraftUpdate, ...]:
    data = find_stored_data(tx, sitting.body, sitting.meeting) if sitting.minutes_sent_at else None
    return parse_updates(data or {})
