"""Tell people that a ruling from an earlier occasion applies again, or that it no longer bars a seat."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.common.messages import notify_about_body
from bot.services.matters.interests import get_interest_id
from bot.services.matters.ruling_sources import find_recorder
from bot.services.people.confidence import decision_told, item_told
from bot.services.people.item_rulings import find_ruler
from storage.facts import Conflict, Decision, ItemKind, ItemState

if TYPE_CHECKING:
    from storage.facts import AgendaItem, ItemConflict
    from storage.transaction import Transaction


def announce_earlier_ruling(tx: Transaction, occasion: Decision | AgendaItem, entry: Conflict | ItemConflict) -> None:
    """Tell a member that they are still ruled out, and tell the person who can change that."""
    if entry.ruling is None or not entry.ruling.recuses:
        return
    holder = tx.holders(occasion.body).get(entry.seat)
    was_holder = any(
        elector.person == entry.declared_by
        for decision in tx.matter_decisions(occasion.matter)
        for elector in tx.electorate(decision.id)
    )
    is_member = entry.declared_by in tx.holders(occasion.body).values()
    if is_member:
        _notify(tx, occasion, entry, entry.declared_by, own=True)
    successor = holder if was_holder and not is_member else None
    if (ruler := find_ruler(tx, entry)) is not None:
        _notify(tx, occasion, entry, ruler, successor=successor)


def announce_predecessors_ruling(
    tx: Transaction, decision: Decision, conflict: Conflict, successor: str | None
) -> None:
    """Tell the person who rules that a member who was ruled out has been succeeded by someone who can vote."""
    if conflict.ruling is not None and conflict.ruling.recuses and (ruler := find_ruler(tx, conflict)) is not None:
        _notify(tx, decision, conflict, ruler, successor=successor)


def _notify(
    tx: Transaction,
    occasion: Decision | AgendaItem,
    entry: Conflict | ItemConflict,
    person: str,
    *,
    own: bool = False,
    successor: str | None = None,
) -> None:
    body = tx.body(occasion.body)
    if body is None or entry.ruling is None or entry.ruled_at is None:
        return
    shown = decision_told(tx, occasion, person) if isinstance(occasion, Decision) else item_told(tx, occasion, person)
    terms = tx.terms(body.terms)
    data: dict[str, object] = {
        "conflict": entry.id,
        "title": shown.title,
        "confidential": occasion.confidential is not None,
        "person": entry.declared_by,
        "ruling": entry.ruling.value,
        "by": entry.ruled_by,
        "ruled_at": entry.ruled_at.isoformat(),
        **({"entered_by": recorder} if (recorder := find_recorder(tx, entry, occasion.matter)) else {}),
        "own": own,
        **({"directors": True} if terms.is_left_to_directors(entry.seat) else {}),
        "successor": successor,
        "words": dict(terms.words),
        "zone": terms.time_zone,
    }
    if isinstance(entry, Conflict):
        notify_about_body(tx, "earlier-ruling", body, person, f"{entry.id}:{successor or ''}", data=data)
        return
    # One message lists all of an agenda's items under this ruling, and is edited as more are added.
    items = _map_ruled_items(tx, entry)
    data |= {
        "items": [{"conflict": ident, "title": item_told(tx, item, person).title} for ident, item in items.items()],
        "confidential": any(item.confidential is not None for item in items.values()),
    }
    about = f"{entry.meeting}:{get_interest_id(entry)}:{entry.ruling.value}:{successor or ''}"
    notify_about_body(tx, "earlier-ruling", body, person, about, data=data, anew=True)


def _map_ruled_items(tx: Transaction, entry: ItemConflict) -> dict[str, AgendaItem]:
    """Return the items on an entry's agenda that have the same ruling on its interest, by their own entry's ID."""
    alike = {
        other.item: other.id
        for other in tx.item_conflicts(entry.meeting)
        if get_interest_id(other) == get_interest_id(entry) and other.ruling is entry.ruling
    }
    items = (item for item in tx.items(entry.meeting) if item.id in alike and item.kind is ItemKind.MATTER)
    return {alike[item.id]: item for item in items if item.state is not ItemState.NOT_TAKEN}
