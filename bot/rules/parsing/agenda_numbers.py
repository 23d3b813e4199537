"""Find which lines of a pasted agenda start with its own numbers. Any other figure is a part of its line's text.

The agenda's style is the first kind of number that it uses twice: 7, VII or 52/27. In that style, a figure with a full
stop or bracket is always a number, and a bare one only if it continues the series.
"""

from __future__ import annotations

import re
from dataclasses import dataclass
from itertools import pairwise
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from collections.abc import Collection, Mapping, Sequence

MIN_INDENT = 2
_PART = r"(?:[a-z]|\([a-z]{1,4}\)|\((?:\d{1,2})\))"
NUMBER = re.compile(
    rf"""(?:(?i:Item|Eitem)\ )?(?P<label>
        (?P<serial>(?:(?P<prefix>[A-Z]{{2,5}})\ |[A-Z]{{0,5}}/?)
            \d{{1,4}}(?:[.-]\d{{1,4}})?/\d{{1,5}}(?:[./-]\d{{1,4}}){{0,2}}{_PART}?)[.):]?
      | (?P<dotted>[A-Z]{{0,3}}\d{{1,4}}(?:\.\d{{1,3}}){{1,3}}{_PART}{{0,2}})[.):]?
      | \(?(?P<whole>\d{{1,4}}{_PART}{{0,2}})[.):]?
      | \(?(?P<letters>[a-z]|[ivx]{{2,5}}|[A-Z]|[IVX]{{2,5}})[.)]
      | (?P<stem>\d{{1,4}}|[a-zA-Z]|[IVX]{{2,5}})[A-Z]\.
      | (?P<outer>\d{{1,4}}|[IVX]{{1,5}})\.[a-zA-Z](?:\.\d\d?)*[.)]
    )(?:(?:(?:\ ?[-–—:|])?\ |[,;|](?!\ ?\d)\ ?)(?P<title>.+)
      | (?:(?<=[.)])|(?<=\.\d)|(?<=\.\d\d))
        (?P<joined>(?:[A-Z][a-z]|(?<=\))[A-Z]|(?<=\d[.)])(?![ivx]+\b)[a-zA-Z]{{2}}).*))?""",
    re.VERBOSE | re.ASCII,
)
_NOT_A_NUMBER = re.compile(r"[\d.]+(?:st|nd|rd|th|af|il|[ap]m)|\d\d?/\d\d?/\d{4}")
"""An ordinal, a time of day or a date."""
_UNITS = ("", "I", "II", "III", "IV", "V", "VI", "VII", "VIII", "IX")
ROMAN = tuple("X" * tens + units for tens in range(4) for units in _UNITS)[1:]
_PLAIN = "1"
_CAPITALS = "A"


@dataclass(frozen=True, slots=True, kw_only=True)
class _Figure:
    """The digits at the start of a line, which may be its number."""

    at: int
    style: str
    value: tuple[int, ...]
    """That of the main item, so 3.1 has the same as 3."""
    part: str
    """What follows the main item's number, such as ".1" or "a"."""
    is_marked: bool
    label: str
    """As it was typed, with its punctuation."""
    is_in_sentence: bool
    indent: int

    @property
    def is_first_part(self) -> bool:
        return self.part.strip(".()") in ("1", "01", "a", "A")

    def follows(self, other: _Figure) -> bool:
        steps = [new - old for new, old in zip(self.value, other.value, strict=False) if new != old]
        return steps == [1] and len(self.value) == len(other.value)


def list_numbers(texts: Sequence[str], indents: Sequence[int], restart: int | None) -> list[re.Match[str] | None]:
    """Return the match of each line that has a number. Numbers may start again after the line `restart`."""
    matches = {at: match for at, text in enumerate(texts) if (match := NUMBER.fullmatch(text))}
    serials = {match["serial"] for match in matches.values() if match["serial"]}
    figures = [figure for at, match in matches.items() if (figure := _read_figure(at, match, indents[at], serials))]
    letters = {at: match["letters"] for at, match in matches.items() if match["letters"]}
    numbered = {
        at for at in matches.keys() - {figure.at for figure in figures} if _is_lettered(matches[at], at, letters)
    }
    series = {
        style: _select_series([figure for figure in figures if figure.style == style], restart)
        for style in {figure.style for figure in figures}
    }
    uses = {
        style: [f.at for f in found if not f.part or f.is_first_part or _find_lead(found)]
        for style, found in series.items()
    }
    uses[_CAPITALS] = sorted(at for at in numbered if letters.get(at, "").isupper())
    style = min(uses, key=lambda style: (not uses[style][1:], not uses[style], uses[style], style))
    if style == _CAPITALS and uses[style]:  # Figures are then the numbers of parts, and restart under each capital.
        plain = [figure for figure in figures if figure.style == _PLAIN and not figure.part]
        before: list[_Figure | None] = [None, *plain]
        numbered |= {f.at for f, last in zip(plain, before, strict=False) if f.is_marked or _continues(f, last, plain)}
    else:
        numbered |= {figure.at for figure in series.get(style if uses[style] else _PLAIN, ())}
    return [matches[at] if at in numbered else None for at in range(len(texts))]


def _read_figure(at: int, match: re.Match[str], indent: int, serials: Collection[str]) -> _Figure | None:
    text = match["serial"] or match["dotted"] or match["whole"] or match["label"].rstrip(".)")
    if not re.search(r"\d", match["outer"] or text) or match["stem"] == "0" or _NOT_A_NUMBER.fullmatch(text):
        return None
    is_marked = match["label"][-1] in ".)" or match.start("label") > 0
    is_in_sentence = re.match(r"(?!to [a-z])[a-z]", match["title"] or "") is not None
    if match["serial"]:
        style = re.sub(r"[^A-Z/]", "", text)
        main = min((other for other in serials if re.match(rf"{re.escape(other)}(?!\d)", text)), key=len)
        # One such line can be added to an agenda by itself.
        is_marked = is_marked or not (at or match["prefix"] or is_in_sentence or _is_date(text))
    else:
        style = _PLAIN
        main = re.split(r"\D", text)[0]
        is_marked = is_marked or text == f"{main}.0"
    return _Figure(
        at=at,
        style=style,
        value=tuple(map(int, re.findall(r"\d+", main))),
        part=text.removeprefix(main).removesuffix(".0"),
        is_marked=is_marked,
        label=match["label"],
        is_in_sentence=is_in_sentence,
        indent=indent,
    )


def _select_series(figures: Sequence[_Figure], restart: int | None) -> list[_Figure]:
    """Return the figures of one style that are numbers, if that is the agenda's style."""
    candidates = [figure for figure in figures if not figure.part]
    if candidates and candidates[0].label[0] != "(":  # A figure such as (2) has another shape, so it starts no item.
        candidates = [figure for figure in candidates if figure.label[0] != "("]
    mains: list[_Figure] = []
    inner = None
    for figure in candidates:
        last = mains[-1] if mains else _find_lead(figures)
        if last and _is_inner(figure, last, inner, candidates, restart):
            inner = figure
        elif figure.is_marked or _continues(figure, last, figures):
            mains.append(figure)
            inner = None
    return [figure for figure in figures if figure in mains or (figure.part and _is_part(figure, mains, figures))]


def _find_lead(figures: Sequence[_Figure]) -> _Figure | None:
    """Return the first figure if the agenda starts in the middle of a series, as with 27.44 and then 27.45."""
    for first, second in pairwise(figures[:2]):
        counts = [int(figure.part[1:]) for figure in (first, second) if re.fullmatch(r"\.\d+", figure.part)]
        if first.value == second.value and counts[1:] and counts[1] == counts[0] + 1:
            return first
    return None


def _is_inner(
    figure: _Figure, last: _Figure, inner: _Figure | None, figures: Sequence[_Figure], restart: int | None
) -> bool:
    """Return whether a figure is in a list under the item `last`. `inner` is that list's latest, if it has started."""
    if restart is not None and (inner or last).at < restart < figure.at:
        return False
    onward = pairwise(other for other in figures if other.at >= figure.at)
    repeats = {other.value for before, other in onward if not other.follows(before)}
    is_next_item = figure.follows(last) and figure.value not in repeats
    if figure.indent >= last.indent + MIN_INDENT:
        return inner is not None or not is_next_item
    if figure.value == (1,):
        return last.value > (1,) or (last.value == (1,) and (2,) in repeats)
    if inner is None or inner.indent >= last.indent + MIN_INDENT or is_next_item:
        return False
    return figure.follows(inner) or figure.value == inner.value


def _continues(figure: _Figure, last: _Figure | None, figures: Sequence[_Figure]) -> bool:
    """Return whether a figure follows the last number, or leads to the next. Digits alone can't end marked numbers."""
    later = [other for other in figures if other.at > figure.at]
    mains = [other for other in later if not other.part]
    is_last = not any(other.follows(figure) or (other.is_marked and other.value > figure.value) for other in mains)
    if last and figure.follows(last) and not (last.is_marked and is_last and figure.label.isdigit()):
        return not any(other.is_marked and other.value == figure.value for other in mains[:1])
    if any(other.is_first_part and other.value == figure.value for other in later[:1]):
        return True
    if last is None and (figure.value == (1,) or figure.style != _PLAIN):
        return any(other.follows(figure) for other in mains)
    is_interruption = last is not None and figure.value != (1,) and any(other.follows(last) for other in mains)
    return not is_interruption and any(other.follows(figure) for other in mains[:1])


def _is_part(figure: _Figure, mains: Sequence[_Figure], figures: Sequence[_Figure]) -> bool:
    """Return whether a figure such as 3.1 or 3a is a number, and not a time, a quantity or an address."""
    above = [main.value for main in mains if main.at < figure.at][-1:]
    below = [main.value for main in mains if main.at > figure.at][:1]
    siblings = [other for other in figures if other.part and other.value == figure.value]
    if any(o.at < figure.at and o.part == figure.part and o.is_marked != figure.is_marked for o in siblings):
        return False  # A number that is repeated in another shape only refers to its part.
    if figure.value in above:
        before = re.sub(r"\d+$", lambda last: str(int(last[0]) - 1).zfill(len(last[0])), figure.part)
        is_next = before.endswith((".0", ".00")) or any(other.part == before for other in siblings)
        return is_next or figure.is_marked or not figure.is_in_sentence
    if not any(second.follows(first) or second.value == first.value for first, second in pairwise(mains)):
        # These lines are additions, whose headings may be on the agenda already.
        return figure.is_marked or not figure.is_in_sentence or len(siblings) > 1
    is_in_order = all(first < second for first, second in pairwise([*above, figure.value, *below]))
    return is_in_order and (not above or any(other.is_first_part for other in siblings))


def _is_lettered(match: re.Match[str], at: int, lettered: Mapping[int, str]) -> bool:
    """Return whether letters are a number, and not an initial. `lettered` has each line's letters, by index."""
    letters, others = match["letters"], [letter for other, letter in lettered.items() if other != at]
    if match["outer"]:  # IV.A. must be under IV.
        return match["outer"] in [letter for other, letter in lettered.items() if other < at and letter in ROMAN][-1:]
    if not letters:
        return match["stem"] in ("0", *others)
    is_initial = letters.isupper() and match["label"].endswith(".")
    is_only_part = letters == "A" and {"I", "II"} <= set(others)
    return not is_initial or is_only_part or any(_are_neighbours(letters, other) for other in others)


def _is_date(serial: str) -> bool:
    """Return whether this looks like a day or a financial year: 12/03/26, 2026/27 or 26/27."""
    years = re.fullmatch(r"(?:20)?(\d\d)/(?:20)?(\d\d)", serial)
    return int(years[2]) == int(years[1]) + 1 if years else re.fullmatch(r"\d\d?/\d\d?/\d\d", serial) is not None


def _are_neighbours(first: str, second: str) -> bool:
    if len(first) == len(second) == 1 and abs(ord(first) - ord(second)) == 1:
        return True
    return first in ROMAN and second in ROMAN and abs(ROMAN.index(first) - ROMAN.index(second)) == 1
