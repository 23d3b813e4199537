"""Where a safeguard on an agenda item stops, and extending it to the lines that follow.

No reading of a pasted agenda is always right, so the person who applies a safeguard sees its end and can move it.
"""

from __future__ import annotations

from dataclasses import dataclass
from itertools import takewhile
from typing import TYPE_CHECKING

from bot.services.agenda.order import is_listed, list_part, list_with_parts
from bot.services.agenda.sub_items import adopt_current_numbering, must_keep_heading, set_heading
from bot.services.matters.headings import list_parts
from bot.services.matters.labels import label_items
from bot.services.people.confidence import is_item_hidden
from storage.facts import ItemKind, ItemState

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from storage.facts import AgendaItem
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class Extent:
    parts: tuple[AgendaItem, ...]
    """The lines that are covered besides the item itself."""
    stops_before: AgendaItem | None
    further: tuple[AgendaItem, ...]
    """The lines that could be covered too, from the first after the item's own parts."""
    numbers: Mapping[str, str]
    """What goes before each item's title, by its ID."""


def find_extent(items: Sequence[AgendaItem], item_id: str, down_to: str = "") -> Extent:
    """Return an item's extent if it reaches the line `down_to`. `items` are all of its meeting's, in order."""
    item = next(item for item in items if item.id == item_id)
    last = list_with_parts(items, item)[-1]
    parts = list_parts(items, item_id)
    later = list_part(items[items.index(last) + 1 :], item) if is_listed(item) else []
    following = [other for other in later if other not in parts]
    further = list(takewhile(_is_untaken_business, following))
    added = {other.id for line in _cut_after(further, down_to) for other in (line, *list_parts(items, line.id))}
    return Extent(
        parts=(*parts, *(other for other in following if other.id in added)),
        stops_before=next((other for other in following if other.id not in added), None),
        further=tuple(further),
        numbers={ident: label.alone for ident, label in label_items(items).items()},
    )


def _is_untaken_business(item: AgendaItem) -> bool:
    return item.kind is ItemKind.MATTER and item.state is ItemState.ACCEPTED


def list_coverable(tx: Transaction, item: AgendaItem) -> list[AgendaItem]:
    """Return the following lines that the acting user may make parts of an item. None would lose a safeguard."""
    items = tx.items(item.meeting)
    with_motions = {tabled.item for tabled in tx.tabled_at(item.meeting)}
    coverable: list[AgendaItem] = []
    for line in find_extent(items, item.id).further:
        family = (line, *list_parts(items, line.id))
        is_settled = any(other.id in with_motions or is_item_hidden(tx, other.id, tx.act.person) for other in family)
        keeps_heading = any(line.heading == other.id for other in coverable)
        if is_settled or (not keeps_heading and must_keep_heading(tx, line, item)):
            break
        coverable.append(line)
    return coverable


def list_down_to(tx: Transaction, item: AgendaItem, last: str) -> list[AgendaItem]:
    """Return the lines after an item down to the one with the ID `last`. It is empty if they can't all be covered."""
    return _cut_after(list_coverable(tx, item), last)


def _cut_after(lines: list[AgendaItem], last: str) -> list[AgendaItem]:
    return lines[: next((at for at, line in enumerate(lines, 1) if line.id == last), 0)]


def make_parts(tx: Transaction, item: AgendaItem, lines: Sequence[AgendaItem]) -> None:
    """Make these lines parts of an item. They keep their numbers, which members may have been sent, and their parts."""
    adopt_current_numbering(tx, item.meeting)
    covered = {line.id for line in lines}
    for line in lines:
        if line.heading not in covered:
            set_heading(tx, line, item)
