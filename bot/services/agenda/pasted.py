"""Put the lines of a pasted agenda on a meeting's agenda, each once, with its number and in its order."""

from __future__ import annotations

import re
from dataclasses import replace
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding
from bot.rules.parsing.agendas import SUB_ITEM, Standing, align_indents, separate_cells
from bot.services.agenda.confidences import set_confidentiality
from bot.services.agenda.items import enter_item, is_automatic, is_in_notice
from bot.services.agenda.line_matching import Match, is_about_decision, normalise_title
from bot.services.agenda.order import arrange_lines, gather_parts, is_listed, store_order
from bot.services.agenda.outline import list_headings
from bot.services.agenda.revised import arrange_revision, is_revision
from bot.services.agenda.shared_lines import put_under_line
from bot.services.agenda.standing import is_place_for_minutes
from bot.services.agenda.sub_items import adopt_current_numbering, store_pasted_headings
from bot.services.agenda.typed_items import add_linked_item, find_line_links
from bot.services.common.fields import ITEM_TITLE_LIMIT, check_words, clean_text
from storage.facts import ItemKind, ItemState, StandingItem

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from bot.rules.parsing.agendas import AgendaLine
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import AgendaItem
    from storage.transaction import Transaction

MAX_ITEMS = 100
_QUOTED = 40


def clean_agenda(text: str) -> str:
    """Normalise a pasted agenda for storage like other text, but keep its indents."""
    rows = align_indents(separate_cells(text)).split("\n")
    cleaned = (row.removesuffix(row.lstrip()).expandtabs(4) + clean_text(row, lines=True) for row in rows)
    return re.sub(r"\n{3,}", "\n\n", "\n".join(row.rstrip() for row in cleaned)).strip("\n")


def check_lines(lines: Sequence[AgendaLine], items: Sequence[AgendaItem] = (), placed: int = 0) -> Finding | None:
    """Return why these lines can't all join an agenda that has `items`, or None. Quorate's own items don't count.

    `placed` is how many of the lines are existing or standing items.
    """
    typed = sum(not is_automatic(item) and item.state is not ItemState.NOT_TAKEN for item in items)
    total = max(len(lines), typed + len(lines) - placed) if lines else 0
    if total > MAX_ITEMS:
        facts = {"most": MAX_ITEMS, "over": total - MAX_ITEMS}
        return Finding(code="matters-too-many", met=False, facts=facts, reading="entry")
    for line in lines:
        if (error := check_words(line.title, name="matter", limit=ITEM_TITLE_LIMIT)) is not None:
            return replace(error, facts={**error.facts, "title": str(line)[:_QUOTED]})
    return None


def enter_lines(
    tx: Transaction,
    meeting: MeetingFacts,
    lines: Sequence[AgendaLine],
    *,
    late: bool,
    matches: Sequence[Match],
    reasons: Mapping[int, str],
) -> list[AgendaItem]:
    """Return the items that were added. A line in `matches` places its item instead.

    The lines have their parts marked. `reasons` says why each line that goes in Part II does, by its index.
    """
    if not lines:
        return []
    adopt_current_numbering(tx, meeting.meeting.id)
    items = tx.items(meeting.meeting.id)
    headings = list_headings(lines)
    placed = {match.line: match for match in matches if match.line is not None and not match.is_part}
    existing = {match.line: match.item.id for match in placed.values() if match.item}
    # Found first, so that no line is taken to continue another of the same agenda.
    links = {
        at: find_line_links(tx, meeting, lines[at].title, existing.get(heading, ""))
        for at, heading in enumerate(headings)
        if at not in placed
    }
    is_revised = is_revision(items, lines, existing.values())
    sets_numbers = is_revised or any(line.has_number for line in lines)
    added: list[AgendaItem] = []
    in_order: list[AgendaItem] = []
    for at, line in enumerate(lines):
        if at in placed:
            in_order.append(_place_item(tx, meeting, line, placed[at], sets_numbers=sets_numbers))
        else:
            fields = {"title": line.title, "label": line.label or None, "late": late, "is_placed": False}
            added.append(add_linked_item(tx, meeting, tx.now(), links[at], confidential=reasons.get(at), **fields))
            in_order.append(added[-1])
    pasted = [item.id for item in in_order]
    if is_revised:
        arrange_revision(tx, items, lines, pasted)
    else:
        has_labels = any(line.label for line in lines)
        moving = (item for item in in_order if has_labels or not item.label)
        part_one = [item.id for item in moving if is_listed(item) and item.confidential is None]
        arrange_lines(tx, meeting.meeting.id, part_one)
    under = {ident: None if at is None else pasted[at] for ident, at in zip(pasted, headings, strict=True)}
    store_pasted_headings(tx, meeting.meeting.id, under, {pasted[at] for at in _list_kept_parts(lines, placed)})
    for match in matches:
        if match.is_part and match.item and match.line is not None:
            put_under_line(tx, match.item, in_order[match.line])
    # After the headings are stored, so that an item does not take along a part that the paste has moved elsewhere.
    for at in sorted(placed.keys() & reasons.keys()):
        if (current := tx.item(pasted[at])) and can_move_to_part_two(current):
            set_confidentiality(tx, meeting, current, reasons[at])
    _order_part_two(tx, meeting.meeting.id, pasted)
    return added


def _list_kept_parts(lines: Sequence[AgendaLine], placed: Mapping[int, Match]) -> list[int]:
    """Return the lines of the stored parts that would leave their headings although no number or choice says so."""
    is_numbered = any(line.has_number for line in lines)
    kept = []
    for at, above in enumerate(list_headings(lines)):
        item = placed[at].item if at in placed else None
        if item is None or not item.heading or lines[at].has_number or lines[at].is_chosen:
            continue
        if not lines[at].label:
            kept.append(at)
        elif is_numbered and above is not None and not (lines[above].label or lines[above].is_chosen):
            heading = placed[above].item if above in placed else None
            kept += [at] if heading and heading.id != item.heading else []
    return kept


def can_move_to_part_two(item: AgendaItem) -> bool:
    """The declarations never move, because they hold the interests in all the public business."""
    return item.confidential is None and item.kind is not ItemKind.DECLARATIONS


def _order_part_two(tx: Transaction, meeting: str, pasted: Sequence[str]) -> None:
    """Put the confidential items that have lines in the order of those lines, in the places that they occupy."""
    items = tx.items(meeting)
    part_two = {item.id: item for item in items if item.id in pasted and is_listed(item) and item.confidential}
    in_order = (part_two[ident] for ident in pasted if ident in part_two)
    if store_order(tx, [next(in_order) if item.id in part_two else item for item in items]):
        gather_parts(tx, meeting, {item.id for item in items if item.heading in part_two})


def _place_item(
    tx: Transaction, meeting: MeetingFacts, line: AgendaLine, match: Match, *, sets_numbers: bool
) -> AgendaItem:
    """Give an item its line's number, and any wording that does not amount to renaming business."""
    item = match.item or _enter_standing(tx, meeting, match.standing)
    title = item.title if match.is_hidden else _choose_title(meeting, item, line)
    # The line is remembered, so that it is withheld from the notice with the item, and suggested if pasted again.
    former = [known for known in dict.fromkeys((*item.titles, line.title)) if known and known != title]
    label = line.label if sets_numbers else item.label or line.label
    tx.update_item(item.id, title=title, label=label or None, former_titles="\n".join(former) or None)
    if sets_numbers:
        tx.update_item(item.id, has_current_numbering=True)
    number = "" if line.label == SUB_ITEM else line.label
    tx.log(item.body, "slack:agenda:item-edited", {"item": item.id, "label": number, "title": tx.text(line.title)})
    if match.standing is Standing.MATTERS_ARISING and is_place_for_minutes(replace(item, title=title)):
        tx.update_item(item.id, renamed_at=tx.now())  # So that minutes which come later don't take its place.
    return item


def _enter_standing(tx: Transaction, meeting: MeetingFacts, name: Standing | None) -> AgendaItem:
    standing = StandingItem.MATTERS_ARISING if name is Standing.MINUTES else StandingItem(str(name))
    return enter_item(tx, meeting, tx.now(), title="", kind=ItemKind.STANDING, standing=standing.value, automatic=True)


def _choose_title(meeting: MeetingFacts, item: AgendaItem, line: AgendaLine) -> str:
    if item.kind is not ItemKind.MATTER:
        return item.title if is_about_decision(item) else line.title
    # A notice is compared with titles exactly, so an item that it names keeps even its case.
    is_restyled = item.title != line.title and normalise_title(item.title) == normalise_title(line.title)
    return line.title if is_restyled and not is_in_notice(item.title, meeting.sitting.matters) else item.title
