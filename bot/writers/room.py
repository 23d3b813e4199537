"""How words find room on a page: columns as wide as their dates and names need, long words in pieces, and length."""

from __future__ import annotations

import math
import re
from functools import lru_cache

from bot.papers import Bullets, Heading, Paper, Para, Part, Table
from bot.papers.paper import Runs
from bot.writers.font import breadth

BREAKS = re.compile(r"[ \t\n]+|(?<=-)(?=[^\W\d_])")
"""Where a line may end by itself. A no-break space keeps a date whole."""
PIECE = "\u200b"
"""A line may end here, though no space is seen."""
SPACE, WIDEST = 3.3, 12
"""How wide a space and any letter is in 12 point."""
MAX_ROWS = 400
"""Of a longer table these are looked at; what stands below is seldom wider."""
CLINGING = ("decision", "signature", "quiet")
"""Looks that stay on the page of what led to them."""
TALL = 1200
"""Letters of a paragraph that may go on on the next page: kept whole, it would leave half a page empty."""
LONG = 8 * 46
"""Lines on eight pages: from there on, a list of contents."""


@lru_cache(maxsize=20_000)
def needs(words: str, *, bold: bool = False) -> float:
    """How wide the longest piece of these words is that should stay whole, in points."""
    return max((breadth(one, bold=bold) for one in BREAKS.split(words)), default=0)


def columns(table: Table, width: float, inset: float = 10) -> tuple[float, ...]:
    """A width for each column, in points: as the table asks, but none narrower than its longest word, if it can be."""
    asked = [width * share / sum(table.widths) for share in table.widths]
    least = [needs(head, bold=True) for head in table.columns]
    for row in table.rows[:MAX_ROWS]:
        for place, cell in enumerate(row):
            least[place] = max(least[place], *(needs(one.words, bold=one.bold) for one in cell), 0)
    least = [min(one + inset + 1, width * 0.6) for one in least]
    if sum(least) >= width:
        return tuple(width * one / sum(least) for one in least)
    missing = sum(max(0, low - wide) for low, wide in zip(least, asked, strict=True))
    spare = sum(max(0, wide - low) for low, wide in zip(least, asked, strict=True))
    return tuple(
        low if wide <= low else wide - (wide - low) * missing / spare for low, wide in zip(least, asked, strict=True)
    )


def in_pieces(words: str, width: float, *, bold: bool = False) -> str:
    """The same words, where one that is wider than `width` may go on in the next line."""
    if needs(words, bold=bold) <= width:
        return words
    pieces = []
    for one in re.split("([ \t\n]+)", words):
        whole = one
        if breadth(whole, bold=bold) > width:
            whole = whole.replace("\N{NO-BREAK SPACE}", " ")
        if needs(whole, bold=bold) > width:
            whole = PIECE.join(whole)
        pieces.append(whole)
    return "".join(pieces)


def lines(words: str, width: float, *, bold: bool = False) -> int:
    """How many lines these words take, as a program would break them."""
    if len(words) * WIDEST < width and "\n" not in words:
        return 1
    count = 0
    for paragraph in words.split("\n"):
        left = 0.0
        count += 1
        for word in paragraph.split(" "):
            wide = _wide(word, bold=bold)
            if left and left + wide > width:
                count, left = count + 1, 0.0
            count += max(0, math.ceil(wide / width) - 1)
            left += wide + SPACE
    return count


@lru_cache(maxsize=20_000)
def _wide(word: str, *, bold: bool) -> float:
    return breadth(word, bold=bold)


def long(paper: Paper, across: float = 482) -> bool:
    """Whether it is so long that people want a list of contents."""
    letters = across / 6

    def height(runs: Runs, wide: float = 1) -> int:
        return math.ceil(sum(len(one.words) for one in runs) / (letters * wide)) or 1

    total = 0.0
    for part in paper.parts:
        match part:
            case Heading():
                total += 2.4
            case Para():
                total += height(part.runs) + 0.6
            case Bullets():
                total += sum(height(one) + 0.3 for one in part.items)
            case Table():
                shares = [share / sum(part.widths) for share in part.widths]
                total += 3 + sum(max(map(height, row, shares), default=1) + 0.5 for row in part.rows)
    return total > LONG


def leads_to(part: Part, after: Part | None) -> bool:
    """Whether it stays on the page of what comes after it."""
    return isinstance(part, Para) and getattr(after, "look", "") in CLINGING and len(said(part.runs)) < TALL


def said(runs: Runs) -> str:
    return "".join(one.words for one in runs)


def titles(paper: Paper) -> tuple[Heading, ...]:
    """What the list of contents holds; nothing for a short paper, or for one that has no name for such a list."""
    found = tuple(one for one in paper.parts if isinstance(one, Heading))
    return found if paper.contents and found[2:] and long(paper) else ()


def contents_at(parts: tuple[Part, ...]) -> int:
    """Before the second chapter: busy people read the first one, and no more."""
    chapters = [at for at, part in enumerate(parts) if isinstance(part, Heading) and part.level == 1]
    return (chapters[1:] or chapters or [len(parts)])[0]
