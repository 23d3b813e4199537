"""Add an item or sub-item that a meeting took, while it is being written up.

Like the rest of a past meeting's agenda, it needs no one's agreement. Members had no notice of it, so a motion that
needs notice is still refused. No other item's number changes.
"""

from __future__ import annotations

import re
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.rules.parsing.agendas import SUB_ITEM, AgendaLine, read_agenda
from bot.services.agenda.agenda import ItemAdded
from bot.services.agenda.numbering import keep_sent_numbers
from bot.services.agenda.order import list_with_parts, store_order
from bot.services.agenda.pasted import check_lines
from bot.services.agenda.sub_items import set_heading, store_headings
from bot.services.agenda.typed_items import add_linked_item, find_line_links
from bot.services.common.fields import (
    ITEM_TITLE_LIMIT,
    REASON_LIMIT,
    FieldErrors,
    check_words,
    clean_text,
    wrong_fields,
)
from bot.services.common.refusals import refuse_unknown
from bot.services.matters.labels import Label, get_sort_key, has_own_numbering, is_part_of, label_items, list_headings
from bot.services.people.at_meeting import load_meeting, unfit_at
from bot.services.people.confidence import is_item_hidden
from bot.services.people.meeting_hours import was_observed
from bot.services.people.meeting_refusals import refuse_at
from storage.facts import Act

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from bot.rules.facts.findings import Refusal
    from storage.facts import AgendaItem
    from storage.transaction import Transaction

_LAST_PART = re.compile(r"(\d+|(?<![a-zA-Z])[a-yA-Y])(?=\W*$)")


@dataclass(frozen=True, slots=True, kw_only=True)
class AddMissingItem:
    """It follows the item `after` and that item's sub-items, and keeps any number that starts its `title`.

    A sub-item keeps only a number that belongs under `after`, and is as confidential as that item.
    """

    act: Act
    after: str
    title: str
    is_sub_item: bool = False
    confidential: str = ""


def map_main_items(labels: Mapping[str, Label]) -> dict[str, list[str]]:
    """Return the IDs of each main item's sub-items, by its ID."""
    headings = {ident: label.heading for ident, label in labels.items()}
    main: dict[str, list[str]] = {ident: [] for ident, heading in headings.items() if heading is None}
    for ident in labels:
        if above := list_headings(ident, headings):
            main[above[-1]].append(ident)
    return main


def add_missing_item(tx: Transaction, command: AddMissingItem) -> ItemAdded | Refusal | FieldErrors:
    after = tx.item(command.after)
    meeting = load_meeting(tx, after.meeting) if after else None
    if after is None or meeting is None or (command.is_sub_item and is_item_hidden(tx, after.id, command.act.person)):
        return refuse_unknown("no-such-meeting-here")
    if (finding := unfit_at(tx, "item", meeting, command.act.person)) is not None:
        return refuse_at(tx, "agenda-item", finding, meeting)
    items = tx.items(after.meeting)
    labels = label_items(items)
    parts = map_main_items(labels).get(after.id)
    if parts is None or was_observed(meeting.meeting, meeting.sitting, tx.now()):
        return refuse_unknown("step-changed")
    after = next(item for item in items if item.id == after.id)
    last = list_with_parts(items, after)[-1].id
    title, reason = clean_text(command.title), clean_text(command.confidential, lines=True)
    line = next(iter(read_agenda(title)), AgendaLine("", ""))
    if command.is_sub_item and line.label and not _is_number_under(line.label, after, last, items):
        line = AgendaLine("", title)
    errors = {
        "title": check_words(line.title, name="title", limit=ITEM_TITLE_LIMIT) or check_lines([line], items),
        "confidential": check_words(reason, name="reason", limit=REASON_LIMIT, required=False),
    }
    if (error := wrong_fields(errors)) is not None:
        return error

    confidential = after.confidential if command.is_sub_item else reason or None
    siblings = [labels[part] for part in parts if labels[part].heading == after.id]
    number = None
    if command.is_sub_item:
        number = SUB_ITEM if has_own_numbering(items) else _number_sub_item(labels[after.id], siblings)
    links = find_line_links(tx, meeting, line.title, after.id if command.is_sub_item else "")
    fields = {"title": line.title, "label": line.label or number, "confidential": confidential}
    if line.label and not command.is_sub_item:
        keep_sent_numbers(tx, after.meeting, items)
    item = add_linked_item(tx, meeting, tx.now(), links, **fields)
    _insert(tx, item, last, labels)
    if command.is_sub_item:
        tx.update_item(item.id, inherits_confidentiality=confidential is not None or None)
        set_heading(tx, item, after)
    store_headings(tx, item.meeting)
    tx.log(meeting.body.id, "slack:agenda:item-added", {"item": item.id, "late": False, "title": tx.text(item.title)})
    return ItemAdded(item=item.id, meeting=item.meeting, title=line.title, late=False)


def _is_number_under(number: str, heading: AgendaItem, last: str, items: Sequence[AgendaItem]) -> bool:
    """Return whether a number that follows the item `last` is a part of `heading`. A planning reference is not."""
    position = [item.id for item in items].index(last) + 1
    labels = label_items([*items[:position], replace(heading, id="", label=number, heading=None), *items[position:]])
    own, above = labels[""], labels[heading.id]
    return own.is_numbered == above.is_numbered and is_part_of(own.cited, above.cited)


def _number_sub_item(heading: Label, parts: list[Label]) -> str:
    """Continue the numbering of an item's parts, as in 3.3 or c), or start it."""
    numbered = [part for part in parts if is_part_of(part.cited, heading.cited)]
    alike = [part.shown for part in sorted(numbered, key=lambda part: get_sort_key(part.cited))]
    last = _LAST_PART.search(alike[-1]) if alike else None
    if last is None:
        return f"{heading.cited}.{len(alike) + 1}"
    following = str(int(last[0]) + 1).zfill(len(last[0])) if last[0].isdigit() else chr(ord(last[0]) + 1)
    return _LAST_PART.sub(following, alike[-1])


def _insert(tx: Transaction, item: AgendaItem, after: str, before: Mapping[str, Label]) -> None:
    """Move an item into place. If that would renumber others, store the numbers that they had."""
    others = [other for other in tx.items(item.meeting) if other.id != item.id]
    position = [other.id for other in others].index(after) + 1
    store_order(tx, [*others[:position], tx.item(item.id) or item, *others[position:]])
    now = label_items(tx.items(item.meeting))
    if any(now[ident].cited != label.cited for ident, label in before.items() if label.is_numbered):
        for other in others:
            if other.id in before and not other.label and before[other.id].is_numbered:
                tx.update_item(other.id, label=before[other.id].shown, can_be_unnumbered=False)
