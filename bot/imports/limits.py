"""The limits on an imported table, and the error for a file that is past one or cannot be read."""

from __future__ import annotations

MAX_BYTES = 2_000_000
MAX_UNPACKED_BYTES = 20_000_000
"""The size, once unzipped, of those parts of a workbook that are read."""
MAX_ELEMENTS = 450_000
"""XML elements in those parts. There is room for `MAX_FILLED_CELLS` different texts."""
MAX_SHEETS = 100
MAX_FILLED_CELLS = 100_000
MAX_CHARACTERS = 2_000_000
"""The text of all cells together. A workbook stores a repeated text once, so its size does not bound this."""
MAX_CELL_LENGTH = 10_000
MAX_COLUMNS = 60
LAST_ROW = 10_000
"""The last row of a sheet, or line of a text, in which a cell may be filled."""
MAX_LIST_ROWS = 6_000
"""Filled rows in a list of people: room for 5,000 members, with headings and titles between them."""

LIMITS = {
    "too-large": MAX_BYTES // 1_000_000,
    "unpacks-too-large": MAX_UNPACKED_BYTES // 1_000_000,
    "too-complex": MAX_ELEMENTS,
    "too-many-sheets": MAX_SHEETS,
    "too-many-cells": MAX_FILLED_CELLS,
    "too-much-text": MAX_CHARACTERS,
    "cell-too-long": MAX_CELL_LENGTH,
    "too-wide": MAX_COLUMNS,
    "too-long": LAST_ROW,
    "too-many-rows": MAX_LIST_ROWS,
}
"""The limit that each refusal names. Sizes are in megabytes."""


class UnreadableError(Exception):
    """A file cannot be read as a table. `why` is one of `REASONS`; `sheet` and `row` say where, if that is known."""

    def __init__(self, why: str, *, sheet: str = "", row: int = 0) -> None:
        self.why = why
        self.sheet = sheet
        self.row = row
        super().__init__(why)

    @property
    def limit(self) -> int:
        """The limit that was passed, or 0 if the refusal has another cause."""
        return LIMITS.get(self.why, 0)
