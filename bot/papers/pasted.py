"""Write a pasted table as lines of text, in which an empty cell keeps its place."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.papers.paper import Run

if TYPE_CHECKING:
    from collections.abc import Iterator

    from bot.papers.paper import Runs, Table

EMPTY_CELL, BETWEEN_CELLS = "–", " | "


def list_rows_as_lines(table: Table) -> list[Runs]:
    """Return a pasted table's headings and rows as lines, for formats that have no columns."""
    headings = [tuple((Run(words=name, bold=True),) for name in table.columns)] if table.has_headings else []
    return [tuple(_join_cells(row)) for row in (*headings, *table.rows)]


def _join_cells(row: tuple[Runs, ...]) -> Iterator[Run]:
    for place, cell in enumerate(row):
        if place:
            yield Run(words=BETWEEN_CELLS)
        yield from cell if any(run.words for run in cell) else (Run(words=EMPTY_CELL),)
