"""Suggest which existing item each line of a pasted agenda is, and which heading it is under.

The person who pasted it can change any suggestion. Those for reworded business are looser, so they are used only in a
check that is shown.
"""

import re
from collections.abc import Callable, Collection, Iterable, Sequence
from dataclasses import dataclass, replace
from typing import NamedTuple
from zoneinfo import ZoneInfo

from bot.rules.days.dates import day_of
from bot.rules.parsing.agendas import (
    NUMBER,
    ROMAN,
    SUB_ITEM,
    AgendaLine,
    Standing,
    can_mean_day,
    find_standing,
    get_subject,
    is_whole_agenda,
)
from bot.services.agenda.automatic_items import takes_other_business
from bot.services.agenda.items import is_automatic, is_place_for_minutes, lies_ahead
from bot.services.matters.headings import (
    get_sort_key,
    is_part_of,
    is_relative,
    label_in_order,
    label_items,
    strip_marks,
)
from bot.services.participants.confidentiality import can_read_item
from bot.services.participants.meeting_facts import MeetingFacts
from storage.facts import AgendaItem, ItemKind, StandingItem
from storage.transaction import Transaction

_BARE_FIGURE = "9"
_RATIFIES = re.compile(r"ratif|cadarnh", re.IGNORECASE)
_MIN_TITLES = 3
"""Fewer lines than this may stand out by chance. Capitals are also needed on one line in this many."""
_CLOCK = re.compile(r"\b\d\d?(?:(?:[.:]\d\d)? ?[ap]\.?m|:\d\d)\b")


# Find which line of a pasted agenda each part is under.
# A number such as 3 or 3.1 says where it belongs. Any other line ends an open part only if it continues that part's
# series, so a doubtful line stays under the safeguards of the line above.


class Marker(NamedTuple):
    shape: str
    """What the markers of one series share, such as "(9)" or "a", or a bullet and its indent."""
    value: int = 0


def list_line_headings(lines: Sequence[AgendaLine]) -> list[int | None]:
    """Return the index of each line's heading, or None if that is not among the lines."""
    numbers = [label.cited for label in label_in_order(tuple(line.label for line in lines))]
    headings: list[int | None] = []
    above: list[tuple[int, Marker | None]] = []
    for at, line in enumerate(lines):
        if line.heading is not None:
            headings.append(line.heading)
            continue
        if not line.label or numbers[at] == strip_marks(line.label):
            heading = next((other for other in reversed(range(at)) if is_part_of(numbers[at], numbers[other])), None)
            headings.append(heading)
            if line.label or heading is None:
                above = [(at, Marker(""))]
            continue
        # An indented line with no marker holds only the lines that are indented further.
        ended = (depth for depth, (other, old) in enumerate(above) if not old and line.indent <= lines[other].indent)
        del above[next(ended, len(above)) :]
        depth, marker = _find_series([old for _, old in above], list_markers(line))
        del above[depth:]
        headings.append(above[-1][0] if above else None)
        if marker or not above or line.indent > lines[above[-1][0]].indent:
            above.append((at, marker))
    return headings


def list_markers(line: AgendaLine) -> list[Marker]:
    """Return each way to read a line's marker, lowest value first. The marker "i" may be a numeral or a letter."""
    if line.bullet and not line.has_number:
        return [Marker(f"{line.bullet} {line.indent}")]
    match = NUMBER.fullmatch(line.text)
    if match is None:
        return []
    last = re.findall(r"\d+|[a-zA-Z]+", match["label"])[-1]
    if last.isdigit():
        return [Marker("9." if line.has_number else re.sub(r"\d+", "9", match["label"]), int(last))]
    style = re.sub(r"\d+", "9", strip_marks(match["label"]).removesuffix(last))
    numeral, letter = ("I", "A") if last.isupper() else ("i", "a")
    markers = [Marker(style + numeral, ROMAN.index(last.upper()) + 1)] if last.upper() in ROMAN else []
    return [*markers, Marker(style + letter, ord(last) - ord(letter) + 1)] if len(last) == 1 else markers


def _find_series(above: Sequence[Marker | None], markers: Sequence[Marker]) -> tuple[int, Marker | None]:
    """Return a line's depth among the open markers, and how its own is read. A series may skip a number."""
    same = [(depth, old, new) for depth, old in enumerate(above) for new in markers if old and old.shape == new.shape]
    continued = [(depth, new) for depth, old, new in same if new.value == old.value + 1]
    if not continued and markers and markers[0].value != 1:
        continued = [(depth, new) for depth, _, new in same if new.shape != _BARE_FIGURE]
    return continued[-1] if continued else (len(above), next(iter(markers), None))


def move_parts(lines: Sequence[AgendaLine], direct: Collection[int], nested: Collection[int]) -> list[AgendaLine]:
    """Put the parts `direct` under their main item, and each run of the parts `nested` under the line above it.

    The lines under them go too. A part that changes its heading keeps its number only as text.
    """
    before = list_line_headings(lines)
    after = list(before)
    in_runs = add_parts(set(nested), before)
    depths: list[int] = []
    run_depth = 0
    for at, old in enumerate(before):
        if at in nested and not run_depth:
            run_depth = depths[-1] + 1
        elif at not in in_runs or at in direct:
            run_depth = 0
        depths.append(1 if at in direct else run_depth if at in nested else 0 if old is None else depths[old] + 1)
        if depths[at] and any((old or 0) <= other <= at for other in (*direct, *nested)):
            after[at] = next(other for other in reversed(range(at)) if depths[other] < depths[at])
    moved = add_parts({at for at, old in enumerate(before) if old != after[at] and lines[at].label}, after)
    lines = [replace(line, label=SUB_ITEM, title=line.text) if at in moved else line for at, line in enumerate(lines)]
    return [replace(line, heading=heading) for line, heading in zip(lines, after, strict=True)]


def add_parts(chosen: set[int], headings: Sequence[int | None]) -> set[int]:
    """Return the indexes of these lines and of every line under them."""
    covered = set(chosen)
    for at, heading in enumerate(headings):
        if heading in covered:
            covered.add(at)
    return covered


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
    """Make each unnumbered line below a main number, bullet or title a sub-item.

    `section`, which starts Part II, is an item. An existing item keeps its role. A standing item is lifted out only
    after the last number.
    """
    placed = {match.line: match for match in matches if match.line is not None and not match.is_part}
    items = {at: match.item for at, match in placed.items() if match.item}
    lines = [_restore_form(line, items.get(at)) for at, line in enumerate(lines)]
    labels = [line.label for line in lines]
    numbered = [at for at, label in enumerate(labels) if label and not is_relative(label, labels)]
    is_plain = not any(line.bullet or line.has_number for line in lines[:1])
    titles = [] if numbered or not is_plain else _list_titles(lines)
    with_marks = numbered if is_plain else [at for at, line in enumerate(lines) if line.bullet or line.has_number]
    wholes = [line for line in lines if strip_marks(line.label).isdigit()]
    # A number that Quorate supplied is no evidence that the agenda is numbered.
    has_lost_numbers = wholes and all(line.typed == line.title for line in wholes)
    marked = []
    family: set[str] = set()
    for at, line in enumerate(lines):
        item = items.get(at)
        is_like_heading = has_lost_numbers and all(bool(line.bullet) == bool(whole.bullet) for whole in wholes)
        heads = titles or ([] if is_like_heading else numbered if line.bullet else with_marks)
        above = max((head for head in heads if head < at), default=None)
        if line.has_number or line.is_chosen:
            label = line.label
        elif line.label and at != section:
            # A bullet that someone has already made an item stays one when the agenda is pasted again.
            is_repeated = above in items and bool(item and item.title and not (item.label or is_automatic(item)))
            label = "" if is_repeated and _is_main_item(item) else SUB_ITEM
        elif at == section or at in titles or _is_main_item(item):
            label = ""
        elif item and item.heading in family:
            label = SUB_ITEM
        else:
            is_business = item is not None and (item.kind is ItemKind.MATTER or is_about_decision(item))
            is_closing = at in placed and not is_business and at > max(heads, default=0)
            label = "" if above is None or is_closing else SUB_ITEM
        marked.append(replace(line, label=label))
        family = set() if not label or at in numbered else family
        family |= {item.id} if item else set()
    return marked


def _list_titles(lines: Sequence[AgendaLine]) -> list[int]:
    """Return the items, if they stand out by their capitals, or because sentences describe most of them."""
    plain = [at for at, line in enumerate(lines) if not line.label]
    capitals = [at for at in plain if re.split(r" [-–—(·]|: ", lines[at].title)[0].isupper()]
    if capitals[:1] == [0] and len(capitals) >= max(_MIN_TITLES, len(plain) / _MIN_TITLES):
        return capitals
    wrapped = {at for at in plain if lines[at].title[0].islower()}
    prose = {at for at in plain if lines[at].title.endswith(".") or wrapped & {at, at + 1}}
    titles = [at for at in plain if at not in prose]
    described = sum(at + 1 in prose for at in titles)
    return titles if titles[:1] == [0] and described >= max(_MIN_TITLES, 2 * (len(titles) - described)) else []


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
    for line, label, at in zip(lines, labels, list_line_headings(lines), strict=True):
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


def suggest_decisions_line(matches: Sequence[Match], lines: Sequence[AgendaLine], last_title: str) -> int | None:
    """Return the line that seems to be for ratifications and chair's actions. `last_title` was an earlier one's."""
    if chosen := next((match for match in matches if match.item and match.item.takes_decisions), None):
        return chosen.line
    named = {match.line for match in matches if match.standing or (match.item and is_about_decision(match.item))}
    others = [at for at in range(len(lines)) if at not in named]
    same = [at for at in others if last_title and normalise_title(lines[at].title) == normalise_title(last_title)]
    found = same or [at for at in others if _RATIFIES.search(lines[at].title)]
    return found[0] if len(found) == 1 else None


def _names_decision(line: str, title: str, ref: str) -> bool:
    if _mentions(line, ref) or _normalise_subject(line) == normalise_title(title):
        return True
    return _mentions(line, title) and (":" in line or _RATIFIES.search(line) is not None)


def _mentions(line: str, title: str) -> bool:
    return re.search(rf"(?<!\w){re.escape(normalise_title(title))}(?!\w)", _normalise_subject(line)) is not None


class Revision:
    """A paste and its matches so far. Items that the person may not read have no effect on it."""

    def __init__(self, matches: Sequence[Match], lines: Sequence[AgendaLine]) -> None:
        self._matches, self._lines = matches, lines
        self._business = [
            (match, match.item)
            for match in matches
            if match.item and match.item.kind is ItemKind.MATTER and not match.is_hidden
        ]
        self._by_id = {item.id: match for match, item in self._business}
        self._item_words = {item.id: _list_words(item.title) for _, item in self._business}
        self._words = [_list_words(line.title) for line in lines]
        self._headings = list_line_headings(lines)
        self._is_whole = is_whole_agenda(lines)
        numbers = {strip_marks(line.label) for line in lines if get_sort_key(line.label)}
        # Lines that repeat no title or number only add to the agenda.
        self._is_revised = len(lines) > 1 and any(
            match.line is not None or strip_marks(item.label or "") in numbers
            for match in matches
            if (item := match.item) and item.title and not match.is_hidden
        )

    def match_reworded(self) -> None:
        """Give a line to each unmatched item that only one line can be."""
        for can_be in (self._is_in_same_place, self._has_same_parts, self._is_in_same_place, self._has_lost_heading):
            while self._match_unique(can_be):
                pass

    def may_repeat(self, item: AgendaItem) -> bool:
        """Return whether a line that is about to become a new item could be this unmatched one."""
        if item.id not in self._by_id:
            return False
        is_expected = self._is_revised or (self._is_whole and not item.label)
        return any(is_expected or self._has_title(item, at) for at in _list_free_lines(self._matches, self._lines))

    def may_have_line(self, item: AgendaItem) -> bool:
        """Return whether a line that is about to become a new item could be a standing item that was pasted before."""
        return self._is_revised and bool(item.title and _list_free_lines(self._matches, self._lines))

    def _match_unique(self, can_be: Callable[[AgendaItem, int], bool]) -> bool:
        free = _list_free_lines(self._matches, self._lines)
        unmatched = (item for match, item in self._business if match.line is None)
        options = {item.id: [at for at in free if can_be(item, at)] for item in unmatched}
        wanted = [at for found in options.values() for at in found]
        for ident, found in options.items():
            if len(found) == 1 and wanted.count(found[0]) == 1:
                self._by_id[ident].line = found[0]
        return free != _list_free_lines(self._matches, self._lines)

    def _has_title(self, item: AgendaItem, at: int) -> bool:
        return bool(self._words[at]) and self._item_words[item.id] == self._words[at]

    def _is_in_same_place(self, item: AgendaItem, at: int) -> bool:
        heading = self._by_id.get(item.heading or "")
        if heading is None:
            return self._headings[at] is None and self._has_title(item, at)
        return heading.line is not None and heading.line == self._headings[at] and self._has_title(item, at)

    def _has_same_parts(self, item: AgendaItem, at: int) -> bool:
        """A confidential heading is left to the person, because a wrong preset would publish its real line."""
        if not self._is_revised or item.confidential is not None or at not in self._headings:
            return False
        parts = {self._item_words[part.id] for _, part in self._business if part.heading == item.id}
        under = {words for words, heading in zip(self._words, self._headings, strict=True) if heading == at}
        return bool(parts) and parts <= under

    def _has_lost_heading(self, item: AgendaItem, at: int) -> bool:
        heading = self._by_id.get(item.heading or "")
        return self._is_revised and heading is not None and heading.line is None and self._has_title(item, at)


def _list_words(title: str) -> tuple[str, ...]:
    """Return a title's words, without any time of day."""
    return tuple(re.findall(r"\w+(?:[.,]\d+)*", _CLOCK.sub("", get_subject(title).casefold())))
