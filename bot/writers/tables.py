"""A book of tables for other programs: CSV, which people open by double-click, and JSON, which is exact."""

from __future__ import annotations

import csv
import io
import json
from datetime import date, datetime
from typing import TYPE_CHECKING

from bot.papers import Book, Sheet
from bot.papers.awkward import legible
from bot.writers.zipped import packed

if TYPE_CHECKING:
    from bot.papers.sheets import Kind, Value

FORMULA = ("=", "+", "-", "@", "\t", "\n")
"""A program would work out what begins so."""
UNITS = {"money": "pence", "share": "hundredths"}


def comma_separated(book: Book) -> bytes:
    """One sheet as a file; several as a zip, with a file for each."""
    files = {f"{one.key}.csv": sheet(one) for one in book.csv_sheets}
    return next(iter(files.values())) if len(files) == 1 else packed(files)


def sheet(one: Sheet) -> bytes:
    """Begins with the mark without which Excel takes "tŷ" for "tÅ·"."""
    out = io.StringIO(newline="")
    to = csv.writer(out)
    to.writerow(_typed(column.heading) for column in one.columns)
    for row in one.rows:
        to.writerow(_plain(value, column.kind) for value, column in zip(row, one.columns, strict=True))
    return out.getvalue().encode("utf-8-sig")


def _typed(words: str) -> str:
    said = legible(words)
    return f"'{said}" if said.startswith(FORMULA) else said


def _plain(value: Value, kind: Kind) -> str:
    match value:
        case None:
            return ""
        case str():
            return _typed(value)
        case int():
            return _pounds(value) if kind == "money" else str(value)
        case date():
            return _day(value)


def _pounds(pence: int) -> str:
    """Whole numbers only: a float would lose a penny one day."""
    pounds, rest = divmod(abs(pence), 100)
    return f"{'-' if pence < 0 else ''}{pounds}.{rest:02}"


def _day(value: date) -> str:
    return (value.date() if isinstance(value, datetime) else value).isoformat()


def exact(book: Book) -> bytes:
    """Each row by the keys of its columns. `units` says what a whole number counts."""
    said = {
        "title": book.title,
        "body": book.body,
        "language": book.lang,
        "at": book.at.isoformat(),
        "sheets": {one.key: _sheet(one) for one in book.sheets},
    }
    return (json.dumps(said, ensure_ascii=False, indent=1) + "\n").encode(errors="replace")


def _sheet(one: Sheet) -> dict[str, object]:
    keys = [column.key for column in one.columns]
    return {
        "title": one.title,
        "about": one.said,
        "columns": {column.key: column.heading for column in one.columns},
        "units": {column.key: UNITS[column.kind] for column in one.columns if column.kind in UNITS},
        "rows": [dict(zip(keys, map(_exact, row), strict=True)) for row in one.rows],
    }


def _exact(value: Value) -> str | int | None:
    return _day(value) if isinstance(value, date) else value
