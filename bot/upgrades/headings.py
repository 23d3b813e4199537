"""Store the headings of sub-items on the agendas of meetings that are not over."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.agenda.carried_parts import carry_heading, find_heading
from bot.services.agenda.items import is_automatic, lies_ahead
from bot.services.agenda.stranded_letters import list_earlier_headings
from bot.services.agenda.sub_items import set_heading
from storage.facts import ItemKind, SittingState

if TYPE_CHECKING:
    from collections.abc import Iterator

    from storage.facts import AgendaItem
    from storage.transaction import Transaction


def store_headings(tx: Transaction, body: str) -> None:
    meetings = _list_open_meetings(tx, body)
    for meeting in meetings:
        tx.lock_meeting(meeting)
    carried = [pair for meeting in meetings for pair in _list_carried_parts(tx, meeting)]
    numbered = [pair for meeting in meetings for pair in list_earlier_headings(tx, tx.items(meeting))]
    for source, copy in carried:
        carry_heading(tx, source, copy)
    for item, heading in numbered:
        set_heading(tx, item, heading)


def _list_open_meetings(tx: Transaction, body: str) -> list[str]:
    sittings = tx.sittings_at_hand(body)
    return [sitting.meeting for sitting in sittings if sitting.state in (SittingState.CALLED, SittingState.SITTING)]


def _list_carried_parts(tx: Transaction, meeting: str) -> Iterator[tuple[AgendaItem, AgendaItem]]:
    """Yield each earlier sub-item that has no stored heading, with its copy on this agenda."""
    for item in tx.items(meeting):
        if item.kind is ItemKind.MATTER and is_automatic(item) and lies_ahead(item) and not item.heading:
            earlier = (other for other in reversed(tx.matter_items(item.matter)) if other.meeting != meeting)
            parts = (other for other in earlier if not other.heading and find_heading(tx, other))
            if (source := next(parts, None)) is not None:
                yield source, item
