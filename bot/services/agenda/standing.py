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
    """Return whether this is "Welcome and apologies", in those or other words, and not renamed as something else."""
    is_unrenamed = not item.title or find_standing(item.title) in (Standing.APOLOGIES, Standing.WELCOME)
    return item.standing == StandingItem.WELCOME and is_unrenamed


def complete_welcome(tx: Transaction, meeting: str) -> None:
    """Mark "Welcome and apologies" as taken if it comes first, because starting the meeting is that item.

    It gets no time, so that people who are marked present just after the start are not minuted as late.
    """
    first = next(iter(unsettled(tx.items(meeting))), None)
    if first is not None and is_welcome(first):
        tx.update_item(first.id, state=ItemState.DONE)
        tx.log(first.body, "slack:agenda:item-settled", {"item": first.id, "outcome": "done", "note": None})
