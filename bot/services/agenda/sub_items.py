"""Store which heading each sub-item is under, and keep them together when either is carried over.

A number suggests the heading once. After that, safeguards follow what is stored.

Only `set_heading` stores a heading, which may be a removed item or one at an earlier meeting. A heading's
confidentiality is copied to its parts, so that no reader can forget to look for it.
"""

import json
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from itertools import groupby, takewhile
from typing import Any

from bot.rules.parsing.agendas import SUB_ITEM, read_agenda
from bot.services.agenda.items import apply_to_item, is_automatic, is_withdrawn, lies_ahead
from bot.services.agenda.later_business import inherit_confidentiality
from bot.services.agenda.order import (
    fix_heading_number,
    gather_parts,
    is_listed,
    keep_sent_numbers,
    list_group,
    list_with_parts,
    place_item,
    store_letters,
)
from bot.services.matters.headings import (
    find_by_number,
    find_scope,
    is_part_of,
    is_relative,
    label_items,
    list_parts,
    map_numbers,
    strip_marks,
)
from bot.services.matters.interests import list_interests
from bot.services.participants.confidentiality import is_item_hidden
from bot.services.participants.presiding import find_heading_entry
from bot.services.shared_writes.proxy_messages import tell_heading_voters
from bot.services.shared_writes.ruling_requests import announce_earlier_ruling, forward_meeting_requests
from storage.facts import AgendaItem, ItemKind, ItemState, StandingItem
from storage.facts.acting import ProxyInstruction
from storage.transaction import Transaction

_WITH_AGENDA = ("slack:meeting:called", "slack:meeting:entered")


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


def put_under(tx: Transaction, item: AgendaItem, heading: AgendaItem) -> None:
    """Make an item the last part of another, with no number of its own."""
    tx.update_item(item.id, label=SUB_ITEM, has_current_numbering=True)
    set_heading(tx, item, heading)
    gather_parts(tx, item.meeting, {item.id, *(part.id for part in list_parts(tx.items(item.meeting), item.id))})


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
    gather_parts(tx, meeting, kept)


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


# Where a safeguard on an agenda item stops, and extending it to the lines that follow.
# No reading of a pasted agenda is always right, so the person who applies a safeguard sees its end and can move it.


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
    later = list_group(items[items.index(last) + 1 :], item) if is_listed(item) else []
    beside = (other for other in later if (other.confidential is None) == (item.confidential is None))
    following = [other for other in beside if other not in parts]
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


# Find the heading of a lettered item that a release before 0.5.0 left behind when it moved that heading to Part II.
# Its place then suggests the line above, which is other business. The audit log still has the order that was typed.


def list_earlier_headings(tx: Transaction, items: Sequence[AgendaItem]) -> list[tuple[AgendaItem, AgendaItem]]:
    """Return each part that has no stored heading, with the one that its number shows or that it was parted from."""
    stranded = _map_stranded(tx, items)
    suggested = {part.id: heading for part, heading in list_unstored(items)}
    inner = {
        part for part, above in suggested.items() if above.id in stranded and stranded[above.id] == stranded.get(part)
    }
    headings = suggested | {part: heading for part, heading in stranded.items() if part not in inner}
    return [(item, headings[item.id]) for item in items if item.id in headings]


def _map_stranded(tx: Transaction, items: Sequence[AgendaItem]) -> dict[str, AgendaItem]:
    """Return each stranded letter's heading, by its ID. One that someone has moved or separated stays as it is."""
    labels = [item.label for item in items]
    earlier = (item for item in items if is_listed(item) and not (item.heading or item.has_current_numbering))
    letters = {item.id for item in earlier if is_relative(item.label, labels)}
    if not letters:
        return {}
    body, stranded = items[0].body, {}
    letters -= {data["item"] for _, data in _read_log(tx, body, "slack:agenda:item-moved")}
    letters -= {data["item"] for _, data in _read_log(tx, body, "slack:agenda:item-edited") if "heading" in data}
    for pasted in _list_pastes(tx, body, items):
        heading = None
        for item in pasted:
            if item is None or not is_relative(item.label, labels):
                heading = item if item and is_listed(item) and item.confidential is not None else None
            elif item.id in letters and heading is not None and heading.place > item.place:
                stranded[item.id] = heading
    return stranded


def _list_pastes(tx: Transaction, body: str, items: Sequence[AgendaItem]) -> Iterator[list[AgendaItem | None]]:
    """Yield the items of each list that was typed for their meeting, in the order of its lines."""
    for _, data in (entry for kind in _WITH_AGENDA for entry in _read_log(tx, body, kind)):
        if data["meeting"] == items[0].meeting and data.get("matters"):
            yield list(_match_lines(tx.text_of(data["matters"]) or "", items))
    by_id = {item.id: item for item in items}
    for _, entries in groupby(_read_log(tx, body, "slack:agenda:item-added"), key=lambda entry: entry[0]):
        yield [by_id[data["item"]] for _, data in entries if data["item"] in by_id]


def _match_lines(text: str, items: Sequence[AgendaItem]) -> Iterator[AgendaItem | None]:
    """Yield each line's item, or None if it has none under that title, such as a standing item."""
    unmatched = list(items)
    for line in read_agenda(text):
        item = next((item for item in unmatched if line.title in item.titles), None)
        if item is not None:
            unmatched.remove(item)
        yield item


def _read_log(tx: Transaction, body: str, kind: str) -> list[tuple[datetime, dict[str, Any]]]:
    return [(event.at, json.loads(event.bytes)["data"]) for event in tx.entries_of(body, kind)]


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
