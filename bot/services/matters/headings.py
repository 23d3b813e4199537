"""Find the agenda items whose safeguards apply to a piece of business. A heading includes its parts."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.services.matters.labels import label_items
from storage.facts import ItemKind, ItemState

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable, Sequence

    from storage.facts import AgendaItem, Decision, Tabled
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True)
class Scope:
    """An agenda item, with the other items whose safeguards a motion under it takes."""

    item: AgendaItem
    headings: tuple[AgendaItem, ...] = ()
    """The items that it is a part of, nearest first."""
    parts: tuple[AgendaItem, ...] = ()
    """Those of its own parts that the motion covers."""

    @property
    def confidential(self) -> str | None:
        """Why the motion is confidential, or None. A part already has its heading's reason."""
        return next((item.confidential for item in (self.item, *self.parts) if item.confidential is not None), None)


def find_scope(tx: Transaction, item: AgendaItem, covers: Collection[str] | None = None) -> Scope:
    """Return an item's scope. `covers` has the IDs of its parts, by default those of the motion that is being put."""
    headings: dict[str, AgendaItem] = {}
    above = item.heading
    while above and above not in headings and (heading := tx.item(above)) is not None:
        headings[above] = heading
        above = heading.heading
    if covers is None:
        covers = (item.motion_covers or "").split()
    parts = [part for part in tx.items(item.meeting) if part.id in covers] if covers else []
    return Scope(item, tuple(headings.values()), tuple(parts))


def find_motion_scope(tx: Transaction, tabled: Tabled) -> Scope:
    item = tx.item(tabled.item)
    if item is None:
        raise LookupError(tabled.item)
    return find_scope(tx, item, (tabled.covers or "").split())


def list_parts(items: Iterable[AgendaItem], heading: str) -> list[AgendaItem]:
    """Return the parts of the item with this ID, at any depth and in order, except any that were left off."""
    parts = [item for item in items if item.heading and item.id != heading]
    included = {heading}
    while deeper := {part.id for part in parts if part.heading in included} - included:
        included |= deeper
    return [part for part in parts if part.id in included and part.state is not ItemState.NOT_TAKEN]


def add_related(items: Collection[AgendaItem], ids: Iterable[str]) -> set[str]:
    """Return these items' IDs with those of their headings and parts on the same agenda."""
    headings = {item.id: item.heading or "" for item in items}
    included = set(ids)
    for heading in included.intersection(headings.values()):
        included.update(part.id for part in list_parts(items, heading))
    while above := {headings.get(item, "") for item in included}.intersection(headings) - included:
        included |= above
    return included


def is_done_with_heading(part: AgendaItem) -> bool:
    """Return whether a part was finished without being taken by itself. One from before 0.6.0 keeps its own outcome."""
    return bool(part.heading and part.has_current_numbering) and part.state is ItemState.DONE and not part.settled_at


def find_followed_heading(part: AgendaItem, items: Sequence[AgendaItem]) -> AgendaItem | None:
    """Return the heading whose outcome is also this item's, unless the item has a motion. `items` are its meeting's.

    A part with no number may be only a note or a section title. It is business in its own right if it continues a
    decision, or was deferred or referred by itself.
    """
    if not part.heading or part.kind is not ItemKind.MATTER or part.decision:
        return None
    label = label_items(items).get(part.id)
    if label is None or label.shown:
        return None
    heading = next((item for item in items if item.id == label.heading), None)
    if heading is None or part.state not in (ItemState.DEFERRED, ItemState.REFERRED):
        return heading
    return heading if (part.state, part.deferred_until) == (heading.state, heading.deferred_until) else None


def has_business_ahead(tx: Transaction, item: AgendaItem) -> bool:
    """Return whether an item has yet to be taken. A heading is not over until its parts are."""
    parts = list_parts(tx.items(item.meeting), item.id) if item.state is ItemState.DONE else []
    return any(business.state in (ItemState.PROPOSED, ItemState.ACCEPTED) for business in (item, *parts))


def list_governed_motions(tx: Transaction, item: AgendaItem) -> list[Decision]:
    """Return the motions that an item's safeguards apply to: its own, its parts', and a heading's that cover it."""
    included = {item.id, *(part.id for part in list_parts(tx.items(item.meeting), item.id))}
    motions = (
        tx.decision(tabled.decision)
        for tabled in tx.tabled_at(item.meeting)
        if included.intersection((tabled.item, *(tabled.covers or "").split()))
    )
    return [motion for motion in motions if motion is not None]
