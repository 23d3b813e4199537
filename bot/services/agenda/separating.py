"""Take a sub-item out of its heading, because someone has said that it is separate business."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.parsing.agendas import SUB_ITEM
from bot.services.agenda.order import gather_parts, is_listed, place_item
from bot.services.agenda.sub_items import find_named_heading, follow_new_number, set_heading
from bot.services.matters.headings import list_parts
from bot.services.people.item_rulings import find_heading_entry
from bot.services.people.proxy_vote_receipts import tell_heading_voters
from bot.services.people.ruling_requests import forward_meeting_requests
from bot.services.record.ruling_notices import announce_earlier_ruling

if TYPE_CHECKING:
    from collections.abc import Sequence

    from storage.facts import AgendaItem
    from storage.transaction import Transaction


def separate_item(tx: Transaction, item: AgendaItem, before: Sequence[AgendaItem]) -> None:
    """The item's interests, rulings and confidentiality become its own. `before` is the agenda before this edit."""
    items = tx.items(item.meeting)
    shared = [entry for entry in tx.item_conflicts(item.meeting, item.id) if find_heading_entry(tx, item, entry)]
    family = {item.heading, *(part.id for part in list_parts(items, item.heading or ""))}
    named = find_named_heading(tx, item)
    set_heading(tx, item, None)
    if item.label == SUB_ITEM or (named is not None and named.id in family):
        _make_main_item(tx, item)
    follow_new_number(tx, item.id, before)
    tell_heading_voters(tx, item)
    for entry in shared:  # The heading's message can no longer change these rulings.
        announce_earlier_ruling(tx, item, entry)
    forward_meeting_requests(tx, item.meeting)


def _make_main_item(tx: Transaction, item: AgendaItem) -> None:
    """Drop the number and position that would put the item straight back under a heading."""
    tx.update_item(item.id, label=None)
    tx.log(item.body, "slack:agenda:item-edited", {"item": item.id, "label": None})
    if is_listed(item):
        place_item(tx, item)
        gather_parts(tx, item.meeting, {part.id for part in list_parts(tx.items(item.meeting), item.id)})
