"""Number agenda items under their headings, and find the items whose safeguards apply to a piece of business.

An item has the same number on every screen, message and paper. A heading includes its parts.
"""

import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import lru_cache
from itertools import count, pairwise, product
from string import ascii_lowercase, ascii_uppercase
from typing import NamedTuple

from bot.rules.parsing.agendas import ROMAN, SUB_ITEM
from storage.facts import AgendaItem, Decision, ItemKind, ItemState, Tabled
from storage.transaction import Transaction

NOT_REACHED = "not-reached"
"""The `progress` of a part with no number, if the person who closed the meeting said that it was not reached."""

_WHOLE = re.compile(r"(\d{1,4})(?!\d|.*/)")
_SERIES = {
    "1": tuple(map(str, range(1, 100))),
    "A": tuple(ascii_uppercase),
    "a": tuple(ascii_lowercase),
    "I": ROMAN,
    "i": tuple(map(str.lower, ROMAN)),
}


# The number that each agenda item has on every screen, message and paper.
# An item keeps the number that was typed for it, and the others have none. If none was typed, all are numbered from 1.
# A letter takes its number from its stored heading, wherever it is moved to.
# An item with no number still has a hidden one, which orders and groups it. Items from before 0.7.0 show theirs.
# A number that reads as a part, such as 3A, is one. But before 0.6.0 such numbers were given to separate business, and
# the items from then, which are called legacy here, keep them.


@dataclass(frozen=True, slots=True)
class Label:
    shown: str
    """What goes before the title, with its punctuation: "3.", "3.1" or "a)". Empty if nothing does."""
    cited: str
    """Its number. A letter is given with the number above it: "3", "3.1" or "3(a)". Show it through `cite_item`."""
    is_heading: bool = False
    """It has sub-items on this agenda."""
    heading: str | None = None
    """The ID of its heading on this agenda. If none is stored, as on an old agenda, its number says which."""
    is_numbered: bool = True
    """If not, `cited` is only a key, which no one is shown."""
    letter: str = ""
    """What names a confidential item with no number. A part of a confidential item may have none."""

    @property
    def alone(self) -> str:
        """What goes before the title where the item above is not shown: "3.", "3.1" or "3(a)"."""
        return self.shown if self.cited in self.shown or not self.is_numbered else self.cited


class _Row(NamedTuple):
    """What an item's label depends on."""

    id: str
    typed: str | None
    heading: str | None
    is_listed: bool
    is_legacy: bool
    can_be_unnumbered: bool | None
    is_confidential: bool
    letter: str | None


def label_items(items: Iterable[AgendaItem]) -> dict[str, Label]:
    """Return the label of each item that is on the agenda, by ID. `items` are all of one meeting's, in order."""
    return dict(_label_agenda(tuple(map(_to_row, items))))


def has_own_numbering(items: Iterable[AgendaItem]) -> bool:
    """Return whether a number was typed for any main item that is on the agenda."""
    return _has_main_number([row for row in map(_to_row, items) if row.is_listed])


def map_numbers(labels: Mapping[str, Label]) -> dict[str, str]:
    """Return each numbered item's ID by its number. No one can mean a hidden number by typing it."""
    return {label.cited: ident for ident, label in labels.items() if label.is_numbered}


def _to_row(item: AgendaItem) -> _Row:
    return _Row(
        id=item.id,
        typed=_get_typed(item),
        heading=item.heading,
        is_listed=item.state not in (ItemState.PROPOSED, ItemState.NOT_TAKEN),
        is_legacy=not item.has_current_numbering,
        can_be_unnumbered=item.can_be_unnumbered,
        is_confidential=item.confidential is not None,
        letter=item.letter,
    )


def _get_typed(item: AgendaItem) -> str | None:
    is_placed = bool(item.title) and item.kind not in (ItemKind.RATIFICATION, ItemKind.NOTING)
    return item.label or ("" if item.kind is ItemKind.MATTER or is_placed else None)


def _has_main_number(rows: Sequence[_Row]) -> bool:
    numbers = [row.typed for row in rows]
    main = (row for row in rows if row.typed and not row.heading and row.can_be_unnumbered is not False)
    return any(not is_relative(row.typed, numbers) for row in main)


@lru_cache(maxsize=256)
def _label_agenda(rows: tuple[_Row, ...]) -> dict[str, Label]:
    labels = _label_rows(rows)
    listed = {row.id: row for row in rows if row.is_listed}
    unnumbered = _find_unnumbered(listed, labels)
    if not unnumbered:
        return labels
    # A hidden number must not displace one that an earlier release made up.
    numbered = _label_rows([row for row in rows if row.id not in unnumbered])
    taken = {label.cited for label in numbered.values()}
    letters = _assign_letters(rows, {ident: labels[ident].heading for ident in unnumbered})
    for ident, label in labels.items():
        row = listed[ident]
        if ident in unnumbered:
            shown = row.typed if label.heading and row.typed != SUB_ITEM else ""
            key = _add_letter(label.cited, taken) if label.cited in taken else label.cited
            taken.add(key)
            letter = letters.get(ident, "")
            labels[ident] = replace(label, shown=shown or "", cited=key, is_numbered=False, letter=letter)
        elif not row.can_be_unnumbered:
            labels[ident] = replace(label, shown=numbered[ident].shown, cited=numbered[ident].cited)
    return labels


def _find_unnumbered(listed: Mapping[str, _Row], labels: Mapping[str, Label]) -> set[str]:
    """Return the IDs of the items whose number would be made up, or would include a heading's that is."""
    if not _has_main_number(list(listed.values())):
        return set()
    numbers = [row.typed for row in listed.values()]
    headings = {ident: label.heading for ident, label in labels.items()}
    unnumbered: set[str] = set()
    for ident in sorted(listed, key=lambda ident: len(list_headings(ident, headings))):
        row = listed[ident]
        is_dependent = is_relative(row.typed, numbers)
        has_lost_heading = is_dependent and bool(row.heading) and not headings[ident]
        is_made_up = row.typed in (None, "", SUB_ITEM) or has_lost_heading
        if (is_made_up and row.can_be_unnumbered) or (is_dependent and headings[ident] in unnumbered):
            unnumbered.add(ident)
    return unnumbered


def _assign_letters(rows: Sequence[_Row], unnumbered: Mapping[str, str | None]) -> dict[str, str]:
    """Return the confidential items' letters, by ID. `unnumbered` has the heading of each item with no number."""
    confidential = {row.id for row in rows if row.is_confidential}
    letters = {row.id: row.letter for row in rows if row.letter}
    for row in rows:
        if row.is_confidential and row.id in unnumbered and unnumbered[row.id] not in confidential:
            letters.setdefault(row.id, _add_letter("", letters.values()))
    return {ident: letter for ident, letter in letters.items() if ident in confidential}


def _label_rows(rows: Sequence[_Row]) -> dict[str, Label]:
    listed = {row.id: row for row in rows if row.is_listed}
    stored = {row.id: row.heading for row in rows}
    above = {ident: [heading for heading in list_headings(ident, stored) if heading in listed] for ident in listed}
    in_sequence = _select_in_sequence(list(listed.values()), above)
    legacy = frozenset(at for at, ident in enumerate(in_sequence) if listed[ident].is_legacy)
    labels = dict(zip(in_sequence, label_in_order(tuple(in_sequence.values()), legacy), strict=True))
    taken = {label.cited for label in labels.values()} | {strip_marks(row.typed or "") for row in listed.values()}
    for ident in sorted(listed, key=lambda ident: len(above[ident])):
        if ident not in labels:
            labels[ident] = _label_under(labels[above[ident][0]], listed[ident].typed or "", taken)
            taken.add(labels[ident].cited)

    headings = {ident: next(iter(above[ident]), None) for ident in listed}
    with_parts = set(headings.values())
    numbers = {labels[ident].cited: ident for ident in reversed(listed)}
    previous = None
    for ident, row in listed.items():
        numbers[labels[ident].cited] = ident  # Of two with one number, the nearest above is meant.
        named = None if row.heading else find_by_number(labels[ident].cited, numbers, is_legacy=row.is_legacy)
        if named and ident not in list_headings(named, headings):
            headings[ident] = named
            if named == previous:
                with_parts.add(named)
        previous = ident
    return {ident: replace(labels[ident], is_heading=ident in with_parts, heading=headings[ident]) for ident in listed}


def _select_in_sequence(rows: Sequence[_Row], above: Mapping[str, Sequence[str]]) -> dict[str, str | None]:
    """Return the typed numbers that can be read from top to bottom, by ID. The rest depend on a stored heading."""
    numbers = [row.typed for row in rows]
    selected: dict[str, str | None] = {}
    open_headings: Sequence[str] = ()
    for row in rows:
        is_dependent = bool(row.heading) and is_relative(row.typed, numbers)
        if above[row.id] and (is_dependent or _is_compound(row.typed or "")):
            heading = above[row.id][0]
            if row.typed == SUB_ITEM or heading not in open_headings or heading not in selected:
                continue
        # If its heading has gone, a letter must not seem to be under another.
        selected[row.id] = "" if is_dependent and not above[row.id] else row.typed
        open_headings = (row.id, *above[row.id])
    return selected


def _is_compound(number: str) -> bool:
    """Return whether a number includes its heading's, as 3.1 and 3(a) do."""
    return number not in ("", SUB_ITEM) and not _get_style(strip_marks(number))


def _label_under(heading: Label, typed: str, taken: Collection[str]) -> Label:
    if _is_compound(typed):
        return Label(typed, strip_marks(typed))
    if typed == SUB_ITEM:
        cited = next(part for n in count(1) if (part := f"{heading.cited}.{n}") not in taken)
    else:
        cited = f"{heading.cited}({strip_marks(typed)})"
    return Label(cited, cited)


def list_headings(item: str, headings: Mapping[str, str | None]) -> list[str]:
    """Return the IDs of an item's headings, nearest first, given each item's own."""
    chain = [item]
    while (heading := headings.get(chain[-1])) and heading not in chain:
        chain.append(heading)
    return chain[1:]


def is_relative(number: str | None, typed: Iterable[str | None]) -> bool:
    """Return whether a number means nothing without its heading's, as "a)" does, on an agenda with these numbers."""
    style = _get_style(strip_marks(number or ""))
    if not style:
        return number == SUB_ITEM
    return style.islower() or style != _find_main_style([strip_marks(n) for n in typed if n and n != SUB_ITEM])


def find_by_number(cited: str, numbers: Mapping[str, str], *, is_legacy: bool = False) -> str | None:
    """Return the ID of the item that a number is directly under. `numbers` has each item's ID by its cited number."""
    stems = (cited[:end] + zero for end in range(len(cited) - 1, 0, -1) for zero in ("", ".0"))
    headings = (stem for stem in stems if stem in numbers and is_part_of(cited, stem, is_legacy=is_legacy))
    return next((numbers[stem] for stem in headings), None)


def is_part_of(cited: str, heading: str, *, is_legacy: bool = False) -> bool:
    """Return whether a number belongs under another, as 3.1, 3a, 3A and 3(a) do under 3 or 3.0."""
    cited = re.sub(r"\.0(?=[A-Z]*$)", "", cited)
    heading = heading.removesuffix(".0")
    rest = cited.removeprefix(heading)
    if rest == cited:
        return False
    if re.fullmatch(r"[A-Z]", rest):
        return not is_legacy and cited not in ROMAN
    return re.match(r"[.(]|[a-z]$" if heading[-1:].isdigit() else r"[.(]|\d", rest) is not None


def get_sort_key(cited: str) -> tuple[int, ...]:
    """Return what puts numbers in order, with 3(b) as 3.2. It is empty for one that does not start with a digit."""
    parts = re.findall(r"\d+|[a-z]+", cited.lower()) if cited[:1].isdigit() else []
    return tuple(int(part) if part.isdigit() else ord(part[0]) - ord("a") + 1 for part in parts)


@dataclass(frozen=True, slots=True)
class _Level:
    """An item that the next one may belong under."""

    style: str
    """The first number of its series: "1", "A", "I", "a" or "i". Empty for a number such as 3.1."""
    number: str
    cited: str


@lru_cache(maxsize=256)
def label_in_order(typed: tuple[str | None, ...], legacy: frozenset[int] = frozenset()) -> tuple[Label, ...]:
    """Label an agenda from its typed numbers. An item without one has "", or None if it can have no sub-items.

    `legacy` has the indexes of the legacy items.
    """
    bare = ["" if number == SUB_ITEM else strip_marks(number or "") for number in typed]
    taken = {*bare, *(str(whole) for number in bare if (whole := _get_whole(number)) is not None)}
    main = _find_main_style([number for number in bare if number])
    labels: list[Label] = []
    above: list[_Level] = []
    for index, number in enumerate(bare):
        if typed[index] == SUB_ITEM and labels:
            above = above or [_Level(main, labels[-1].cited, labels[-1].cited)]
            shown = cited = next(part for n in count(1) if (part := f"{above[-1].cited}.{n}") not in taken)
        elif own := number or _continue_parts(above, bare[index + 1 :], main, taken):
            above = _enter_level(above, own, main)
            shown, cited = (number and typed[index]) or f"{own}.", above[-1].cited
        else:
            before = [label.cited for label in labels]
            cited = _make_up(before, bare[index + 1 :], taken, main, is_legacy=index in legacy)
            shown, above = f"{cited}.", [] if typed[index] is None else [_Level(main, cited, cited)]
        labels.append(Label(shown, cited))
        taken.add(cited)
    return tuple(labels)


def _get_style(number: str, above: Sequence[_Level] = ()) -> str:
    """I, V and X are Roman numerals unless they follow H, U and W."""
    if re.fullmatch(r"\d+[A-Z]*", number):
        return "1"
    if not number.isalpha():
        return ""
    stem = number if number.upper() in ROMAN else number[:-1] or number
    is_letter = len(stem) == 1 and any(level.number[0] == chr(ord(stem) - 1) for level in above)
    style = "I" if stem.upper() in ROMAN and not is_letter else "A"
    return style if stem.isupper() else style.lower()


def _find_main_style(numbers: Sequence[str]) -> str:
    """Return whether the main items go 1, 2, 3 or A, B, C or I, II, III."""
    styled = [(_get_style(number), number) for number in numbers if not re.fullmatch(r"0[A-Z]", number)]
    styles = [style for style, _ in styled if not style.islower()]
    if not styles or styles[0] != "A":
        return "I" if styles[:1] == ["I"] else "1"
    if "1" not in styles:
        return "A" if numbers.count("A") <= 1 else "1"
    resumes = (first == "1" and second == "A" and number != "A" for (first, _), (second, number) in pairwise(styled))
    return "A" if any(resumes) else "1"


def _enter_level(above: Sequence[_Level], number: str, main: str) -> list[_Level]:
    """Return the levels that lead to this number. It replaces one of its own style, or else goes under the last."""
    style = _get_style(number, above)
    depth = next((at for at, level in enumerate(above) if level.style == style), len(above))
    kept = [] if style in ("", main) or re.fullmatch(r"0[A-Z]", number) else list(above[:depth])
    return [*kept, _Level(style, number, f"{kept[-1].cited}({number})" if kept else number)]


def _continue_parts(above: Sequence[_Level], after: Sequence[str], main: str, taken: Collection[str]) -> str:
    """Return the number of an item between two sub-items of one series: b between a and c, or else aA. Or ""."""
    following = next(filter(None, after), "")
    style = _get_style(following, above)
    if not style:
        last = above[-1].number.rstrip(ascii_uppercase) if above else ""
        is_between = "." in last and "/" not in last and last.rpartition(".")[0] == following.rpartition(".")[0]
        return _add_letter(last, taken) if is_between else ""
    level = next((level for level in above[1:] if level.style == style), None)
    if level is None or style in (main, following):
        return ""
    series = _SERIES[style]
    stem = level.number if level.number in series else level.number[:-1]
    if stem in series[:-1] and following != (free := series[series.index(stem) + 1]):
        return free
    return _add_letter(stem, {stem + letter for letter in ascii_uppercase if stem + letter <= level.number})


def strip_marks(number: str) -> str:
    """Return a typed number without the full stop or brackets around it."""
    number = number.rstrip(".:")
    return number.strip("()") if number.startswith("(") or "(" not in number else number


def _get_whole(number: str) -> int | None:
    match = _WHOLE.match(number)
    return int(match[1]) if match else None


def _make_up(before: Sequence[str], after: Sequence[str], taken: Collection[str], main: str, *, is_legacy: bool) -> str:
    """Return the next main number if there is room for it, or else the one after the highest.

    An item before the first number is lettered, because there is nothing that it could seem to be a part of.
    """
    if main != "1":
        series = _SERIES[main]
        last = next((number for number in reversed(before) if number in series), "")
        following = next(iter(series[series.index(last) + 1 if last else 0 :]), "")
        is_free = following and following not in taken and (last or series[1] in after)
        if is_free:
            return following
        return _add_letter(last or "0", taken) if is_legacy or not last else _find_unused(taken, main)
    whole = next((whole for number in reversed(before) if (whole := _get_whole(number)) is not None), 0)
    limit = next((later for number in after if (later := _get_whole(number)) is not None), None)
    stem = str(whole or ("0" if "A" in after else ""))
    if before and "/" in before[-1]:  # The next number of such a series may belong to another meeting.
        stem = re.sub(r"\.\d+$", "", before[-1].partition("(")[0]).rstrip(ascii_uppercase)
    elif str(whole + 1) not in taken and (limit is None or whole + 1 < limit):
        return str(whole + 1)
    return _add_letter(stem, taken) if is_legacy or stem in ("", "0") else _find_unused(taken, main)


def _find_unused(taken: Collection[str], main: str) -> str:
    """Return the main number after the highest that is in use. Digits follow a series that has run out."""
    if main != "1":
        series = _SERIES[main]
        highest = max(at for at, number in enumerate(series) if number in taken)
        if unused := series[highest + 1 :]:
            return unused[0]
    return str(max((int(number) for number in taken if number.isdecimal()), default=0) + 1)


def _add_letter(stem: str, taken: Collection[str]) -> str:
    suffixes = ("".join(letters) for size in count(1) for letters in product(ascii_uppercase, repeat=size))
    return next(stem + suffix for suffix in suffixes if stem + suffix not in taken)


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


def find_taken(items: Collection[AgendaItem], timed: Iterable[str]) -> set[str]:
    """Return the IDs of the items that a meeting took. One that was only discussed may be written up with no time."""
    return add_related(items, (*timed, *(item.id for item in items if item.state is ItemState.DONE)))


def is_done_with_heading(part: AgendaItem) -> bool:
    """Return whether a part was finished without being taken by itself. One from before 0.6.0 keeps its own outcome."""
    return bool(part.heading and part.has_current_numbering) and part.state is ItemState.DONE and not part.settled_at


def find_followed_heading(part: AgendaItem, items: Sequence[AgendaItem]) -> AgendaItem | None:
    """Return the heading whose outcome is also this item's, unless the item has a motion. `items` are its meeting's.

    A part with no number may be only a note or a section title. It is business in its own right if it continues a
    decision, was deferred or referred by itself, or was recorded as not reached.
    """
    if not part.heading or part.kind is not ItemKind.MATTER or part.decision or part.progress == NOT_REACHED:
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
