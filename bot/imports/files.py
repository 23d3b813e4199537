"""The rows of a file that a spreadsheet saved: .xlsx, or text in whichever letters Windows wrote it."""

from __future__ import annotations

import io
import zipfile
from collections.abc import Iterator, Mapping
from typing import TYPE_CHECKING, Any

from bot.imports.days import iso_day
from bot.imports.rows import MAX_CELLS, as_text
from bot.rules.parsing.encodings import decode_text

if TYPE_CHECKING:
    from openpyxl.worksheet.worksheet import Worksheet

MAX_BYTES = 2_000_000
UNPACKED = 50_000_000
_OLD = b"\xd0\xcf\x11\xe0"
"""How a workbook of before 2007 begins, and every one with a password."""
LOWEST = 5_000
"""How far down a sheet is looked through, empty rows included."""


class UnreadableError(Exception):
    """A file is no table that can be read. `why`: too-large, old (or locked), or no-table."""

    def __init__(self, why: str) -> None:
        self.why = why
        super().__init__(why)


def text_of(data: bytes) -> str:
    """A file's table as text, ready for `read_rows`: of a workbook, the sheet with the longest table."""
    if data.startswith(b"PK"):
        sheets = sheets_of(data).values()
        text = as_text(max(sheets, key=lambda rows: sum(sum(map(bool, row)) > 1 for row in rows), default=[]))
    else:
        text = _decoded(data)
    if not text.strip('\ufeff\x00,;" \t\r\n'):
        raise UnreadableError("no-table")
    return text


def sheets_of(data: bytes) -> Mapping[str, list[list[str]]]:
    """Each sheet of a workbook by its name, the one that was open first; hidden sheets and rows are left out."""
    book = _workbook(data)
    shown = [sheet for sheet in book.worksheets if sheet.sheet_state == "visible"]
    shown.sort(key=lambda sheet: sheet is not book.active)
    return {str(sheet.title): list(_rows(sheet)) for sheet in shown}


def _workbook(data: bytes) -> Any:
    from openpyxl import load_workbook  # noqa: PLC0415  half a second that only whoever hands in a workbook waits

    if len(data) > MAX_BYTES:
        raise UnreadableError("too-large")
    if data.startswith(_OLD):
        raise UnreadableError("old")
    try:
        with zipfile.ZipFile(io.BytesIO(data)) as packed:
            if sum(one.file_size for one in packed.infolist()) > UNPACKED:
                raise UnreadableError("too-large")
        return load_workbook(io.BytesIO(data), data_only=True)
    except (zipfile.BadZipFile, KeyError, ValueError, TypeError, AttributeError, OSError, SyntaxError):
        raise UnreadableError("no-table") from None


def _rows(sheet: Worksheet) -> Iterator[list[str]]:
    """Every row, empty ones too, so that each keeps its number; a cell merged over several rows stands in each."""
    below = {
        (row, span.min_col): (span.min_row, span.min_col)
        for span in sheet.merged_cells.ranges
        for row in range(span.min_row + 1, span.max_row + 1)
    }
    most = min(sheet.max_row or 0, LOWEST)
    for number in range(1, most + 1):
        if sheet.row_dimensions[number].hidden:
            yield []
            continue
        cells = [below.get((number, at), (number, at)) for at in range(1, min(sheet.max_column, MAX_CELLS) + 1)]
        yield [_said(sheet.cell(*cell).value) for cell in cells]


def _said(value: object) -> str:
    if value is None:
        return ""
    if isinstance(value, float) and value.is_integer():
        return str(int(value))
    return iso_day(value)


def _decoded(data: bytes) -> str:
    """Decode a text file, replacing undecodable bytes. Refuse a file that is too large or is not text."""
    if len(data) > MAX_BYTES:
        raise UnreadableError("too-large")
    if data.startswith(_OLD):
        raise UnreadableError("old")
    if data.startswith(b"\x00"):  # binary, though it might decode as big-endian UTF-16
        raise UnreadableError("no-table")
    try:
        text = decode_text(data)
    except UnicodeDecodeError:
        text = data.decode("cp1252", errors="replace")
    if text.count("\x00") > len(text) // 50:
        raise UnreadableError("no-table")
    return text
