"""The standing items at the meeting itself. They take no motions and are never carried to another meeting."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.parsing.agendas import Standing, find_standing
from bot.services.people.at_meeting import unsettled
from storage.facts import ItemState, StandingItem

if TYPE_CHECKING:
    from storage.facts import AgendaItem
    from storage.transaction import Transaction


def is_welcome(item: AgendaItem) -> bool:
    """Return whether this is "Welcome and apologies", or the line that was pasted for it, and was not renamed since."""
    return item.standing == StandingItem.WELCOME and item.renamed_at is None


def is_place_for_minutes(item: AgendaItem) -> bool:
    """Return whether an item holds the place of the next minutes to approve. Matters arising alone does not."""
    is_unrenamed = item.standing == StandingItem.MATTERS_ARISING and item.renamed_at is None
    return is_unrenamed and find_standing(item.title) is not Standing.MATTERS_ARISING


def complete_welcome(tx: Transaction, meeting: str) -> None:
    """Mark "Welcome and apologies" as taken if it comes first, because starting the meeting is that item.

    It gets no time, so that people who are marked present just after the start are not minuted as late.
    """
    first = next(iter(unsettled(tx.items(meeting))), None)
    if first is not None and is_welcome(first):
        tx.update_item(first.id, state=ItemState.DONE)
        tx.log(first.body, "slack:agenda:item-settled", {"item": first.id, "outcome": "done", "note": None})
