"""The order of an agenda: Part I, then Part II, then whatever is not on it. An item's number is its position."""

from __future__ import annotations

from typing import TYPE_CHECKING

from storage.facts import ItemKind, ItemState, SittingState, StandingItem

if TYPE_CHECKING:
    from collections.abc import Sequence

    from storage.facts import AgendaItem
    from storage.transaction import Transaction


def is_listed(item: AgendaItem) -> bool:
    """Return whether an item is on the agenda, rather than awaiting agreement or left off."""
    return item.state not in (ItemState.PROPOSED, ItemState.NOT_TAKEN)


def list_part(items: Sequence[AgendaItem], item: AgendaItem) -> list[AgendaItem]:
    """Return the listed items that are in the same part as `item`, in order."""
    return [other for other in items if _get_group(other) == _get_group(item)]


def place_item(tx: Transaction, item: AgendaItem) -> None:
    """Put an item that has joined or left a part in its usual position there.

    Once the meeting has begun, the business before "Any other business" keeps its numbers.
    """
    sitting, items = tx.sitting(item.meeting), tx.items(item.meeting)
    item = next(other for other in items if other.id == item.id)
    if sitting is not None and sitting.state is not SittingState.CALLED:
        if sitting.state is SittingState.SITTING and item.state is ItemState.ACCEPTED and item.confidential is None:
            _place_before_other_business(tx, items, item)
        return
    others = sorted((other for other in items if other.id != item.id), key=_get_group)
    position = sum(_get_group(other) <= _get_group(item) for other in others)
    opening = [index + 1 for index, other in enumerate(others[:position]) if _is_opening_item(other)]
    if _is_opening_item(item) and item.confidential is None:
        position = max(opening, default=0)
    elif position and (last := others[position - 1]).standing == StandingItem.OTHER_BUSINESS:
        position -= _get_group(last) == _get_group(item)
    store_order(tx, [*others[:position], item, *others[position:]])


def _place_before_other_business(tx: Transaction, items: Sequence[AgendaItem], item: AgendaItem) -> None:
    """Put a new item before "Any other business", if that ends Part I and has not been finished."""
    others = [other for other in items if other.id != item.id]
    earlier = [other for other in others if _get_group(other) == 0 and other.place < item.place]
    if not earlier or (last := earlier[-1]).standing != StandingItem.OTHER_BUSINESS:
        return
    if last.state is ItemState.ACCEPTED:
        position = others.index(last)
        store_order(tx, [*others[:position], item, *others[position:]])


def move_within_part(tx: Transaction, item: AgendaItem, index: int) -> bool:
    """Move an item to a zero-based position in its part. Return whether the order changed."""
    items = sorted(tx.items(item.meeting), key=_get_group)
    part = list_part(items, item)
    start = items.index(part[0])
    others = [other for other in items if other.id != item.id]
    position = start + min(max(index, 0), len(part) - 1)
    return store_order(tx, [*others[:position], item, *others[position:]])


def store_order(tx: Transaction, items: Sequence[AgendaItem]) -> bool:
    """Give all of a meeting's items these places. Return whether any changed."""
    moved = [(item.id, place) for place, item in enumerate(items, 1) if item.place != place]
    for item_id, place in moved:
        tx.update_item(item_id, place=place)
    return bool(moved)


def _get_group(item: AgendaItem) -> int:
    if item.state is ItemState.NOT_TAKEN:
        return 3
    return 2 if item.state is ItemState.PROPOSED else int(item.confidential is not None)


def _is_opening_item(item: AgendaItem) -> bool:
    is_formal = item.kind in (ItemKind.DECLARATIONS, ItemKind.MINUTES)
    return is_listed(item) and (is_formal or item.standing in (StandingItem.WELCOME, StandingItem.MATTERS_ARISING))
