"""Place in a meeting the ratifications that were answered before it was started in Quorate.

They count as its first business, so that they are judged on the same attendance list as the rest of it.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.agenda.order import is_listed
from bot.services.people.at_meeting import JUST_AFTER
from bot.services.people.item_times import list_item_times
from bot.services.people.stays import ARRIVED
from bot.services.record.outcomes import list_motions
from storage.facts import ItemKind

if TYPE_CHECKING:
    from collections.abc import Sequence
    from datetime import datetime

    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import AgendaItem, Presence, Ratification
    from storage.transaction import Transaction


def place_early_answers(tx: Transaction, meeting: MeetingFacts) -> list[tuple[AgendaItem, datetime]]:
    """Return each such item with a moment of its own. There are none until something else has happened."""
    began = meeting.sitting.began_at
    items = [item for item in tx.items(meeting.meeting.id) if item.kind is ItemKind.RATIFICATION and is_listed(item)]
    early = [item for item in items if began and item.settled_at and item.settled_at < began]
    opening = _find_opening(tx, meeting) if early else None
    if began is None or opening is None:
        return []
    return [(item, max(began, opening - index * JUST_AFTER)) for index, item in enumerate(reversed(early))]


def find_counting_time(tx: Transaction, meeting: MeetingFacts, decision: str) -> datetime | None:
    """Return the moment whose attendance counts on an early answer. None means the list as it now stands."""
    placed = (at for item, at in place_early_answers(tx, meeting) if item.decision == decision)
    return next(placed, None) or _find_opening(tx, meeting)


def _find_opening(tx: Transaction, meeting: MeetingFacts) -> datetime | None:
    """Return the last moment before the meeting finished an item, put a motion or closed."""
    began, items = meeting.sitting.began_at or meeting.meeting.held_at, tx.items(meeting.meeting.id)
    times = (at for item in items for at, _ in list_item_times(item, list_motions(tx, item), began))
    first = min(times, default=meeting.sitting.closed_at)
    return max(began, first - JUST_AFTER) if first else None


def map_reported(history: Sequence[Presence], answer: Ratification | None) -> dict[str, str]:
    """Return who was said to be present for an early answer, by seat. Only a correction takes them off it."""
    seats = answer.vote.present if answer is not None and answer.vote is not None else ()
    arrivals = (entry for entry in reversed(history) if entry.state in ARRIVED)
    return {entry.seat: entry.person for entry in arrivals if entry.seat in seats and not entry.correction}
