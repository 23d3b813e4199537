"""Number a committee's actions through each year, as minutes and agendas cite them."""

from __future__ import annotations

import json
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

if TYPE_CHECKING:
    from collections.abc import Iterable

    from storage.facts import ActionPoint
    from storage.transaction import Transaction

MARKED, OPENED = "slack:agenda:item-confidential", "slack:agenda:item-open"
REMOVED = "slack:action:removed"


def number_actions(tx: Transaction, body: str, zone: str) -> dict[str, str]:
    """Return each action's number by its ID. Confidential ones have their own series, so no gap reveals them."""
    actions = _list_numbered(tx, body)
    confidential = _find_second_series(tx, body, actions) if actions else frozenset()
    public = numbered(tuple(action for action in actions if action.id not in confidential), zone)
    private = numbered(tuple(action for action in actions if action.id in confidential), zone)
    return public | {action: number.replace("/", "/C") for action, number in private.items()}


def is_number_fixed(tx: Transaction, action: ActionPoint) -> bool:
    """Return whether minutes that were sent may cite this action's number, or a later one."""
    return any(event.at >= action.entered_at for event in tx.stored_minutes_events(action.body))


def _list_numbered(tx: Transaction, body: str) -> tuple[ActionPoint, ...]:
    """A removed action leaves a gap only if its number was fixed by then."""
    actions = tx.all_actions(body)
    if all(action.removed_at is None for action in actions):
        return actions
    removals = (json.loads(entry.bytes)["data"] for entry in tx.entries_of(body, REMOVED))
    freed = {removal["action"] for removal in removals if not removal["keeps_number"]}
    return tuple(action for action in actions if action.id not in freed)


def find_confidential(tx: Transaction, actions: Iterable[ActionPoint]) -> frozenset[str]:
    """Return the IDs of the actions whose agenda items are confidential."""
    items = {action.id: action.item for action in actions if action.item}
    item_ids = set(items.values())
    tx.together("agendaitems", item_ids)
    private = {item.id for item in filter(None, map(tx.item, item_ids)) if item.confidential is not None}
    return frozenset(action for action, item in items.items() if item in private)


def _find_second_series(tx: Transaction, body: str, actions: tuple[ActionPoint, ...]) -> frozenset[str]:
    """Return the IDs of the actions that are numbered as confidential.

    Approval fixes the numbers, so an item that was marked or opened up afterwards counts as it did before.
    """
    confidential = {item.id for item in tx.confidential_items(body)}
    changes = [*tx.entries_of(body, MARKED), *tx.entries_of(body, OPENED)]
    for entry in sorted(changes, key=lambda entry: entry.seq, reverse=True):
        data = json.loads(entry.bytes)["data"]
        item = tx.item(data["item"])
        sitting = tx.sitting(item.meeting) if item else None
        if sitting is not None and sitting.minutes_approved_at is not None and entry.at > sitting.minutes_approved_at:
            was_confidential = data.get("was_confidential", entry.type == OPENED)
            (confidential.add if was_confidential else confidential.discard)(data["item"])
    return frozenset(action.id for action in actions if action.item in confidential)


def numbered(actions: tuple[ActionPoint, ...], zone: str) -> dict[str, str]:
    """Return a permanent number, such as 27/4, for each action by its ID. The count restarts each year.

    Actions imported from before the body used Quorate get no number.
    """
    numbers: dict[str, str] = {}
    count: dict[int, int] = {}
    for action in sorted(
        (action for action in actions if not action.earlier), key=lambda action: (action.entered_at, action.id)
    ):
        year = action.entered_at.astimezone(ZoneInfo(zone)).year % 100
        count[year] = count.get(year, 0) + 1
        numbers[action.id] = f"{year:02}/{count[year]}"
    return numbers
