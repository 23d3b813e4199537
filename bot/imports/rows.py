"""Splits a pasted or saved table into rows of cells, detecting the separator."""

from __future__ import annotations

import csv
import io
import re
import unicodedata
from collections.abc import Iterable, Sequence
from dataclasses import dataclass

from bot.imports import limits
from bot.imports.limits import UnreadableError
from bot.imports.typed_columns import split_typed_lines

MAX_ROWS = limits.MAX_LIST_ROWS
MAX_CELLS = limits.MAX_COLUMNS
HIDDEN_ROW, OTHER_SHEET, THIS_SHEET, COMMENTS = "#hidden", "#sheet", "#title", "#comments"
"""First cells of the lines that record, in a workbook's text, what the cells themselves don't show."""
_NOTES = (HIDDEN_ROW, OTHER_SHEET, THIS_SHEET, COMMENTS)
STRIKE = "~"
"""Surrounds struck-out text, as in Slack. At the end of a cell only, it says that part of the cell is struck out."""
_OVERLAY = "\u0336"
_MAX_LINES = 10 * limits.LAST_ROW
"""A quick check before the text is split into rows, which may each have several lines."""
_MARKS = re.compile(r"<[^<>\n]*>")
"""Mentions and addresses as Slack and Outlook write them. Characters inside them are not separators."""
_ENDS = re.compile(r"\r\n?|[\u0085\u2028\u2029]")
_NAMED = re.compile(r'\s*"?sep=(?P<by>[^"\s]|\t)"?\s*')
"""Excel's `sep=` first line, which names the separator."""
_CHARACTERS = ("\t", ";", "|", ",")
_DASH = re.compile(r"(?<!\s)\s+[-–—]\s+")
_WRITTEN = (re.compile(r" {3,}"), _DASH, re.compile(r":\s+"))
"""Separators between a role and a person in free text: several spaces, a dash or a colon."""
_COLON = re.compile(r"[^,:]+:\s")
"""A line such as `Lead: Llewellyn, Carys`, in which the comma is part of the name."""
_QUOTES = (('"', '"'), ("“", "”"), ("‘", "’"), ("„", "“"), ("«", "»"), ("'", "'"), ("`", "`"))
_RULED = re.compile(r"[-=_:+*`~\s]*")
"""The lines that people type under a heading, and code fences."""
_INVISIBLE = frozenset({"Cc", "Cf", "Cs", "Co"})
_JOINED = "\u200d"


@dataclass(frozen=True, slots=True)
class Row:
    """A row of cells. `number` counts from 1 as in the source, including empty rows."""

    number: int
    cells: tuple[str, ...]
    struck: frozenset[int] = frozenset()
    partly_struck: frozenset[int] = frozenset()

    def __getitem__(self, column: int | None) -> str:
        """Return a cell's text, or "" if the column is None or beyond the end of the row."""
        return self.cells[column] if column is not None and 0 <= column < len(self.cells) else ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Table:
    """The filled rows of a text and, if it came from a workbook, what was left out of it."""

    rows: tuple[Row, ...]
    hidden_rows: tuple[int, ...] = ()
    other_sheets: tuple[str, ...] = ()
    title: str = ""
    comments: tuple[tuple[int, tuple[int, ...]], ...] = ()
    """Each column that has cell comments, with their rows."""


def read_rows(text: str) -> tuple[Row, ...]:
    """Return the filled rows, each cell tidied to one line. Raises `UnreadableError` if the text is past a limit."""
    return read_table(text).rows


def read_table(text: str) -> Table:
    """Like `read_rows`, but also return the hidden rows and other sheets that the text records."""
    lines = split_within_limits(text)
    notes: dict[str, dict[int, str]] = {kind: {} for kind in _NOTES}
    for at, cells in enumerate(lines):
        if cells and cells[0] in notes:
            notes[cells[0]][at + 1] = tidied(" ".join(cells[1:]))
            lines[at] = []
    comments = (tuple(map(int, re.findall(r"\d{1,7}", note))) for note in notes[COMMENTS].values())
    return Table(
        rows=tuple(map(_read_strikes, rows_of(lines))),
        hidden_rows=tuple(notes[HIDDEN_ROW]),
        other_sheets=tuple(notes[OTHER_SHEET].values()),
        title=" ".join(notes[THIS_SHEET].values()),
        comments=tuple((numbers[0], numbers[1:]) for numbers in comments if numbers[1:]),
    )


def split_within_limits(text: str) -> list[list[str]]:
    """Split a text into rows of untidied cells. Raises `UnreadableError` if it is past a limit."""
    text = _ENDS.sub("\n", text).replace("\x00", "").removeprefix("\ufeff")
    if (end := text.find("\n", len(text.rstrip(",;| \t\n")))) >= 0:
        text = text[:end]  # a spreadsheet may save any number of empty rows after the table
    if text.count("\n") > _MAX_LINES:
        raise UnreadableError("too-long")
    first, _, rest = text.partition("\n")
    named = _NAMED.fullmatch(first)
    lines = _split("\n" + rest, named["by"]) if named else _split(text, _detect_separator(text))
    rows = filled = 0
    for number, cells in enumerate(lines, start=1):
        if not "".join(cells).strip() or cells[0] in _NOTES:
            continue
        rows, filled = rows + 1, filled + len(cells) - cells.count("")
        for why, is_past in (
            ("too-many-rows", rows > MAX_ROWS),
            ("too-long", number > limits.LAST_ROW),
            ("too-wide", "".join(cells[MAX_CELLS:]).strip()),
            ("too-many-cells", filled > limits.MAX_FILLED_CELLS),
            ("cell-too-long", len(max(cells, key=len).strip(STRIKE)) > limits.MAX_CELL_LENGTH),
        ):
            if is_past:
                raise UnreadableError(why, row=number)
    return lines


def _read_strikes(row: Row) -> Row:
    """Move the marks for struck-out text from the cells to the row."""
    marked = {at: cell for at, cell in enumerate(row.cells) if _OVERLAY in cell or STRIKE in cell[1:]}
    if not marked:
        return row
    cells = list(row.cells)
    whole = set()
    for at, cell in marked.items():
        cells[at] = cell.replace(STRIKE, "").replace(_OVERLAY, "").strip()
        is_surrounded = cell[0] == cell[-1] == STRIKE and STRIKE not in cell.strip(STRIKE)
        if is_surrounded or cell.count(_OVERLAY) >= len(cells[at].replace(" ", "")):
            whole.add(at)
    return Row(row.number, tuple(cells), frozenset(whole), frozenset(marked.keys() - whole))


def rows_of(cells: Iterable[Sequence[str]]) -> tuple[Row, ...]:
    """Return up to `MAX_ROWS` rows with their cells tidied. Empty rows are left out."""
    rows: list[Row] = []
    for number, row in enumerate(cells, start=1):
        if len(rows) >= MAX_ROWS:
            break
        read = tuple(tidied(cell) for cell in row[:MAX_CELLS])
        if any(read):
            rows.append(Row(number, read))
    return tuple(rows)


def as_text(rows: Iterable[Sequence[str]]) -> str:
    """Write rows as tab-separated text that `read_rows` reads back as the same rows."""
    written = io.StringIO()
    csv.writer(written, delimiter="\t", lineterminator="\n").writerows(rows)
    return written.getvalue()


def tidied(cell: str) -> str:
    """Reduce a cell to one line, without invisible characters or surrounding quotes.

    Line breaks become " / ", so that two names stay separate.
    """
    if not cell:
        return ""
    lines = [_remove_invisible(line) for line in _ENDS.sub("\n", cell).split("\n")]
    text = " / ".join(line for line in lines if line)
    if _RULED.fullmatch(text) and len(text) > 1:
        return ""
    for begins, ends in _QUOTES:
        if len(text) > 1 and text.startswith(begins) and text.endswith(ends):
            return text[1:-1].strip()
    return text


def _remove_invisible(line: str) -> str:
    if not line.isprintable():
        line = "".join(c for c in line if c in f"\t{_JOINED}" or unicodedata.category(c) not in _INVISIBLE)
    return unicodedata.normalize("NFC", " ".join(line.split()))


def _detect_separator(text: str) -> str | re.Pattern[str]:
    """Detect the cell separator: the one that most rows contain, or in a tie the one that is rarer in prose."""
    lines = [_MARKS.sub("", line) for line in text.split("\n") if line.strip()]
    notes = tuple(f"{kind}\t" for kind in _NOTES)
    if any(line.startswith(notes) for line in lines):
        return "\t"
    counts = {by: sum(by in line for line in lines) for by in _CHARACTERS}
    best = max(_CHARACTERS, key=lambda by: counts[by])
    if best == "," and all(_COLON.match(line) for line in lines):
        return _WRITTEN[-1]
    dashed = sum(_DASH.search(line) is not None for line in lines)
    dash_first = sum(_DASH.search(line.partition(",")[0]) is not None for line in lines if ", " in line)
    if best == "," and (0 < counts[best] < dashed or 2 * dash_first > counts[best]):
        return _DASH  # The commas are in titles, as in "Ann Lee - Chief Executive, City Council".
    if counts[best]:
        return best
    return max(_WRITTEN, key=lambda by: sum(by.search(line.strip()) is not None for line in lines))


def _split(text: str, by: str | re.Pattern[str]) -> list[list[str]]:
    if isinstance(by, re.Pattern):
        return split_typed_lines(text.split("\n"), by)
    try:
        return list(csv.reader(io.StringIO(text), delimiter=by, skipinitialspace=by != "\t", strict=True))
    except csv.Error:  # a quotation mark that nobody closed must not swallow the rows below it
        return [line.split(by) for line in text.split("\n")]
