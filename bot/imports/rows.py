"""A table that was pasted or saved, as rows of cells, whatever stands between the cells."""

from __future__ import annotations

import csv
import io
import re
import unicodedata
from collections.abc import Iterable, Sequence
from dataclasses import dataclass

MAX_ROWS = 6000
"""Room for 5,000 members, and for headings and titles between them."""
MAX_CELLS = 60
_MARKS = re.compile(r"<[^<>\n]*>")
"""Mentions and addresses, as Slack and Outlook write them: what stands in them separates nothing."""
_ENDS = re.compile(r"\r\n?|[\u0085\u2028\u2029]")
_NAMED = re.compile(r'\s*"?sep=(?P<by>[^"\s]|\t)"?\s*')
"""The first line with which Excel is told what separates the cells."""
_CHARACTERS = ("\t", ";", "|", ",")
_WRITTEN = (re.compile(r" {3,}"), re.compile(r"\s+[-–—]\s+"), re.compile(r":\s+"))
"""What separates a place from a person where nobody made a table: blanks, a dash, a colon."""
_COLON = re.compile(r"[^,:]+:\s")
"""`Lead: Llewellyn, Carys` has its comma in the name."""
_QUOTES = (('"', '"'), ("“", "”"), ("‘", "’"), ("„", "“"), ("«", "»"), ("'", "'"), ("`", "`"))
_RULED = re.compile(r"[-=_:+*`~\s]*")
"""The lines that people draw under a heading, and the marks of a code block."""
_INVISIBLE = frozenset({"Cc", "Cf", "Cs", "Co"})
_JOINED = "\u200d"


@dataclass(frozen=True, slots=True)
class Row:
    """`number`: from one, as the sheet or the text counts its rows, empty ones too."""

    number: int
    cells: tuple[str, ...]

    def __getitem__(self, column: int | None) -> str:
        """A cell; nothing of a column that the row, or the table, does not have."""
        return self.cells[column] if column is not None and 0 <= column < len(self.cells) else ""


def read_rows(text: str) -> tuple[Row, ...]:
    """The rows in which something stands; each cell is one line, without what nobody sees and the marks around it."""
    text = _ENDS.sub("\n", text).replace("\x00", "").removeprefix("\ufeff")
    first, _, rest = text.partition("\n")
    named = _NAMED.fullmatch(first)
    split = _split("\n" + rest, named["by"]) if named else _split(text, _separator(text))
    return rows_of(split)


def rows_of(cells: Iterable[Sequence[str]], most: int = MAX_ROWS) -> tuple[Row, ...]:
    """Rows of cells, tidied; the empty ones are left out, and so is what comes after `most`."""
    found: list[Row] = []
    for number, row in enumerate(cells, start=1):
        if len(found) >= most:
            break
        read = tuple(tidied(cell) for cell in row[:MAX_CELLS])
        if any(read):
            found.append(Row(number, read))
    return tuple(found)


def as_text(rows: Iterable[Sequence[str]]) -> str:
    """Cells as the text that is read again as the same rows."""
    written = io.StringIO()
    csv.writer(written, delimiter="\t", lineterminator="\n").writerows(rows)
    return written.getvalue()


def tidied(cell: str) -> str:
    """One line, without what nobody sees; a line break in the cell becomes a stroke: two names are two names."""
    lines = [_visible(line) for line in _ENDS.sub("\n", cell).split("\n")]
    said = " / ".join(line for line in lines if line)
    if _RULED.fullmatch(said) and len(said) > 1:
        return ""
    for begins, ends in _QUOTES:
        if len(said) > 1 and said.startswith(begins) and said.endswith(ends):
            return said[1:-1].strip()
    return said


def _visible(line: str) -> str:
    kept = "".join(c for c in line if c in f"\t{_JOINED}" or unicodedata.category(c) not in _INVISIBLE)
    return unicodedata.normalize("NFC", " ".join(kept.split()))


def _separator(text: str) -> str | re.Pattern[str]:
    """What stands between the cells: what most rows have, and of two that as many have, the one seen less in words."""
    lines = [_MARKS.sub("", line) for line in text.split("\n") if line.strip()]
    held = {by: sum(by in line for line in lines) for by in _CHARACTERS}
    best = max(_CHARACTERS, key=lambda by: held[by])
    if best == "," and all(_COLON.match(line) for line in lines):
        return _WRITTEN[-1]
    if held[best]:
        return best
    return max(_WRITTEN, key=lambda by: sum(by.search(line.strip()) is not None for line in lines))


def _split(text: str, by: str | re.Pattern[str]) -> list[list[str]]:
    if isinstance(by, re.Pattern):
        return [by.split(line.strip(), maxsplit=1) for line in text.split("\n")]
    try:
        return list(csv.reader(io.StringIO(text), delimiter=by, skipinitialspace=by != "\t", strict=True))
    except csv.Error:  # a quotation mark that nobody closed must not swallow the rows below it
        return [line.split(by) for line in text.split("\n")]
