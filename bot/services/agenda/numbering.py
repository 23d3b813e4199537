"""Store what keeps an item's name the same once people may have seen it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.matters.labels import has_own_numbering, label_items
from storage.facts import SittingState

if TYPE_CHECKING:
    from collections.abc import Sequence

    from storage.facts import AgendaItem
    from storage.transaction import Transaction


def store_letters(tx: Transaction, meeting: str) -> None:
    """Call this after adding, numbering or hiding an item, so that no later change gives its letter to another."""
    items = tx.items(meeting)
    confidential = {item.id: item for item in items if item.confidential is not None}
    for ident, label in label_items(items).items() if confidential else ():
        item = confidential.get(ident)
        if item is None or label.is_numbered:
            continue
        # A paste hides a part before its heading, which then names it.
        is_spare = label.heading in confidential and item.notified_at is None
        letter = None if is_spare else label.letter or None
        if letter != item.letter:
            tx.update_item(ident, letter=letter)


def keep_sent_numbers(tx: Transaction, meeting: str, before: Sequence[AgendaItem]) -> None:
    """Call this when one item is given a number, so that an agenda that is in use keeps those that Quorate gave it.

    `before` is the agenda without that number.
    """
    sitting = tx.sitting(meeting)
    is_draft = sitting is None or (sitting.agenda_agreed_at is None and sitting.state is SittingState.CALLED)
    if is_draft or has_own_numbering(before):
        return
    for item in (item for item in before if item.can_be_unnumbered is not False):
        tx.update_item(item.id, can_be_unnumbered=False)
