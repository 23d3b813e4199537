"""A paper as plain text, for an e-mail and for whoever copies it."""

from __future__ import annotations

from bot.papers import Bullets, Heading, Paper, Para, Part, Run, Table
from bot.papers.awkward import mended
from bot.writers.room import said


def write(paper: Paper) -> str:
    paper = mended(paper)
    head = "\n".join(one for one in (paper.marking, paper.body, paper.title, paper.subtitle, paper.status) if one)
    return "\n\n".join([head, *filter(None, map(_part, paper.parts))]) + "\n"


def _part(part: Part) -> str:
    match part:
        case Heading():
            words = said(part.runs).strip()
            heading = f"{words.upper()}\n{'=' * min(len(words), 60)}" if part.level == 1 else words
            return f"{part.marking}\n\n{heading}" if part.marking else heading
        case Para():
            return _say(part.runs) + (" ________" if part.look == "signature" else "")
        case Bullets():
            marks = (f"{at}." if part.numbered else "-" for at in range(1, len(part.items) + 1))
            return "\n".join(f"{mark} {_say(one)}" for mark, one in zip(marks, part.items, strict=True))
        case Table():
            return _table(part)


def _table(table: Table) -> str:
    """One line a row, each cell but the first with the name of its column: a table of spaces falls apart on a phone."""
    rows = []
    for row in table.rows:
        first, *rest = (_say(cell).replace("\n", " ") for cell in row)
        named = (f"{name}: {cell}" for name, cell in zip(table.columns[1:], rest, strict=True) if cell)
        rows.append("; ".join([f"- {first}", *named]))
    return "\n".join([f"{table.about}:", *rows])


def _say(runs: tuple[Run, ...]) -> str:
    return "".join(f"{one.words} ({one.link})" if one.link and one.link != one.words else one.words for one in runs)
