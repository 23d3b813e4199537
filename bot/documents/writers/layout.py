"""Estimate page layout from Liberation Sans, which has Arial's metrics: widths, breaks, lines and the contents."""

import math
import re
from collections.abc import Mapping
from functools import cache, lru_cache
from pathlib import Path

from fontTools.ttLib import TTFont

from bot.documents.model import Bullets, Heading, Paper, Para, Part, Table
from bot.documents.model.paper import Runs, list_rows_as_lines

FOLDER = Path(__file__).parent / "fonts"
PRIVATE = range(0xE000, 0xF900)
"""The private-use area. A font may put any glyph there, and screen readers cannot read it."""

BREAKS = re.compile(r"[ \t\n]+|(?<=-)(?=[^\W\d_])")
"""The places where a line may wrap. A no-break space keeps a date whole."""
PIECE = "\u200b"
"""A zero-width space, at which a line may wrap."""
SPACE, WIDEST = 3.3, 12
"""The width of a space and of the widest letter in 12-point type, in points."""
MAX_ROWS = 400
"""The number of rows measured to size a table's columns. Later rows are seldom wider."""
CLINGING = ("decision", "signature", "quiet")
"""The paragraph styles that stay on the same page as the paragraph before them."""
TALL = 1200
"""The length from which a paragraph may be split across pages. Kept whole, it could leave half a page empty."""
LONG = 8 * 46
"""The number of lines on eight pages. A longer paper gets a table of contents."""


@cache
def breadths(*, bold: bool = False) -> Mapping[int, int]:
    """Map each code point in the font to its width, in thousandths of the font size."""
    with TTFont(FOLDER / f"LiberationSans-{'Bold' if bold else 'Regular'}.ttf") as font:
        metrics, unit = font["hmtx"], font["head"].unitsPerEm
        return {
            code: metrics[glyph][0] * 1000 // unit
            for code, glyph in font.getBestCmap().items()
            if code >= ord(" ") and code not in PRIVATE
        }


@cache
def known() -> frozenset[int]:
    """Return the code points that both the regular and the bold font have."""
    return frozenset(breadths()) & frozenset(breadths(bold=True))


def breadth(words: str, *, bold: bool = False) -> float:
    """Return the width of 12-point text on one line, in points. A character that the font lacks counts as one em."""
    table = breadths(bold=bold)
    return sum(table.get(ord(char), 1000) for char in words) * 12 / 1000


@lru_cache(maxsize=20_000)
def needs(words: str, *, bold: bool = False) -> float:
    """Return the width, in points, of the longest piece of the text that cannot be wrapped."""
    return max((breadth(word, bold=bold) for word in BREAKS.split(words)), default=0)


def columns(table: Table, width: float, inset: float = 10) -> tuple[float, ...]:
    """Return a table's column widths in points, adjusted where possible so that each fits its longest word."""
    wanted = [width * share / sum(table.widths) for share in table.widths]
    least = _measure_columns(table, width, inset)
    if sum(least) >= width:
        return tuple(width * low / sum(least) for low in least)
    missing = sum(max(0, low - wide) for low, wide in zip(least, wanted, strict=True))
    spare = sum(max(0, wide - low) for low, wide in zip(least, wanted, strict=True))
    return tuple(
        low if wide <= low else wide - (wide - low) * missing / spare for low, wide in zip(least, wanted, strict=True)
    )


def _measure_columns(table: Table, width: float, inset: float) -> list[float]:
    """Return the width that each column needs for its longest word."""
    least = [needs(head, bold=True) for head in table.columns]
    for row in table.rows[:MAX_ROWS]:
        for place, cell in enumerate(row):
            least[place] = max(least[place], *(needs(run.words, bold=run.bold) for run in cell), 0)
    return [min(low + inset + 1, width * 0.6) for low in least]


def fit_to_page(part: Part, width: float, inset: float = 10) -> Part:
    """Turn a pasted table into a list of its rows if its columns would be so narrow that they split a figure."""
    if isinstance(part, Table) and part.is_pasted and sum(_measure_columns(part, width, inset)) > width:
        return Bullets(items=tuple(list_rows_as_lines(part)))
    return part


def in_pieces(words: str, width: float, *, bold: bool = False) -> str:
    """Add break opportunities to any word that is wider than `width`, so that it can wrap."""
    if needs(words, bold=bold) <= width:
        return words
    pieces = []
    for token in re.split("([ \t\n]+)", words):
        whole = token
        if breadth(whole, bold=bold) > width:
            whole = whole.replace("\N{NO-BREAK SPACE}", " ")
        if needs(whole, bold=bold) > width:
            whole = PIECE.join(whole)
        pieces.append(whole)
    return "".join(pieces)


def lines(words: str, width: float, *, bold: bool = False) -> int:
    """Estimate the number of lines that the text takes when it is wrapped to `width` points."""
    if len(words) * WIDEST < width and "\n" not in words:
        return 1
    count = 0
    for paragraph in words.split("\n"):
        left = 0.0
        count += 1
        for word in paragraph.split(" "):
            wide = _measure_word(word, bold=bold)
            if left and left + wide > width:
                count, left = count + 1, 0.0
            count += max(0, math.ceil(wide / width) - 1)
            left += wide + SPACE
    return count


@lru_cache(maxsize=20_000)
def _measure_word(word: str, *, bold: bool) -> float:
    return breadth(word, bold=bold)


def long(paper: Paper, across: float = 482) -> bool:
    """Return whether a paper is long enough to need a table of contents."""
    letters = across / 6

    def height(runs: Runs, wide: float = 1) -> int:
        return math.ceil(sum(len(run.words) for run in runs) / (letters * wide)) or 1

    total = 0.0
    for part in paper.parts:
        match part:
            case Heading():
                total += 2.4
            case Para():
                total += height(part.runs) + 0.6
            case Bullets():
                total += sum(height(item) + 0.3 for item in part.items)
            case Table():
                shares = [share / sum(part.widths) for share in part.widths]
                total += 3 + sum(max(map(height, row, shares, strict=False), default=1) + 0.5 for row in part.rows)
    return total > LONG


def leads_to(part: Part, after: Part | None) -> bool:
    """Return whether a part must end on the same page as the part after it."""
    if isinstance(part, Bullets | Table):  # The lines to sign on never have a page to themselves.
        return isinstance(after, Heading) and after.section == "approval"
    if not isinstance(part, Para) or len(said(part.runs)) >= TALL:
        return False
    return part.keep_with_next or getattr(after, "look", "") in CLINGING


def said(runs: Runs) -> str:
    """Return the plain text of some runs."""
    return "".join(run.words for run in runs)


def titles(paper: Paper) -> tuple[Heading, ...]:
    """Return the headings for the table of contents. A short paper, or one without `contents`, has none."""
    headings = tuple(part for part in paper.parts if isinstance(part, Heading))
    has_uploads = any(isinstance(part, Para) and part.pages_after for part in paper.parts)
    return headings if paper.contents and headings[2:] and (has_uploads or long(paper)) else ()


def contents_at(parts: tuple[Part, ...]) -> int:
    """Return the position for the table of contents: before the second chapter, as many read only the first."""
    chapters = [at for at, part in enumerate(parts) if isinstance(part, Heading) and part.level == 1]
    return (chapters[1:] or chapters or [len(parts)])[0]
