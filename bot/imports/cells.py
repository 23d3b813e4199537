"""The filled cells of a sheet, with the formatting that can change what they mean."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import NamedTuple


class Cell(NamedTuple):
    """A filled cell. Its `text` is empty only if it is `uncalculated`.

    A date's text is its ISO date. A number's text is its stored value, whatever `number_format` displays.
    """

    text: str
    is_number: bool = False
    number_format: str = "General"
    struck: bool = False
    """All of the text is struck out."""
    partly_struck: bool = False
    formula: bool = False
    uncalculated: bool = False
    """The cell is a formula whose result the file does not store."""
    error: bool = False
    """The text is a spreadsheet error such as #REF!."""
    link: str = ""
    merged_from: int = 0
    """The row that this cell was copied from because they are merged, or 0."""


class Span(NamedTuple):
    """A rectangle of cells. Rows count from 1 and columns from 0, and both ends are included."""

    first_row: int
    first_column: int
    last_row: int
    last_column: int


@dataclass(frozen=True, slots=True, kw_only=True)
class Sheet:
    """`rows` maps a row number (from 1) to its filled cells by column (from 0), both in order.

    Hidden rows and columns are included. A cell merged downwards is repeated in each row that has other content.
    A sheet that was hidden or not wanted has no rows, and `skipped` is true if it may have had some.
    """

    name: str
    rows: Mapping[int, Mapping[int, Cell]] = field(default_factory=dict)
    hidden: bool = False
    skipped: bool = False
    hidden_rows: frozenset[int] = frozenset()
    hidden_columns: frozenset[int] = frozenset()
    merged: tuple[Span, ...] = ()
    comments: tuple[tuple[int, int], ...] = ()
    """The row and column of each cell, filled or not, that has a comment."""

    def texts(self) -> list[list[str]]:
        """Return the text of every row down to the last filled one. Hidden rows are empty."""
        width = max((max(cells) + 1 for cells in self.rows.values()), default=0)
        table: list[list[str]] = [[] for _ in range(max(self.rows, default=0))]
        for number, cells in self.rows.items():
            if number not in self.hidden_rows:
                table[number - 1] = texts = [""] * width
                for column, cell in cells.items():
                    texts[column] = cell.text
        return table


def column_letter(column: int) -> str:
    """Return a spreadsheet's name for a column: A for 0, AA for 26."""
    before, last = divmod(column, 26)
    return (column_letter(before - 1) if before else "") + chr(ord("A") + last)
