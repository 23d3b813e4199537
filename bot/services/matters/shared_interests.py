"""The interests that a heading shares with its parts.

A part's matter takes on each interest in its heading, so keeps it wherever the part goes, and can have its own ruling.
A motion under the heading borrows the interests of the parts that it covers, which never pass on to another part.
"""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.rules.facts.record import Channel, Ruling
from bot.services.matters.headings import find_motion_scope, find_scope, list_parts
from bot.services.matters.interests import has_interest, list_interests
from storage.facts import InError

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable

    from bot.services.matters.interests import MatterInterest
    from storage.facts import AgendaItem, Decision
    from storage.transaction import Transaction

_BY_STRICTNESS = (Ruling.TAKE_PART, None, Ruling.SEND_ALTERNATE, Ruling.SPEAK, Ruling.WITHDRAW)


def list_item_interests(
    tx: Transaction, item: AgendaItem, covers: Collection[str] | None = None
) -> tuple[MatterInterest, ...]:
    """Return the interests that a motion under this item would start with. `covers` is as in `find_scope`."""
    scope = find_scope(tx, item, covers)
    interests = _map_own_interests(tx, item)
    for heading in scope.headings:
        for interest in list_interests(tx, heading.matter):
            if interest.part is None and interest.in_error is not InError.AGREED:
                interests.setdefault(interest.id, replace(interest, in_error=None))
    return _add_covered(tx, interests, scope.parts)


def list_decision_interests(tx: Transaction, decision: Decision) -> tuple[MatterInterest, ...]:
    """Return the interests in a decision's matter. Under a heading, they depend on the parts that it covers."""
    tabled = tx.tabled(decision.id) if decision.channel is Channel.MEETING else None
    if tabled is None or tabled.covers is None:
        return list_interests(tx, decision.matter)
    scope = find_motion_scope(tx, tabled)
    return _add_covered(tx, _map_own_interests(tx, scope.item), scope.parts)


def list_current_interests(tx: Transaction, decision: Decision) -> tuple[MatterInterest, ...]:
    """Return the interests that a closed decision would have if it were put now. Its headings may have gained some."""
    tabled = tx.tabled(decision.id) if decision.channel is Channel.MEETING else None
    item = tx.item(tabled.item) if tabled else None
    inherited = list_item_interests(tx, item, (tabled.covers or "").split()) if tabled and item else ()
    return tuple({interest.id: interest for interest in (*inherited, *list_decision_interests(tx, decision))}.values())


def has_stake(tx: Transaction, motion: Decision, person: str) -> bool:
    """Return whether someone has an interest in a motion, or in a part of its item that they could leave out of it."""
    tabled = tx.tabled(motion.id)
    parts = [] if tabled is None or tabled.covers is None else list_parts(tx.items(tabled.meeting), tabled.item)
    return any(has_interest(tx, matter, person) for matter in (motion.matter, *(part.matter for part in parts)))


def _map_own_interests(tx: Transaction, item: AgendaItem) -> dict[str, MatterInterest]:
    """Leave out what an earlier motion borrowed from a part, unless the heading has come back without that part."""
    interests = list_interests(tx, item.matter)
    return {interest.id: interest for interest in interests if not _is_borrowed(tx, item, interest)}


def _is_borrowed(tx: Transaction, item: AgendaItem, interest: MatterInterest) -> bool:
    source = tx.item(interest.part) if interest.part else None
    return source is not None and any(
        part.matter == source.matter for part in list_parts(tx.items(item.meeting), item.id)
    )


def _add_covered(
    tx: Transaction, interests: dict[str, MatterInterest], parts: Iterable[AgendaItem]
) -> tuple[MatterInterest, ...]:
    """Add the parts' interests. If one interest has several rulings, the strictest applies."""
    for part in parts:
        for interest in _map_own_interests(tx, part).values():
            known = interests.get(interest.id)
            if known is None:
                interests[interest.id] = replace(interest, part=part.id)
            elif _BY_STRICTNESS.index(interest.ruling) > _BY_STRICTNESS.index(known.ruling):
                interests[interest.id] = replace(interest, part=known.part)
    return tuple(interests.values())


def list_part_matters(tx: Transaction, matter: str) -> list[str]:
    """Return the matters that have been a part of this one on any agenda."""
    parts = (part for item in tx.matter_items(matter) for part in list_parts(tx.items(item.meeting), item.id))
    return list(dict.fromkeys(part.matter for part in parts if part.matter != matter))


def list_heading_matters(tx: Transaction, matter: str) -> list[str]:
    """Return the matters that this one has been a part of on any agenda."""
    headings = (heading for item in tx.matter_items(matter) for heading in find_scope(tx, item).headings)
    return list(dict.fromkeys(heading.matter for heading in headings if heading.matter != matter))


def list_ruled_matters(tx: Transaction, matter: str, interest: str) -> list[str]:
    """Return the matters that a ruling reaches: its own, its parts, and any heading that borrowed the interest."""
    parts = [
        part for part in list_part_matters(tx, matter) if any(held.id == interest for held in list_interests(tx, part))
    ]
    headings = [
        heading
        for heading in list_heading_matters(tx, matter)
        if any(held.id == interest and held.part for held in list_interests(tx, heading))
    ]
    return [matter, *parts, *headings]
