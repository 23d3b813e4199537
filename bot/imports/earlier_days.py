"""Settle the dates of a workbook of earlier records, all in one order of day and month."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, NamedTuple

from bot.imports.days import find_file_order, is_day, list_day_readings, read_day
from bot.imports.earlier_layout import CLOSED, DAYS
from bot.imports.earlier_status import says_no_end
from bot.imports.earlier_table import rewrite_cell
from bot.imports.review import Option, Question
from bot.rules.parsing.days import DateOrder

if TYPE_CHECKING:
    from collections.abc import Iterator, Sequence

    from bot.imports.earlier_table import Table

_TIME = re.compile(
    r",?(?:\s+(?:at\s+|am\s+)?|T)\d{1,2}(?:[:.]\d\d(?::\d\d)?\s?(?:[ap]m|y[bph])?|\s?[ap]m)$", re.IGNORECASE
)


class _Figures(NamedTuple):
    """A cell whose date depends on the order of day and month."""

    table: Table
    column: int
    row: int
    text: str


def settle_days(tables: Sequence[Table], usual: DateOrder) -> tuple[DateOrder, set[str]]:
    """Return the order in which to read the workbook's dates, and the sheets that wait for a question about it."""
    cells = [cell for table in tables for cell in _tidy_days(table)]
    closed = (table.text(row, CLOSED) for table in tables for row in table.rows)
    dates = find_file_order((*(cell.text for cell in cells), *closed), usual)
    order = dates.order
    if doubtful := [cell for cell in cells if dates.read(cell.text) is None]:
        if not (answer := _ask_order(doubtful)):
            return order, {cell.table.sheet.name for cell in doubtful}
        order = DateOrder(answer)
    for table, column, row, text in cells if order is DateOrder.MONTH_FIRST else ():
        if day := read_day(text, order):
            table.review.explain(table.sheet.name, "month-first", [row], table.name(column))
            rewrite_cell(table, row, column, day.isoformat())
    return order, set()


def _ask_order(doubtful: Sequence[_Figures]) -> str:
    """Ask once for the whole workbook. The best example is a date that can be read in only one way."""
    example = min(doubtful, key=lambda cell: len(list_day_readings(cell.text)))
    table, column = example.table, example.column
    return table.review.ask(
        Question(
            kind="dates",
            sheet=table.sheet.name,
            rows=tuple(cell.row for cell in doubtful if cell.table is table and cell.column == column),
            subject=table.name(column),
            detail=example.text,
            options=(Option(DateOrder.MONTH_FIRST.value), Option(DateOrder.DAY_FIRST.value)),
        )
    )


def _tidy_days(table: Table) -> Iterator[_Figures]:
    """Remove times of day and words such as "ongoing", and yield the dates that are in figures."""
    columns = [(name, column) for name, columns in table.columns.items() if name in DAYS for column in columns]
    for name, column in columns:
        for row, cell in [(row, cells[column]) for row, cells in table.rows.items() if column in cells]:
            text = cell.text
            if _lacks_day(cell.number_format) and re.fullmatch(r"\d{4}-\d\d-01", text):
                table.review.explain(table.sheet.name, "no-day", [row], table.name(column))
            if name in {"ends", "due"} and says_no_end(text):
                text = ""
            elif (bare := _TIME.sub("", text)) != text and is_day(bare):
                text = bare
            if text != cell.text:
                rewrite_cell(table, row, column, text)
            if list_day_readings(text):
                yield _Figures(table, column, row, text)


def _lacks_day(number_format: str) -> bool:
    """Excel stores "March 2019" as 1 March 2019, and only its format shows that no day was typed."""
    codes = re.sub(r'\[[^]]*]|"[^"]*"', "", number_format).lower()
    return "yy" in codes and "d" not in codes
