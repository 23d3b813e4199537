"""Suggest which line of a pasted agenda each existing or standing item is. The person who pasted it can change that."""

from __future__ import annotations

import re
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.days.local_times import day_of
from bot.rules.parsing.agendas import (
    SUB_ITEM,
    AgendaLine,
    Standing,
    can_mean_day,
    find_standing,
    get_subject,
    is_whole_agenda,
)
from bot.services.agenda.coming import takes_other_business
from bot.services.agenda.items import is_automatic, lies_ahead
from bot.services.agenda.outline import list_headings
from bot.services.agenda.standing import is_place_for_minutes
from bot.services.matters.labels import is_relative, label_in_order, label_items
from bot.services.people.confidence import can_read_item
from storage.facts import ItemKind, StandingItem

if TYPE_CHECKING:
    from collections.abc import Iterable, Sequence

    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import AgendaItem
    from storage.transaction import Transaction

_INTRODUCES_DECISION = re.compile(r"ratif|cadarnh|:", re.IGNORECASE)
_MIN_CAPITALS = 3
"""Capitals mark the items only if this many lines have them, and one line in this many. Fewer may be abbreviations."""


@dataclass(slots=True, kw_only=True)
class Match:
    """An item, and the index of the line that it is taken to be."""

    item: AgendaItem | None
    """None for a standing item that the agenda does not have yet."""
    standing: Standing | None = None
    line: int | None = None
    is_hidden: bool = False
    """The person may not read the item. No line is suggested, because that would reveal its title."""
    is_part: bool = False
    """The item shares the line with others, so it goes under that line instead of taking its place."""


@dataclass(frozen=True, slots=True)
class _Position:
    """An item's or line's number, and the subject of its heading if it has one."""

    number: str = ""
    heading: str = ""
    numbered_above: str = ""
    """The subject of the nearest line above that has a number, if the line has none and nor does its heading."""
    nearby: tuple[str, ...] = ()
    """The subjects of the lines above it in its main item. Someone may have moved it under any of them."""


def normalise_title(title: str) -> str:
    """Return a title without the differences of case and final punctuation, which don't change its wording."""
    return title.casefold().replace("’", "'").rstrip(" .:;")


def match_lines(
    tx: Transaction, meeting: MeetingFacts, lines: Sequence[AgendaLine], *, is_shown: bool = False
) -> list[Match]:
    """Return a match for each item that has yet to be taken. Only one that `is_shown` may rest on part of a title."""
    # Which lines are parts depends on the matches, and a part is matched by its heading.
    matches = _match_as_given(tx, meeting, lines, is_shown=is_shown)
    marked = mark_parts(lines, matches)
    return matches if marked == list(lines) else _match_as_given(tx, meeting, marked, is_shown=is_shown)


def mark_parts(lines: Sequence[AgendaLine], matches: Iterable[Match], section: int | None = None) -> list[AgendaLine]:
    """Make each unnumbered line below a main number, bullet or line in capitals a sub-item.

    `section`, which starts Part II, is an item. An existing item keeps its role. A standing item is lifted out only
    after the last number.
    """
    placed = {match.line: match for match in matches if match.line is not None and not match.is_part}
    items = {at: match.item for at, match in placed.items() if match.item}
    lines = [_restore_form(line, items.get(at)) for at, line in enumerate(lines)]
    labels = [line.label for line in lines]
    numbered = [at for at, label in enumerate(labels) if label and not is_relative(label, labels)]
    is_plain = not any(line.bullet or line.has_number for line in lines[:1])
    capitals = [] if numbered or not is_plain else _list_capitals(lines)
    with_marks = numbered if is_plain else [at for at, line in enumerate(lines) if line.bullet or line.has_number]
    marked = []
    family: set[str] = set()
    for at, line in enumerate(lines):
        item = items.get(at)
        heads = capitals or (numbered if line.bullet else with_marks)
        above = max((head for head in heads if head < at), default=None)
        if line.has_number or line.is_chosen:
            label = line.label
        elif line.label and at != section:
            # A bullet that someone has already made an item stays one when the agenda is pasted again.
            is_repeated = above in items and bool(item and item.title and not (item.label or is_automatic(item)))
            label = "" if is_repeated and _is_main_item(item) else SUB_ITEM
        elif at == section or at in capitals or _is_main_item(item):
            label = ""
        elif item and item.heading in family:
            label = SUB_ITEM
        else:
            is_closing = at in placed and _is_standing(placed[at]) and at > max(heads, default=0)
            label = "" if above is None or is_closing else SUB_ITEM
        marked.append(replace(line, label=label))
        family = set() if not label or at in numbered else family
        family |= {item.id} if item else set()
    return marked


def _list_capitals(lines: Sequence[AgendaLine]) -> list[int]:
    """Return the lines in capitals, if that is how the agenda marks its items. A note may follow in lower case."""
    plain = [at for at, line in enumerate(lines) if not line.label]
    capitals = [at for at in plain if re.split(r" [-–—(·]|: ", lines[at].title)[0].isupper()]
    is_marker = capitals[:1] == [0] and len(capitals) >= max(_MIN_CAPITALS, len(plain) / _MIN_CAPITALS)
    return capitals if is_marker else []


def _is_main_item(item: AgendaItem | None) -> bool:
    """A standing item has no role to keep until it has been given a line."""
    return item is not None and bool(item.title) and not item.heading


def _format_item(item: AgendaItem) -> str:
    return AgendaLine(item.label or "", item.title).text


def _restore_form(line: AgendaLine, item: AgendaItem | None) -> AgendaLine:
    """If a line is unchanged, its figure is a number only if it was taken as one before."""
    if item is None or line.is_chosen or line.title == item.title or line.text != _format_item(item):
        return line
    return replace(line, label=item.label or "", title=item.title)


def _is_standing(match: Match) -> bool:
    return match.item is None or not (match.item.kind is ItemKind.MATTER or is_about_decision(match.item))


def _match_as_given(
    tx: Transaction, meeting: MeetingFacts, lines: Sequence[AgendaLine], *, is_shown: bool
) -> list[Match]:
    items = tx.items(meeting.meeting.id)
    matches = [
        Match(item=item, standing=_get_standing(item), is_hidden=not can_read_item(tx, item, tx.act.person))
        for item in items
        if lies_ahead(item)
    ]
    positions = _list_line_positions(lines)
    _match_titles(matches, lines, positions, _map_item_positions(items))
    _match_standing(tx, meeting, matches, lines, positions)
    if is_shown:
        _match_mentions(tx, matches, lines)
    return matches


def _get_standing(item: AgendaItem) -> Standing | None:
    if item.kind is ItemKind.DECLARATIONS:
        return Standing.DECLARATIONS
    if item.kind is ItemKind.MINUTES or is_place_for_minutes(item):
        return Standing.MINUTES
    if item.kind is not ItemKind.STANDING or item.decision or item.renamed_at:
        return None
    return Standing(item.standing)


def _list_line_positions(lines: Sequence[AgendaLine]) -> list[_Position]:
    labels = label_in_order(tuple(line.label for line in lines))
    positions = []
    numbered = ""
    nearby: tuple[str, ...] = ()
    for line, label, at in zip(lines, labels, list_headings(lines), strict=True):
        numbered = _normalise_subject(line.title) if line.has_number else numbered
        heading = "" if at is None else _normalise_subject(lines[at].title)
        is_loose = at is not None and not (line.has_number or lines[at].has_number)
        nearby = () if at is None else nearby
        positions.append(_Position(label.cited, heading, numbered if is_loose else "", nearby))
        nearby += (_normalise_subject(line.title), _normalise_subject(line.text))
    return positions


def _map_item_positions(items: Sequence[AgendaItem]) -> dict[str, _Position]:
    numbers = {ident: label.cited for ident, label in label_items(items).items()}
    subjects = {item.id: _normalise_subject(item.title) for item in items}
    return {item.id: _Position(numbers.get(item.id, ""), subjects.get(item.heading or "", "")) for item in items}


def _normalise_subject(title: str) -> str:
    return normalise_title(get_subject(title))


def _list_unmatched(matches: Sequence[Match]) -> list[tuple[Match, AgendaItem]]:
    return [(match, match.item) for match in matches if match.item and match.line is None and not match.is_hidden]


def _list_free_lines(matches: Sequence[Match], lines: Sequence[AgendaLine]) -> list[int]:
    taken = {match.line for match in matches}
    return [at for at in range(len(lines)) if at not in taken]


def _match_titles(
    matches: Sequence[Match],
    lines: Sequence[AgendaLine],
    positions: Sequence[_Position],
    item_positions: dict[str, _Position],
) -> None:
    """Match equal titles, best first. "Report" under one heading is not "Report" under another."""
    subjects = [_normalise_subject(line.title) for line in lines]
    pairs = []
    for match, item in _list_unmatched(matches):
        titles = item.titles[1:] if is_about_decision(item) else (*item.titles, item.proposed_title or "")
        known = {_normalise_subject(title) for title in titles if title}
        whole = None if is_about_decision(item) else _format_item(item)
        for at in (at for at, subject in enumerate(subjects) if subject in known or lines[at].text == whole):
            old = item_positions[item.id]
            new = positions[at]
            is_moved = old.heading != new.heading
            is_renumbered = not (item.label and lines[at].label) or old.number != new.number
            is_near = item.label == SUB_ITEM and lines[at].text == whole and old.heading in new.nearby
            if is_near or old.heading in ("", new.numbered_above) or not (new.heading and is_moved and is_renumbered):
                is_reworded = normalise_title(item.title) != normalise_title(lines[at].title)
                pairs.append(((is_moved, is_reworded, is_renumbered), match, at))
    taken = set()
    for _, match, at in sorted(pairs, key=lambda pair: pair[0]):
        if match.line is None and at not in taken:
            match.line = at
            taken.add(at)


def is_about_decision(item: AgendaItem) -> bool:
    """Return whether an item ratifies, notes or confirms a decision, and so is always shown by that decision's name."""
    return item.kind in (ItemKind.RATIFICATION, ItemKind.NOTING) or item.standing == StandingItem.CONFIRMATION


def _match_standing(
    tx: Transaction,
    meeting: MeetingFacts,
    matches: list[Match],
    lines: Sequence[AgendaLine],
    positions: Sequence[_Position],
) -> None:
    """Match the lines that name standing items, and add a match for one that the agenda lacks."""
    main_first = sorted(_list_free_lines(matches, lines), key=lambda at: bool(positions[at].heading))
    names = {at: find_standing(lines[at].title) for at in main_first}
    for name in Standing:
        standing = Standing.WELCOME if name is Standing.APOLOGIES else name
        named = (at for at in main_first if names[at] is name)
        options = {at: _list_options(tx, matches, standing, lines[at], positions[at]) for at in named}
        # A line that gives the date of its minutes has fewer options, so it chooses before one that does not.
        ranks = sorted((bool(positions[at].heading), not found, len(found), at) for at, found in options.items())
        for *_, at in ranks:
            match = next((match for match in options[at] if match.line is None), None)
            if match is not None:
                match.standing = standing
                match.line = at
            elif _can_add(meeting, matches, standing):
                matches.append(Match(item=None, standing=standing, line=at))


def _list_options(
    tx: Transaction, matches: Sequence[Match], standing: Standing, line: AgendaLine, position: _Position
) -> list[Match]:
    """Return the unmatched items that a line can be, with the latest meeting's minutes first."""
    minutes = []
    others = []
    for match, item in _list_unmatched(matches):
        if (item.title and position.heading) or not _can_be(tx, item, standing, line):
            continue
        if item.kind is ItemKind.MINUTES and (earlier := tx.meeting(item.decision)):
            minutes.append((earlier.held_at, match))
        else:
            others.append(match)
    minutes.sort(key=lambda pair: pair[0], reverse=True)
    return [*(match for _, match in minutes), *others]


def _can_be(tx: Transaction, item: AgendaItem, standing: Standing, line: AgendaLine) -> bool:
    if item.standing == StandingItem.MATTERS_ARISING and not item.title:
        return standing in (Standing.MINUTES, Standing.MATTERS_ARISING)
    if _get_standing(item) is not standing:
        return False
    earlier = tx.meeting(item.decision) if item.kind is ItemKind.MINUTES else None
    return earlier is None or can_mean_day(line.title, day_of(earlier.held_at, ZoneInfo(earlier.zone)))


def _can_add(meeting: MeetingFacts, matches: Sequence[Match], standing: Standing) -> bool:
    if standing is Standing.DECLARATIONS or any(match.standing is standing for match in matches):
        return False
    return standing in (Standing.WELCOME, Standing.OTHER_BUSINESS) or takes_other_business(meeting)


def _match_mentions(tx: Transaction, matches: Sequence[Match], lines: Sequence[AgendaLine]) -> None:
    """Match an item to the only line that mentions it, as "To ratify: Van" and "To consider the roof" do."""
    is_whole = is_whole_agenda(lines)
    for match, item in _list_unmatched(matches):
        free = _list_free_lines(matches, lines)
        if is_about_decision(item) and (decision := tx.decision(item.decision)):
            found = [at for at in free if _names_decision(lines[at].title, item.title, decision.ref)]
        elif is_whole and item.kind is ItemKind.MATTER and not item.label and item.confidential is None:
            found = [at for at in free if _mentions(lines[at].title, item.title)]
        else:
            continue
        if len(found) == 1:
            match.line = found[0]


def _names_decision(line: str, title: str, ref: str) -> bool:
    if _mentions(line, ref) or _normalise_subject(line) == normalise_title(title):
        return True
    return _mentions(line, title) and _INTRODUCES_DECISION.search(line) is not None


def _mentions(line: str, title: str) -> bool:
    return re.search(rf"(?<!\w){re.escape(normalise_title(title))}(?!\w)", _normalise_subject(line)) is not None
