"""Fit the items that a revised agenda leaves out around its lines, which keep their numbers and their order."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.parsing.agendas import SUB_ITEM, is_whole_agenda
from bot.services.agenda.order import is_listed, store_order
from bot.services.agenda.outline import list_headings
from bot.services.matters.labels import get_sort_key, label_in_order, label_items, strip_marks
from storage.facts import ItemKind, StandingItem

if TYPE_CHECKING:
    from collections.abc import Collection, Mapping, Sequence

    from bot.rules.parsing.agendas import AgendaLine
    from storage.facts import AgendaItem
    from storage.transaction import Transaction


def is_revision(before: Sequence[AgendaItem], lines: Sequence[AgendaLine], pasted: Collection[str]) -> bool:
    """Return whether the lines repeat some of a numbered agenda, and are not just additions in no particular order."""
    repeated = [item.id in pasted for item in before if item.label and is_listed(item)]
    if not (any(repeated) and is_whole_agenda(lines)):
        return False
    if all(line.label in ("", SUB_ITEM) for line in lines):  # They would take the numbers off the whole agenda.
        return 2 * sum(repeated) > len(repeated)
    main = (line for line, heading in zip(lines, list_headings(lines), strict=True) if heading is None)
    keys = [key for line in main if (key := _get_key(line.label))]
    return keys == sorted(keys)


def arrange_revision(
    tx: Transaction, before: Sequence[AgendaItem], lines: Sequence[AgendaLine], pasted: Sequence[str]
) -> None:
    """Order Part I. `before` is the agenda as it was, and `pasted` has the ID of each line's item."""
    _release_numbers(tx, before, lines, pasted)
    items = tx.items(before[0].meeting)
    part_one = {item.id: item for item in items if is_listed(item) and item.confidential is None}
    headings = {item.id: item.heading for item in items}
    headings |= {
        ident: None if at is None else pasted[at] for ident, at in zip(pasted, list_headings(lines), strict=True)
    }
    ordered = [part_one[ident] for ident in pasted if ident in part_one]
    earlier: set[str] = set()
    for item in part_one.values():
        if item.id not in pasted:
            ordered.insert(_find_place(ordered, item, earlier, headings), item)
        earlier.add(item.id)
    store_order(tx, [*ordered, *(item for item in items if item.id not in part_one)])


def _release_numbers(
    tx: Transaction, before: Sequence[AgendaItem], lines: Sequence[AgendaLine], pasted: Sequence[str]
) -> None:
    """An item that is left out gives up its number if a line now has it, or its heading's number has changed."""
    old = {ident: label.cited for ident, label in label_items(before).items()}
    labels = zip(pasted, lines, label_in_order(tuple(line.label for line in lines)), strict=True)
    new = {ident: label.cited for ident, line, label in labels if line.label not in ("", SUB_ITEM)}
    renumbered = {ident for ident in pasted if old.get(ident) != new.get(ident)}
    for item in (item for item in before if item.label and item.id in old and item.id not in pasted):
        if not new or item.heading in renumbered or old[item.id] in new.values():
            renumbered.add(item.id)
            tx.update_item(item.id, label=SUB_ITEM if item.heading in old else None)


def _find_place(
    ordered: Sequence[AgendaItem], item: AgendaItem, earlier: Collection[str], headings: Mapping[str, str | None]
) -> int:
    """Return the index for an item that was left out. `earlier` has the IDs of those that came before it."""
    key = _get_key(item.label)
    if key and any(_get_key(other.label) for other in ordered) and not item.heading:
        lower = (other for other in ordered if not headings[other.id] and () < _get_key(other.label) < key)
        unnumbered = (other for other in ordered if other.id in earlier and not other.label)
        return _find_end(ordered, {other.id for other in lower} or {other.id for other in unnumbered}, headings)
    if any(other.id == item.heading for other in ordered):
        siblings = ((at, other) for at, other in enumerate(ordered) if headings[other.id] == item.heading)
        higher = (at for at, other in siblings if key and _get_key(other.label) > key)
        return next(higher, _find_end(ordered, {str(item.heading)}, headings))
    if item.standing == StandingItem.OTHER_BUSINESS:
        return len(ordered)
    if item.kind is ItemKind.MATTER and not item.label:
        closing = (at for at, other in enumerate(ordered) if other.standing == StandingItem.OTHER_BUSINESS)
        return next(closing, len(ordered))
    return _find_end(ordered, earlier, headings)


def _find_end(ordered: Sequence[AgendaItem], idents: Collection[str], headings: Mapping[str, str | None]) -> int:
    """Return the index after these items and all their sub-items."""
    family = set(idents)
    end = 0
    for at, item in enumerate(ordered, 1):
        if item.id in family or headings[item.id] in family:
            family.add(item.id)
            end = at
    return end


def _get_key(label: str | None) -> tuple[int, ...]:
    return get_sort_key(strip_marks(label or ""))
