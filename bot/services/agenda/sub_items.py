"""Store which heading each sub-item is under. A number suggests it once, and safeguards then follow what is stored."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.rules.parsing.agendas import SUB_ITEM
from bot.services.agenda.confidential_parts import inherit_confidentiality
from bot.services.agenda.item_interests import apply_to_item
from bot.services.agenda.numbering import keep_sent_numbers, store_letters
from bot.services.agenda.order import fix_heading_number, gather_parts, is_listed
from bot.services.matters.headings import find_scope, list_parts
from bot.services.matters.interests import list_interests
from bot.services.matters.labels import find_by_number, is_part_of, is_relative, label_items, map_numbers, strip_marks
from storage.facts import ItemKind, ItemState
from storage.facts.acting import ProxyInstruction

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable, Mapping, Sequence

    from storage.facts import AgendaItem
    from storage.transaction import Transaction


def set_heading(tx: Transaction, item: AgendaItem, heading: AgendaItem | None) -> None:
    """Make an item a part of `heading`, or a main item. It and its own parts take the heading's safeguards.

    Nothing else changes `AgendaItem.heading`.
    """
    ident = heading.id if heading else None
    if ident == item.heading or item.id in _map_lineage(tx, heading):
        return
    tx.update_item(item.id, heading=ident)
    tx.log(item.body, "slack:agenda:item-edited", {"item": item.id, "heading": ident})
    inherit_confidentiality(tx, item.id, ident)
    if any(list_interests(tx, above.matter) for above in _map_lineage(tx, heading).values()):
        for part in (tx.item(item.id) or item, *list_parts(tx.items(item.meeting), item.id)):
            apply_to_item(tx, part, announce=False)


def list_unstored(items: Sequence[AgendaItem]) -> list[tuple[AgendaItem, AgendaItem]]:
    """Return each item that has no stored heading although its number puts it under one, with that heading."""
    by_id, labels = {item.id: item for item in items}, label_items(items)
    named = (item for item in items if item.id in labels and (item.label or item.kind is ItemKind.MATTER))
    numbers = map_numbers({item.id: labels[item.id] for item in named})
    headings = {ident: label.heading for ident, label in labels.items()}
    for item in items:
        if item.state is ItemState.PROPOSED and item.label:
            number = strip_marks(item.label)
            headings[item.id] = find_by_number(number, numbers, is_legacy=not item.has_current_numbering)
            numbers[number] = item.id
    return [(item, by_id[heading]) for item in items if not item.heading and (heading := headings.get(item.id))]


def adopt_current_numbering(tx: Transaction, meeting: str) -> None:
    """Call this before changing an agenda, so that no item from before 0.6.0 newly gets a number such as 3A.

    Nor does one from before 0.7.0 newly get a number among typed ones. An item that already has such a number keeps
    it, until someone numbers it.
    """
    items = tx.items(meeting)
    labels = label_items(items)
    for item in (item for item in items if item.id in labels and not item.has_current_numbering):
        trial = (replace(other, has_current_numbering=True) if other is item else other for other in items)
        if label_items(trial) == labels:
            tx.update_item(item.id, has_current_numbering=True)
    for item in (item for item in items if item.can_be_unnumbered is None):
        trial = (replace(other, can_be_unnumbered=True) if other is item else other for other in items)
        if label_items(trial) == labels:
            tx.update_item(item.id, can_be_unnumbered=True)


def store_headings(tx: Transaction, meeting: str) -> None:
    """Give a heading to each item whose number has newly put it under one. Call this after adding or numbering one."""
    for item, heading in list_unstored(tx.items(meeting)):
        if not heading.label:
            fix_heading_number(tx, tx.items(meeting), item)
        set_heading(tx, item, heading)
    store_letters(tx, meeting)


def store_added_heading(tx: Transaction, item: AgendaItem) -> None:
    """Give a new item the heading that its typed number names, and put it there."""
    if item.label:
        fix_heading_number(tx, [other for other in tx.items(item.meeting) if other.id != item.id], item)
    store_headings(tx, item.meeting)
    gather_parts(tx, item.meeting, {item.id})


def store_pasted_headings(
    tx: Transaction, meeting: str, pasted: Mapping[str, str | None], kept: Collection[str]
) -> None:
    """Store the heading that each item's line was under. `pasted` has their IDs, in the order of those lines.

    Those in `kept` stay under the headings that they have.
    """
    by_id = {item.id: item for item in tx.items(meeting)}
    for ident, heading in pasted.items():
        item = by_id[ident]
        if ident in kept:
            tx.update_item(ident, label=item.label or SUB_ITEM)
        elif heading:
            _change_heading(tx, item, by_id[heading])
        elif item.heading and (item.label or item.heading in pasted):
            _change_heading(tx, item, find_named_heading(tx, item))
    store_headings(tx, meeting)
    # Part I is already in the order of the lines.
    confidential = {item.id for item in tx.items(meeting) if item.confidential and item.id in pasted}
    gather_parts(tx, meeting, {*confidential, *kept})


def can_renumber(tx: Transaction, item: AgendaItem, number: str | None) -> bool:
    """Return False if the number names another heading with safeguards, while the item must keep its present one."""
    return not item.heading or can_put_under(tx, item, find_named_heading(tx, replace(item, label=number)))


def can_put_under(tx: Transaction, item: AgendaItem, named: AgendaItem | None) -> bool:
    """Return False if the item would be listed under a heading whose safeguards it can't take without losing others."""
    if not item.heading or named is None or named.id == item.heading:
        return True
    present = tx.item(item.heading)
    return not (_loses_safeguards(tx, item, present, named) and _loses_safeguards(tx, item, named, present))


def must_keep_heading(tx: Transaction, item: AgendaItem, named: AgendaItem | None) -> bool:
    """Return whether an item that is numbered under `named` would stay under its heading, for its safeguards."""
    return bool(item.heading) and _loses_safeguards(tx, item, tx.item(item.heading or ""), named)


def would_spread_safeguards(tx: Transaction, item: AgendaItem, number: str | None) -> bool:
    """Return whether a number would give an item new parts while it stays under a heading that it does not name."""
    renumbered = replace(item, label=number)
    items = [renumbered if other.id == item.id else other for other in tx.items(item.meeting)]
    gains_parts = any(heading.id == item.id for _, heading in list_unstored(items))
    return gains_parts and must_keep_heading(tx, item, find_named_heading(tx, renumbered))


def follow_new_number(tx: Transaction, item_id: str, before: Sequence[AgendaItem]) -> None:
    """Renumber an item's parts to match it, and give it the heading that it now names. `before` is the old agenda."""
    tx.update_item(item_id, has_current_numbering=True)
    item = tx.item(item_id)
    if item is None:
        return
    if item.label:
        keep_sent_numbers(tx, item.meeting, before)
    fix_heading_number(tx, before, item)
    _change_heading(tx, item, find_named_heading(tx, item))
    _renumber_parts(tx, item, before)
    store_headings(tx, item.meeting)


def _renumber_parts(tx: Transaction, heading: AgendaItem, before: Sequence[AgendaItem]) -> None:
    old, new = label_items(before).get(heading.id), label_items(tx.items(heading.meeting)).get(heading.id)
    if old is None or new is None or not (heading.label and old.is_numbered and new.is_numbered):
        return
    for part in list_parts(before, heading.id):
        if part.label and part.label.startswith(old.cited) and is_part_of(strip_marks(part.label), old.cited):
            number = new.cited + part.label.removeprefix(old.cited)
            tx.update_item(part.id, label=number)
            tx.log(part.body, "slack:agenda:item-edited", {"item": part.id, "label": number})


def find_named_heading(tx: Transaction, item: AgendaItem) -> AgendaItem | None:
    """Return the heading that an item's number names, whichever is stored. A letter or a bullet names no new one."""
    items = tx.items(item.meeting)
    present = next((other for other in items if other.id == item.heading and is_listed(other)), None)
    if present is not None and is_relative(item.label, [other.label for other in items]):
        return present
    unstored = list_unstored([replace(item, heading=None) if other.id == item.id else other for other in items])
    return next((heading for part, heading in unstored if part.id == item.id), None)


def _change_heading(tx: Transaction, item: AgendaItem, heading: AgendaItem | None) -> None:
    """Follow what someone typed, unless the item would leave a safeguard behind."""
    present = tx.item(item.heading) if item.heading else None
    if heading is None and present is not None and present.meeting != item.meeting:
        return
    if not _loses_safeguards(tx, item, present, heading):
        set_heading(tx, item, heading)
    elif heading is not None and heading.confidential is not None:
        inherit_confidentiality(tx, item.id, heading.id)


def _loses_safeguards(tx: Transaction, item: AgendaItem, old: AgendaItem | None, new: AgendaItem | None) -> bool:
    """An earlier meeting's heading doesn't count, because the item brought its interests and confidentiality along."""
    if old is None:
        return False
    kept = _map_lineage(tx, new)
    left = (heading for heading in _map_lineage(tx, old).values() if heading.id not in kept)
    return _has_safeguards(tx, (heading for heading in left if heading.meeting == item.meeting))


def _has_safeguards(tx: Transaction, items: Iterable[AgendaItem]) -> bool:
    return any(
        item.confidential is not None
        or list_interests(tx, item.matter)
        or any(instruction.item == item.id for instruction in tx.all(ProxyInstruction, meeting=item.meeting))
        for item in items
    )


def _map_lineage(tx: Transaction, item: AgendaItem | None) -> dict[str, AgendaItem]:
    """Return an item and its headings as they are now, by ID."""
    item = tx.item(item.id) if item else None
    return {} if item is None else {above.id: above for above in (item, *find_scope(tx, item).headings)}
