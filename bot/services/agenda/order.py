"""Order and number an agenda, followed by whatever is not on it. A confidential item keeps the place it is given.

An item keeps its number once people may have seen it. A motion that looks like an election or a co-option is recognised
here, which only ever leads to an offer.
"""

import re
from collections.abc import Collection, Sequence
from itertools import takewhile

from bot.imports.tables import folded
from bot.rules.parsing.agendas import SUB_ITEM, Standing, find_standing
from bot.rules.schema.basics import Office
from bot.rules.terms.offices import is_named_after_office
from bot.rules.terms.parts import Terms
from bot.services.matters.headings import (
    get_sort_key,
    has_own_numbering,
    is_part_of,
    label_items,
    list_headings,
    strip_marks,
)
from storage.facts import AgendaItem, ItemKind, ItemState, SittingState, StandingItem
from storage.transaction import Transaction

_CHAIR = r"chair(?: ?(?:man|woman|person))?|mayor|[cg]h?adeirydd|[mf]aer"
_OF_ANOTHER_BODY = r" of (?!(?:\w+ ){0,4}(?:council|board|govern\w+|trustees|directors)\b|the committee\b)"
_OFFICE = re.compile(rf"\b(?P<vice>(?:vice|deputy|is|d?dirprwy) ?)?(?:{_CHAIR})\b(?! s\b|{_OF_ANOTHER_BODY})")
_ELECTS = re.compile(r"\b(?:(?:re)?(?:elect|appoint)(?:s|ed|ing|ions?|ment)?|(?:ail)?h?ethol\w*|[pb]h?enod\w*)\b")
_CO_OPTS = re.compile(r"\b(?:co ?opt\w*|[cg]h?yfethol\w*)\b")


def find_elected_office(terms: Terms, motion: str, title: str) -> str:
    """Return the seat of the office that a motion, or else its item's title, seems to fill, or ""."""
    office = find_office_named(_use_plain_title(terms, motion)) or find_office_named(_use_plain_title(terms, title))
    return next(iter(terms.offices.get(office, ())), "") if office else ""


def _use_plain_title(terms: Terms, text: str) -> str:
    """Replace the committee's own title for its Chair, such as "Cluster Lead", with "chair"."""
    if terms.chair is None or not is_named_after_office(terms, terms.seat(terms.chair)):
        return text
    title = terms.seat(terms.chair).shown_title
    titles = (title, *(translations.get(title, title) for translations in terms.titles.values()))
    pattern = "|".join(re.escape(folded(name)) for name in titles)
    return re.sub(rf"\b(?:{pattern})\b", "chair", folded(text))


def find_office_named(text: str) -> Office | None:
    """Return the office to which these words elect someone. "That the Chair be appointed to…" fills none."""
    words = folded(text)
    verb = _ELECTS.search(words)
    match = _OFFICE.search(words, verb.end()) if verb else None
    return None if match is None else Office.VICE_CHAIR if match["vice"] else Office.CHAIR


def looks_like_appointment(terms: Terms, motion: str, title: str) -> bool:
    return bool(find_elected_office(terms, motion, title) or _CO_OPTS.search(folded(f"{motion} {title}")))


def is_listed(item: AgendaItem) -> bool:
    """Return whether an item is on the agenda, rather than awaiting agreement or left off."""
    return item.state not in (ItemState.PROPOSED, ItemState.NOT_TAKEN)


def list_group(items: Sequence[AgendaItem], item: AgendaItem) -> list[AgendaItem]:
    """Return the items that are on the agenda, await agreement or are left off, whichever `item` is, in order."""
    return [other for other in items if _get_group(other) == _get_group(item)]


def place_item(tx: Transaction, item: AgendaItem) -> None:
    """Put an item that has joined or left the agenda in its usual position, which for a confidential one is last.

    Once the meeting has begun, the business before "Any other business" keeps its numbers.
    """
    sitting, items = tx.sitting(item.meeting), list(tx.items(item.meeting))
    item = next(other for other in items if other.id == item.id)
    is_open = sitting is None or sitting.state in (SittingState.CALLED, SittingState.SITTING)
    if is_open and _find_heading_beside(items, item) is not None:
        gather_parts(tx, item.meeting, {item.id})
        return
    if is_open and item.label and _get_group(item) == 0 and _place_by_number(tx, items, item):
        return
    if sitting is not None and sitting.state is not SittingState.CALLED:
        if sitting.state is SittingState.SITTING and item.state is ItemState.ACCEPTED and item.confidential is None:
            _place_before_other_business(tx, items, item)
        return
    others = sorted((other for other in items if other.id != item.id), key=_get_group)
    position = sum(_get_group(other) <= _get_group(item) for other in others)
    is_public = is_listed(item) and item.confidential is None
    position = _find_closed_end(others[:position]) if is_public else position
    opening = [index + 1 for index, other in enumerate(others[:position]) if _is_opening_item(other)]
    if is_public and _is_opening_item(item):
        is_pasted = any(other.title for other in others[:position] if _is_opening_item(other))
        position = _find_opening_place(others[:position], item) if is_pasted else max(opening, default=0)
    elif is_public and (closing := _find_other_business(others[:position])) is not None:
        position = others.index(closing)
    store_order(tx, [*others[:position], item, *others[position:]])


def _find_closed_end(items: Sequence[AgendaItem]) -> int:
    """Return the index at which the confidential business that ends an agenda starts. A part stays with its heading."""
    listed = {item.id for item in items}
    closed = list(takewhile(lambda item: item.confidential is not None, reversed(items)))
    return min((items.index(item) for item in closed if item.heading not in listed), default=len(items))


def gather_parts(tx: Transaction, meeting: str, parts: Collection[str]) -> None:
    """Put the sub-items with these IDs under their headings."""
    sitting = tx.sitting(meeting) if parts else None
    if sitting is None or sitting.state not in (SittingState.CALLED, SittingState.SITTING):
        return
    items = list(tx.items(meeting))
    headings = {item.id: item.heading for item in items}
    moving = (item for item in items if item.id in parts)
    for part in sorted(moving, key=lambda item: len(list_headings(item.id, headings))):
        heading = _find_heading_beside(items, part)
        if heading is None or part in list_with_parts(items, heading)[:-1]:
            continue  # The last one may have only just arrived, so its number still places it.
        block = list_with_parts(items, part)
        items = [item for item in items if item not in block]
        family = list_with_parts(items, heading)
        later = (item for item in family if item.heading == heading.id and _is_numbered_after(item, part))
        position = min(map(items.index, later), default=items.index(heading) + len(family))
        items[position:position] = block
    store_order(tx, items)


def _is_numbered_after(item: AgendaItem, other: AgendaItem) -> bool:
    first, second = strip_marks(other.label or ""), strip_marks(item.label or "")
    if first.isalpha() and second.isalpha():
        return first < second
    return () < get_sort_key(first) < get_sort_key(second)


def _find_heading_beside(items: Sequence[AgendaItem], item: AgendaItem) -> AgendaItem | None:
    """Return a listed item's nearest heading that is on the agenda."""
    if not (item.heading and is_listed(item)):
        return None
    beside = {other.id: other for other in list_group(items, item)}
    above = list_headings(item.id, {other.id: other.heading for other in items})
    return next((beside[heading] for heading in above if heading in beside), None)


def list_with_parts(items: Sequence[AgendaItem], item: AgendaItem) -> list[AgendaItem]:
    """Return an item and the sub-items that directly follow it, which move with it."""
    headings = {other.id: other.heading for other in items}
    following = list_group(items[items.index(item) + 1 :], item)
    return [item, *takewhile(lambda other: item.id in list_headings(other.id, headings), following)]


def _is_bullet(item: AgendaItem) -> bool:
    return item.label == SUB_ITEM


def _place_by_number(tx: Transaction, items: Sequence[AgendaItem], item: AgendaItem) -> bool:
    """Put an item where its typed number belongs, if the agenda's numbers say where that is."""
    others = [other for other in items if other.id != item.id]
    fix_heading_number(tx, others, item)
    others = [other for other in tx.items(item.meeting) if other.id != item.id]
    position = _find_numbered_place(others, item)
    if position is not None:
        store_order(tx, [*others[:position], item, *others[position:]])
    return position is not None


def fix_heading_number(tx: Transaction, others: Sequence[AgendaItem], item: AgendaItem) -> None:
    """If 3.1 is added under an item that Quorate numbered 3, that item must stay 3."""
    labels, number = label_items(others), strip_marks(item.label or "")
    for other in others:
        is_business = other.kind is ItemKind.MATTER and other.id in labels and other.id != item.id
        is_numbered = is_business and not other.label and labels[other.id].is_numbered
        if is_numbered and is_part_of(number, labels[other.id].cited):
            tx.update_item(other.id, label=labels[other.id].shown, can_be_unnumbered=False)


def _find_numbered_place(others: Sequence[AgendaItem], item: AgendaItem) -> int | None:
    """Return the index after the last typed number below the item's. A number that is in use has no place."""
    labels, key = label_items(others), get_sort_key(strip_marks(item.label or ""))
    typed = ((index, other) for index, other in enumerate(others, 1) if other.label and _get_group(other) == 0)
    # An item with no number stays where it is, but a part with none stays with its numbered heading.
    numbered = (
        (index, other)
        for index, other in typed
        if any(labels[ident].is_numbered for ident in (other.id, labels[other.id].heading or other.id))
    )
    keys = {index: known for index, other in numbered if (known := get_sort_key(labels[other.id].cited))}
    if not key or not keys or key in keys.values():
        return None
    return max((index for index, known in keys.items() if known < key), default=min(keys) - 1)


def arrange_lines(tx: Transaction, meeting: str, pasted: Sequence[str]) -> None:
    """Put the items with these IDs in this order, and fit the rest of the agenda around them.

    On an agenda that already has typed numbers, each goes where its own number belongs.
    """
    by_id = {item.id: item for item in tx.items(meeting)}
    lines = [by_id[ident] for ident in pasted]
    numbers = {strip_marks(line.label) for line in lines if line.label}
    for line in lines:
        if line.label and not any(is_part_of(strip_marks(line.label), number) for number in numbers):
            fix_heading_number(tx, [item for item in tx.items(meeting) if item.id not in pasted], line)
    items = sorted((item for item in tx.items(meeting) if item.id not in pasted), key=_get_group)
    others = [item for item in items if _get_group(item) == 0]
    end = _find_closed_end(others)
    if not any(item.label and not _is_bullet(item) for item in others[end:]):
        others = others[:end]  # No number says where it belongs, so it stays last.
    is_numbered = any(item.label and not _is_bullet(item) for item in others)
    ordered = _merge_lines(others, lines) if is_numbered else _surround_lines(others, lines)
    store_order(tx, [*ordered, *items[len(others) :]])


def _merge_lines(others: Sequence[AgendaItem], lines: Sequence[AgendaItem]) -> list[AgendaItem]:
    ordered, following = list(others), None
    for at, line in enumerate(lines):
        if at and _is_bullet(line):
            ordered.insert(ordered.index(lines[at - 1]) + 1, line)
            following = following and following + 1
            continue
        position = _find_numbered_place(ordered, line)
        if position is None and _is_opening_item(line):
            position = max((index for index, item in enumerate(ordered, 1) if _is_opening_item(item)), default=0)
            position += len(list(takewhile(_is_bullet, ordered[position:])))
        elif position is None:
            position = len(ordered) if _is_closing_item(line) else following or _find_end(ordered)
        ordered.insert(position, line)
        following = None if _is_opening_item(line) else position + 1
    return ordered


def _surround_lines(others: Sequence[AgendaItem], lines: Sequence[AgendaItem]) -> list[AgendaItem]:
    """Keep the lines together, except for the opening items that they don't name, which stay in their usual order."""
    if not any(map(_is_opening_item, lines)):
        first = get_sort_key(strip_marks(lines[0].label or "")) if lines else ()
        end = _find_end(others)
        if not first or first[0] > end:  # The numbers leave room for what is there already.
            return [*others[:end], *lines, *others[end:]]
    elections = _list_opening_elections(lines)
    ordered = list(lines[len(elections) :])
    for item in others:
        position = len(ordered) if _is_closing_item(item) else _find_end(ordered)
        if _is_opening_item(item):
            position = _find_opening_place(ordered, item)
        ordered.insert(position, item)
    return [*elections, *ordered]


def _list_opening_elections(lines: Sequence[AgendaItem]) -> list[AgendaItem]:
    """Return the elections of officers that open the lines, with their sub-items. Nothing may come before them."""
    elections: list[AgendaItem] = []
    for line in lines:
        label = strip_marks(line.label or "")
        is_part = any(_is_bullet(line) or is_part_of(label, strip_marks(row.label or "")) for row in elections)
        if not (is_part or find_office_named(line.title)):
            break
        elections.append(line)
    return elections


def _find_opening_place(items: Sequence[AgendaItem], item: AgendaItem) -> int:
    """Return the index after the opening items that usually come before this one, and after their sub-items."""
    earlier = (
        index
        for index, other in enumerate(items, 1)
        if _is_opening_item(other) and _rank_opening_item(other) <= _rank_opening_item(item)
    )
    position, labels = max(earlier, default=0), [label.cited for label in label_items(items).values()]
    position += sum(is_part_of(label, labels[position - 1]) for label in labels[position:] if position)
    return position + len(list(takewhile(_is_bullet, items[position:])))


def _rank_opening_item(item: AgendaItem) -> int:
    if item.standing == StandingItem.WELCOME:
        return 0
    if item.kind is ItemKind.DECLARATIONS:
        return 1
    return 3 if item.standing and find_standing(item.title) is Standing.MATTERS_ARISING else 2


def _find_end(items: Sequence[AgendaItem]) -> int:
    """Return the index of "Any other business", or else of the end."""
    return next((index for index, item in enumerate(items) if _is_closing_item(item)), len(items))


def _is_closing_item(item: AgendaItem) -> bool:
    return item.standing == StandingItem.OTHER_BUSINESS


def _find_other_business(part: Sequence[AgendaItem]) -> AgendaItem | None:
    """Return "Any other business" or, if it is a sub-item, the main item that it is listed under."""
    return next((item for item in part if any(map(_is_closing_item, list_with_parts(part, item)))), None)


def _place_before_other_business(tx: Transaction, items: Sequence[AgendaItem], item: AgendaItem) -> None:
    """Put a new item before "Any other business", if that ends Part I and has not been finished."""
    others = [other for other in items if other.id != item.id]
    earlier = [other for other in others if is_listed(other) and not other.confidential and other.place < item.place]
    if not earlier or (last := earlier[-1]).standing != StandingItem.OTHER_BUSINESS:
        return
    if last.state is ItemState.ACCEPTED:
        position = others.index(last)
        store_order(tx, [*others[:position], item, *others[position:]])


def move_to_position(tx: Transaction, item: AgendaItem, index: int) -> bool:
    """Move an item, with its sub-items, to a zero-based position. Return whether the order changed.

    It goes on past another heading's sub-items, so that it never seems to be one of them.
    """
    items = sorted(tx.items(item.meeting), key=_get_group)
    part, block = list_group(items, item), list_with_parts(items, item)
    others = [other for other in part if other not in block]
    own_headings = list_headings(item.id, {other.id: other.heading for other in items})
    headings = {other.heading for other in others}.difference(own_headings)
    families = (list_with_parts(others, other) for other in others if other.id in headings)
    inside = {member.id for family in families for member in family[1:]}
    gaps = [*(at for at, other in enumerate(others) if other.id not in inside), len(others)]
    position = part.index(item)
    if index > position:
        position = next((gap for gap in gaps if gap > max(position, index - len(block))), len(others))
    elif index < position:
        position = max((gap for gap in gaps if gap <= index), default=0)
    start = items.index(part[0])
    items[start : start + len(part)] = [*others[:position], *block, *others[position:]]
    return store_order(tx, items)


def store_order(tx: Transaction, items: Sequence[AgendaItem]) -> bool:
    """Give all of a meeting's items these places. Return whether any changed."""
    moved = [(item.id, place) for place, item in enumerate(items, 1) if item.place != place]
    for item_id, place in moved:
        tx.update_item(item_id, place=place)
    return bool(moved)


def _get_group(item: AgendaItem) -> int:
    if item.state is ItemState.NOT_TAKEN:
        return 2
    return int(item.state is ItemState.PROPOSED)


def _is_opening_item(item: AgendaItem) -> bool:
    is_formal = item.kind in (ItemKind.DECLARATIONS, ItemKind.MINUTES)
    return is_listed(item) and (is_formal or item.standing in (StandingItem.WELCOME, StandingItem.MATTERS_ARISING))


def store_letters(tx: Transaction, meeting: str) -> None:
    """Call this after adding, numbering or hiding an item, so that no later change gives its letter to another."""
    items = tx.items(meeting)
    confidential = {item.id: item for item in items if item.confidential is not None}
    for ident, label in label_items(items).items() if confidential else ():
        item = confidential.get(ident)
        if item is None or label.is_numbered:
            continue
        # A paste hides a part before its heading, which then names it.
        is_spare = label.heading in confidential and item.notified_at is None
        letter = None if is_spare else label.letter or None
        if letter != item.letter:
            tx.update_item(ident, letter=letter)


def keep_sent_numbers(tx: Transaction, meeting: str, before: Sequence[AgendaItem]) -> None:
    """Call this when one item is given a number, so that an agenda that is in use keeps those that Quorate gave it.

    `before` is the agenda without that number.
    """
    sitting = tx.sitting(meeting)
    is_draft = sitting is None or (sitting.agenda_agreed_at is None and sitting.state is SittingState.CALLED)
    if is_draft or has_own_numbering(before):
        return
    for item in (item for item in before if item.can_be_unnumbered is not False):
        tx.update_item(item.id, can_be_unnumbered=False)
