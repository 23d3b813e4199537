"""The empty workbook for what a body had before it had Quorate: a sheet for each kind, with an example and notes."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING

from bot.imports.earlier import DAYS, NEEDED, SUMS, Part
from bot.papers import Book, Column, Sheet
from bot.text import own

if TYPE_CHECKING:
    from collections.abc import Sequence
    from datetime import datetime

    from bot.papers.sheets import Kind, Value
    from bot.services.registers.asked import Asked
    from bot.text import Words

NAME = 100
COLUMNS: dict[Part, tuple[tuple[str, int], ...]] = {
    Part.DECISIONS: (("title", 50), ("day", 16), ("result", 20), ("ref", 16), ("amount", 16)),
    Part.MINUTES: (("day", 20), ("link", 60)),
    Part.ACTIONS: (("title", 50), ("who", 24), ("due", 16), ("day", 16)),
    Part.INTERESTS: (
        ("who", 24), ("kind", 16), ("title", 44), ("organisation", 28), ("begins", 14), ("ends", 14), ("declared", 16),
    ),
    Part.BUDGETS: (("title", 34), ("source", 24), ("begins", 14), ("ends", 14), ("amount", 16), ("decided", 16)),
}  # fmt: skip
"""Of each sheet the columns, with how wide they are."""
_PENCE = {"amount": 5_000_000, "decided": 1_250_000}
_MONTHS = {"begins": 4, "ends": 3, "due": 12}


class _Both:
    """The same sentence in each language of the body, beside each other."""

    def __init__(self, languages: Sequence[Words]) -> None:
        self.languages = languages

    def say(self, key: str, **facts: str) -> str:
        return " / ".join(dict.fromkeys(words.say(key, **facts) for words in self.languages))

    def has(self, key: str) -> bool:
        return self.languages[0].has(key)


def empty_workbook(body: str, languages: Sequence[Words], at: datetime) -> Book:
    """`body`: what it is called; `languages`: in which it writes."""
    said = _Both(languages)
    sheets = (_notes(said), *(_sheet(part, said, at.year) for part in COLUMNS))
    title = said.say("earlier-book", body=body)
    return Book(title=title, body=body, lang=f"{languages[0].language}-GB", at=at, sheets=sheets)


def earlier_workbook(asked: Asked, words: Words) -> Book:
    """The same for whoever asks for it as a file."""
    return empty_workbook(own(asked.body.name, NAME), (words,), asked.now)


def _sheet(part: Part, said: _Both, year: int) -> Sheet:
    columns = tuple(
        Column(key=name, heading=said.say(f"earlier-column-{part}-{name}"), width=width, kind=_kind(name))
        for name, width in COLUMNS[part]
    )
    name = said.say(f"earlier-sheet-{part}")
    about = f"{said.say(f'earlier-said-{part}')} {said.say('earlier-example')}"
    example = tuple(_example(part, name, said, year) for name, _ in COLUMNS[part])
    return Sheet(key=part.value, name=name, title=name, said=about, columns=columns, rows=(example,))


def _kind(name: str) -> Kind:
    if name in SUMS:
        return "money"
    return "date" if name in DAYS else "text"


def _example(part: Part, name: str, said: _Both, year: int) -> Value:
    if name in SUMS:
        return _PENCE[name]
    if name in DAYS:
        return date(year + (name == "ends"), _MONTHS.get(name, 1), 31 if name == "ends" else 1)
    key = f"earlier-example-{part}-{name}"
    return said.say(key) if said.has(key) else None


def _notes(said: _Both) -> Sheet:
    """What each column takes, and whether it may be empty."""
    heads = (("sheet", 22), ("column", 28), ("needed", 16), ("takes", 70))
    rows = tuple(
        (
            said.say(f"earlier-sheet-{part}"),
            said.say(f"earlier-column-{part}-{name}"),
            said.say("earlier-needed" if name in NEEDED[part] else "earlier-not-needed"),
            said.say(f"earlier-note-{part}-{name}"),
        )
        for part, columns in COLUMNS.items()
        for name, _ in columns
    )
    name = said.say("earlier-sheet-notes")
    columns = tuple(Column(key=key, heading=said.say(f"earlier-column-{key}"), width=width) for key, width in heads)
    return Sheet(key="notes", name=name, title=name, said=said.say("earlier-said-notes"), columns=columns, rows=rows)
