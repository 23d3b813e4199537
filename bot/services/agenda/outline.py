"""Find which line of a pasted agenda each part is under.

A number such as 3 or 3.1 says where it belongs. Any other line ends an open part only if it continues that part's
series, so a doubtful line stays under the safeguards of the line above.
"""

from __future__ import annotations

import re
from dataclasses import replace
from typing import TYPE_CHECKING, NamedTuple

from bot.rules.parsing.agenda_numbers import NUMBER, ROMAN
from bot.rules.parsing.agendas import SUB_ITEM
from bot.services.matters.labels import is_part_of, label_in_order, strip_marks

if TYPE_CHECKING:
    from collections.abc import Collection, Sequence

    from bot.rules.parsing.agendas import AgendaLine

_BARE_FIGURE = "9"


class Marker(NamedTuple):
    shape: str
    """What the markers of one series share, such as "(9)" or "a", or a bullet and its indent."""
    value: int = 0


def list_headings(lines: Sequence[AgendaLine]) -> list[int | None]:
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
    before = list_headings(lines)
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
