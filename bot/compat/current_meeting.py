"""A meeting query of earlier releases that the product no longer calls."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.read_models.meetings import MeetingsQuery, meetings_listed, pick_likeliest

if TYPE_CHECKING:
    from bot.services.read_models.meeting import MeetingBrief
    from storage.transaction import Transaction


def current_meeting(tx: Transaction, query: MeetingsQuery) -> MeetingBrief | None:
    """Return the meeting in progress, or else the next one, or else the last."""
    return pick_likeliest(meetings_listed(tx, query))
