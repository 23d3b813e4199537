"""Writes tables for other programs: as CSV to open in a spreadsheet, or as JSON with exact values."""

import csv
import io
import json
from collections.abc import Mapping
from datetime import date, datetime
from typing import TYPE_CHECKING

from bot.documents.model import Book, Sheet
from bot.documents.model.paper import legible
from bot.documents.writers.zipped import packed

if TYPE_CHECKING:
    from bot.documents.model.sheets import Kind, Value

FORMULA = ("=", "+", "-", "@", "\t", "\n")
"""A spreadsheet treats a cell that starts with one of these as a formula."""
UNITS = {"money": "pence", "share": "hundredths"}


def comma_separated(book: Book) -> bytes:
    """Write a book as one CSV file, or as a zip of CSV files if it has several sheets."""
    files = {f"{table.key}.csv": sheet(table) for table in book.csv_sheets}
    return next(iter(files.values())) if len(files) == 1 else packed(files)


def sheet(one: Sheet) -> bytes:
    """Write a sheet as CSV. It starts with a byte order mark, without which Excel reads "tŷ" as "tÅ·"."""
    out = io.StringIO(newline="")
    writer = csv.writer(out)
    writer.writerow(_escape_formula(column.heading) for column in one.columns)
    for row in one.rows:
        writer.writerow(_to_csv_value(value, column.kind) for value, column in zip(row, one.columns, strict=True))
    return out.getvalue().encode("utf-8-sig")


def _escape_formula(words: str) -> str:
    text = legible(words)
    return f"'{text}" if text.startswith(FORMULA) else text


def _to_csv_value(value: Value, kind: Kind) -> str:
    match value:
        case None:
            return ""
        case str():
            return _escape_formula(value)
        case int():
            return _format_money(value) if kind == "money" else str(value)
        case date():
            return _format_day(value)


def _format_money(pence: int) -> str:
    """Format an amount with integer arithmetic, because a float could lose a penny."""
    whole, rest = divmod(abs(pence), 100)
    return f"{'-' if pence < 0 else ''}{whole}.{rest:02}"


def _format_day(value: date) -> str:
    return (value.date() if isinstance(value, datetime) else value).isoformat()


def exact(book: Book) -> bytes:
    """Write a book as JSON. Rows are keyed by column, and `units` gives the unit of each scaled integer column."""
    units = {**UNITS, "money": "hundredths"} if book.currency else UNITS
    data = {
        "title": book.title,
        "body": book.body,
        "language": book.lang,
        "at": book.at.isoformat(),
        **({"currency": book.currency} if book.currency else {}),
        "sheets": {table.key: _sheet_to_json(table, units) for table in book.sheets},
    }
    return (json.dumps(data, ensure_ascii=False, indent=1) + "\n").encode(errors="replace")


def _sheet_to_json(table: Sheet, units: Mapping[str, str]) -> dict[str, object]:
    """Codes come last, and are in `columns` too, so that its keys are always those of a row, in order."""
    keys = [column.key for column in table.columns]
    rows: list[dict[str, object]] = [dict(zip(keys, map(_to_json_value, row), strict=True)) for row in table.rows]
    return {
        "title": table.title,
        "about": table.said,
        "columns": {column.key: column.heading for column in table.columns} | {key: key for key, _ in table.codes},
        "units": {column.key: units[column.kind] for column in table.columns if column.kind in units},
        "rows": [row | {key: codes[number] for key, codes in table.codes} for number, row in enumerate(rows)],
    }


def _to_json_value(value: Value) -> str | int | None:
    return _format_day(value) if isinstance(value, date) else value
