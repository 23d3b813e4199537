"""Put the lines of a pasted agenda on a meeting's agenda, each once, with its number and in its order."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding
from bot.rules.parsing.agendas import SUB_ITEM, Standing, bullet_indented_lines, find_standing
from bot.services.agenda.coming import takes_other_business
from bot.services.agenda.items import enter_item, is_automatic, lies_ahead
from bot.services.agenda.leftovers import has_title
from bot.services.agenda.order import arrange_lines, is_listed
from bot.services.agenda.sub_items import store_pasted_headings
from bot.services.agenda.typed_items import add_linked_item, find_line_links
from bot.services.common.fields import ITEM_TITLE_LIMIT, check_words, clean_text
from storage.facts import ItemKind, ItemState, StandingItem

if TYPE_CHECKING:
    from collections.abc import Sequence

    from bot.rules.parsing.agendas import AgendaLine
    from bot.services.people.meeting_facts import MeetingFacts
    from bot.services.record.matter_links import Links
    from storage.facts import AgendaItem
    from storage.transaction import Transaction

MAX_ITEMS = 100
_QUOTED = 40


def clean_agenda(text: str) -> str:
    """Normalise a pasted agenda for storage. What its indents showed is kept as bullets."""
    return clean_text(bullet_indented_lines(text), lines=True)


def check_lines(lines: Sequence[AgendaLine], items: Sequence[AgendaItem] = ()) -> Finding | None:
    """Return why these lines can't all join an agenda that has `items`, or None. Quorate's own items don't count."""
    typed = sum(not is_automatic(item) and item.state is not ItemState.NOT_TAKEN for item in items)
    total = max(len(lines), typed + len(lines) - len(_match_items(lines, items))) if lines else 0
    if total > MAX_ITEMS:
        facts = {"most": MAX_ITEMS, "over": total - MAX_ITEMS}
        return Finding(code="matters-too-many", met=False, facts=facts, reading="entry")
    for line in lines:
        if (error := check_words(line.title, name="matter", limit=ITEM_TITLE_LIMIT)) is not None:
            return replace(error, facts={**error.facts, "title": str(line)[:_QUOTED]})
    return None


def enter_lines(
    tx: Transaction, meeting: MeetingFacts, lines: Sequence[AgendaLine], *, late: bool = False
) -> list[AgendaItem]:
    """Return the items that were added. A line that names a standing or carried-over item places it instead."""
    items = tx.items(meeting.meeting.id)
    placed = _match_items(lines, items)
    if not takes_other_business(meeting):  # It has no minutes of Quorate's, so such a line is ordinary business.
        placed = {at: item for at, item in placed.items() if item is not None}
    # Found first, so that no line is taken to continue another of the same agenda.
    links = {at: find_line_links(tx, meeting, line.title) for at, line in enumerate(lines) if at not in placed}
    added: list[AgendaItem] = []
    in_order: list[AgendaItem] = []
    for at, line in enumerate(lines):
        if at in placed:
            in_order.append(_place_item(tx, meeting, line, placed[at]))
        else:
            numbered = (item for item in items if line.label and item.label)
            added.append(_add_line(tx, meeting, line, links[at], [*added, *numbered], late=late))
            in_order.append(added[-1])
    arrange_lines(tx, meeting.meeting.id, [item.id for item in in_order if is_listed(item)])
    store_pasted_headings(tx, meeting.meeting.id, [item.id for item in in_order])
    return added


def _add_line(
    tx: Transaction, meeting: MeetingFacts, line: AgendaLine, links: Links, others: Sequence[AgendaItem], *, late: bool
) -> AgendaItem:
    """Add a line's item. It is separate business from the `others`, even if one of them has the same title."""
    apart = {item.matter for item in others}
    label = line.label or None
    return add_linked_item(
        tx, meeting, tx.now(), links, apart, title=line.title, label=label, late=late, is_placed=False
    )


def _match_items(lines: Sequence[AgendaLine], items: Sequence[AgendaItem]) -> dict[int, AgendaItem | None]:
    """Return the item of Quorate's own that each line places, by the line's index. None means that it must be made."""
    own = [item for item in items if lies_ahead(item) and item.confidential is None]
    matched = _match_standing(lines, [item for item in own if item.kind is not ItemKind.MATTER])
    for item in (item for item in own if item.kind is ItemKind.MATTER and is_automatic(item)):
        free = ((at, line) for at, line in enumerate(lines) if at not in matched and item.label in (None, line.label))
        if (at := next((at for at, line in free if has_title(item, line.title)), None)) is not None:
            matched[at] = item
    return matched


def _match_standing(lines: Sequence[AgendaLine], items: Sequence[AgendaItem]) -> dict[int, AgendaItem | None]:
    free = [item for item in items if _is_unrenamed(item)]
    names = [find_standing(line.title) for line in lines]
    matched: dict[int, AgendaItem | None] = {}
    main_first = sorted(range(len(lines)), key=lambda at: lines[at].label == SUB_ITEM)
    for name in Standing:
        for at in (at for at in main_first if names[at] is name):
            item = next((item for item in free if _is_named(item, name)), None)
            is_first = name not in (names[other] for other in matched)
            if item is not None:
                free.remove(item)
                matched[at] = item
            elif is_first and name in (Standing.MINUTES, Standing.MATTERS_ARISING):
                matched[at] = None
    return matched


def _is_unrenamed(item: AgendaItem) -> bool:
    return not item.title or find_standing(item.title) is not None


def _is_named(item: AgendaItem, name: Standing) -> bool:
    match name:
        case Standing.APOLOGIES | Standing.WELCOME:
            return item.standing == StandingItem.WELCOME
        case Standing.DECLARATIONS:
            return item.kind is ItemKind.DECLARATIONS
        case Standing.OTHER_BUSINESS:
            return item.standing == StandingItem.OTHER_BUSINESS
    is_place_held = item.standing == StandingItem.MATTERS_ARISING and find_standing(item.title) in (None, name)
    return is_place_held or (name is Standing.MINUTES and item.kind is ItemKind.MINUTES)


def _place_item(tx: Transaction, meeting: MeetingFacts, line: AgendaLine, item: AgendaItem | None) -> AgendaItem:
    if item is None:
        kind, standing = ItemKind.STANDING, StandingItem.MATTERS_ARISING.value
        item = enter_item(tx, meeting, tx.now(), title="", kind=kind, standing=standing, automatic=True)
    # One line can't say which of several meetings' minutes it means, so each keeps the title that gives its date.
    minutes = (other for other in tx.items(item.meeting) if other.kind is ItemKind.MINUTES and is_listed(other))
    title = "" if item.kind is ItemKind.MINUTES and len(list(minutes)) > 1 else line.title
    title = item.title if item.kind is ItemKind.MATTER else title
    tx.update_item(item.id, title=title, label=line.label or None)
    data = {"item": item.id, "label": line.label, "title": tx.text(line.title)}
    tx.log(item.body, "slack:agenda:item-edited", data)
    return item
