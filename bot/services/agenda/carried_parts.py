"""Keep a sub-item under its heading when either is carried to another agenda."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.parsing.agendas import SUB_ITEM
from bot.services.agenda.items import is_automatic, is_withdrawn, lies_ahead
from bot.services.agenda.order import gather_parts, is_listed
from bot.services.agenda.sub_items import set_heading
from bot.services.matters.headings import find_scope
from bot.services.matters.labels import label_items
from storage.facts import ItemKind

if TYPE_CHECKING:
    from storage.facts import AgendaItem
    from storage.transaction import Transaction


def find_heading(tx: Transaction, item: AgendaItem) -> AgendaItem | None:
    """Return an item's heading. At a meeting that closed before headings were stored, its number says which."""
    heading = item.heading
    if not heading and item.label and (label := label_items(tx.items(item.meeting)).get(item.id)):
        heading = label.heading
    return tx.item(heading) if heading else None


def carry_heading(tx: Transaction, source: AgendaItem, successor: AgendaItem) -> None:
    """Give the item that continues `source` the same heading, although that may stay at the earlier meeting."""
    if not successor.heading and (heading := find_heading(tx, source)) is not None:
        if source.inherits_confidentiality and is_automatic(successor):
            tx.update_item(successor.id, inherits_confidentiality=True)
        set_heading(tx, successor, heading)


def restore_heading(tx: Transaction, item: AgendaItem) -> None:
    """Give an item about a decision the heading that it had on this agenda, if it moved away and has come back."""
    for earlier in tx.items(item.meeting) if item.decision else ():
        if is_withdrawn(earlier) and (earlier.kind, earlier.decision) == (item.kind, item.decision):
            carry_heading(tx, earlier, tx.item(item.id) or item)


def rejoin_headings(tx: Transaction, meeting: str) -> None:
    """Put each carried part under its heading's own item on this agenda, if the heading was carried here too."""
    items = [item for item in tx.items(meeting) if item.kind is ItemKind.MATTER and is_listed(item)]
    by_matter = {item.matter: item for item in items}
    listed = {item.id for item in items}
    joined = set()
    for item in items:
        if not item.heading or item.heading in listed or not lies_ahead(item):
            continue
        copies = (by_matter.get(above.matter) for above in find_scope(tx, item).headings)
        heading = next((copy for copy in copies if copy and copy.id != item.id), None)
        if heading is not None and heading not in find_scope(tx, item).headings:
            set_heading(tx, item, heading)
            if not item.label:
                tx.update_item(item.id, label=SUB_ITEM)
                joined.add(item.id)
    gather_parts(tx, meeting, joined)
