"""The standing items at the meeting itself. They take no motions and are never carried to another meeting."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.people.at_meeting import unsettled
from storage.facts import ItemState, StandingItem

if TYPE_CHECKING:
    from storage.transaction import Transaction


def complete_welcome(tx: Transaction, meeting: str) -> None:
    """Mark "Welcome and apologies" as taken if it comes first, because starting the meeting is that item.

    It gets no time, so that people who are marked present just after the start are not minuted as late.
    """
    first = next(iter(unsettled(tx.items(meeting))), None)
    if first is not None and first.standing == StandingItem.WELCOME and not first.title:
        tx.update_item(first.id, state=ItemState.DONE)
        tx.log(first.body, "slack:agenda:item-settled", {"item": first.id, "outcome": "done", "note": None})
