"""Put the lines of a pasted agenda on a meeting's agenda, each once, with its number and in its order."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding
from bot.rules.parsing.agendas import SUB_ITEM, Standing, bullet_indented_lines, is_whole_agenda, separate_cells
from bot.services.agenda.items import enter_item, is_automatic, is_in_notice
from bot.services.agenda.labels import label_in_order, label_items
from bot.services.agenda.line_matching import Match, is_about_decision, list_headings, match_lines, normalise_title
from bot.services.agenda.order import arrange_lines, is_listed
from bot.services.agenda.standing import is_place_for_minutes
from bot.services.agenda.sub_items import store_pasted_headings
from bot.services.agenda.typed_items import add_linked_item, find_line_links
from bot.services.common.fields import ITEM_TITLE_LIMIT, check_words, clean_text
from storage.facts import ItemKind, ItemState, StandingItem

if TYPE_CHECKING:
    from collections.abc import Sequence

    from bot.rules.parsing.agendas import AgendaLine
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import AgendaItem
    from storage.transaction import Transaction

MAX_ITEMS = 100
_QUOTED = 40


def clean_agenda(text: str) -> str:
    """Normalise a pasted agenda for storage. What its indents showed is kept as bullets."""
    return clean_text(bullet_indented_lines(separate_cells(text)), lines=True)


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
    late: bool = False,
    matches: Sequence[Match] | None = None,
) -> list[AgendaItem]:
    """Return the items that were added. A line in `matches`, by default the suggested ones, places its item instead."""
    if not lines:
        return []
    items = tx.items(meeting.meeting.id)
    matches = match_lines(tx, meeting, lines) if matches is None else matches
    placed = {match.line: match for match in matches if match.line is not None}
    existing = {match.line: match.item.id for match in placed.values() if match.item}
    # Found first, so that no line is taken to continue another of the same agenda.
    links = {
        at: find_line_links(tx, meeting, lines[at].title, existing.get(heading, ""))
        for at, heading in enumerate(list_headings(lines))
        if at not in placed
    }
    sets_numbers = any(line.label for line in lines) or is_whole_agenda(lines)
    _release_numbers(tx, items, lines, set(existing.values()))
    added: list[AgendaItem] = []
    in_order: list[AgendaItem] = []
    for at, line in enumerate(lines):
        if at in placed:
            in_order.append(_place_item(tx, meeting, line, placed[at], sets_numbers=sets_numbers))
        else:
            fields = {"title": line.title, "label": line.label or None, "late": late, "is_placed": False}
            added.append(add_linked_item(tx, meeting, tx.now(), links[at], **fields))
            in_order.append(added[-1])
    arrange_lines(
        tx, meeting.meeting.id, [item.id for item in in_order if is_listed(item) and item.confidential is None]
    )
    store_pasted_headings(tx, meeting.meeting.id, [item.id for item in in_order])
    return added


def _release_numbers(
    tx: Transaction, items: Sequence[AgendaItem], lines: Sequence[AgendaLine], placed: set[str]
) -> None:
    """An item that a revised agenda leaves out gives up its number, and its parts theirs, if a line now has it."""
    if not any(item.label and item.id in placed for item in items):
        return
    labels = zip(lines, label_in_order(tuple(line.label for line in lines)), strict=True)
    used = {label.cited for line, label in labels if line.label not in ("", SUB_ITEM)}
    numbers = label_items(items)
    released = set()
    for item in (item for item in items if item.id in numbers and item.id not in placed):
        if item.heading in released or (item.label and numbers[item.id].cited in used):
            released.add(item.id)
            tx.update_item(item.id, label=SUB_ITEM if item.heading in released else None)


def _place_item(
    tx: Transaction, meeting: MeetingFacts, line: AgendaLine, match: Match, *, sets_numbers: bool
) -> AgendaItem:
    """Give an item its line's number, and any wording that does not amount to renaming business."""
    item = match.item or _enter_standing(tx, meeting, match.standing)
    title = item.title if match.is_hidden else _choose_title(meeting, item, line)
    # The line is remembered, so that it is withheld from the notice with the item, and suggested if pasted again.
    former = [known for known in dict.fromkeys((*item.titles, line.title)) if known and known != title]
    label = line.label if sets_numbers else item.label
    changes = {"title": title, "label": label or None, "former_titles": "\n".join(former) or None}
    if any(getattr(item, name) != value for name, value in changes.items()):
        tx.update_item(item.id, **changes)
        data = {"item": item.id, "label": line.label, "title": tx.text(line.title)}
        tx.log(item.body, "slack:agenda:item-edited", data)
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
