"""Keep a sub-item under its heading when either is carried to another agenda."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.parsing.agendas import SUB_ITEM
from bot.services.agenda.items import is_automatic, is_withdrawn, lies_ahead
from bot.services.agenda.order import gather_parts, is_listed
from bot.services.agenda.sub_items import set_heading
from bot.services.matters.headings import find_scope
from bot.services.matters.interests import list_interests
from bot.services.matters.labels import label_items
from storage.facts import ItemKind, ItemState, StandingItem

if TYPE_CHECKING:
    from collections.abc import Sequence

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
    agenda = [item for item in tx.items(meeting) if is_listed(item)]
    items = [item for item in agenda if item.kind is ItemKind.MATTER]
    by_matter = {item.matter: item for item in items}
    listed = {item.id for item in agenda}
    joined = set()
    for item in items:
        if not item.heading or item.heading in listed or not lies_ahead(item):
            continue
        earlier = find_scope(tx, item).headings
        copies = (by_matter.get(above.matter) or _find_standing_item(tx, item, above, agenda) for above in earlier)
        heading = next((copy for copy in copies if copy and copy.id != item.id), None)
        if heading is not None and heading not in find_scope(tx, item).headings:
            set_heading(tx, item, heading)
            if not item.label:
                tx.update_item(item.id, label=SUB_ITEM)
                joined.add(item.id)
    gather_parts(tx, meeting, joined)


def _find_standing_item(
    tx: Transaction, part: AgendaItem, heading: AgendaItem, agenda: Sequence[AgendaItem]
) -> AgendaItem | None:
    """Return this agenda's own item for a standing heading that was not finished, because that is never copied.

    A part that would lose an interest by changing its heading keeps the earlier one.
    """
    if heading.kind is ItemKind.MATTER or heading.state not in (ItemState.ACCEPTED, ItemState.DEFERRED):
        return None
    if not (heading.has_current_numbering and is_automatic(part)):
        return None
    ahead = [item for item in agenda if lies_ahead(item)]
    purpose = (heading.kind, heading.standing, heading.decision)
    same = [item for item in ahead if (item.kind, item.standing, item.decision) == purpose]
    if heading.standing == StandingItem.MATTERS_ARISING:
        same += [item for item in ahead if item.kind is ItemKind.MINUTES]
    with_interests = {above.matter for above in find_scope(tx, part).headings if list_interests(tx, above.matter)}
    return next((item for item in same if with_interests <= {item.matter}), None)
