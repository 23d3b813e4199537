"""Split a pasted or saved table into rows and cells within the limits, and read its headings and dates.

The standard library's CSV sniffer failed or chose the wrong separator in four of five lists. dateutil, with the day
first, reads 2027-04-03 as 4 March. So neither is used.
"""

import csv
import io
import re
import unicodedata
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date, datetime
from typing import NamedTuple

from bot.rules.parsing.days import DateOrder, day_typed, list_readings, month_typed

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

_BEFORE = re.compile(r"^(?:(?:since|from|as of|on|ers|o|the|y)\s+)+", re.IGNORECASE)
_MONTH_AND_YEAR = re.compile(
    r"(?P<name>[A-Za-z]+)(?:\.?,? (?=\d{4})|-| ['’])(?P<year>\d{4}|\d\d)|(?P<number>\d\d?)[/.-](?P<full_year>\d{4})"
)
_FIGURES = re.compile(r"\d[/. -]\d\d?[/. -]\d\d")

PLACE, PERSON, FIRST, LAST, EMAIL, SINCE, OTHER = "place", "person", "first", "last", "email", "since", "other"

Vocabulary = Mapping[str, frozenset[str]]
"""The words that identify each kind of column. If a heading matches two kinds, the first listed wins."""

_ADDRESS = re.compile(r"<?[^\s@<]+@\S+")
_BRACKETED = re.compile(r"\([^()]*\)")

MAX_ROWS = MAX_LIST_ROWS
HIDDEN_ROW, OTHER_SHEET, THIS_SHEET, COMMENTS = "#hidden", "#sheet", "#title", "#comments"
"""First cells of the lines that record, in a workbook's text, what the cells themselves don't show."""
_NOTES = (HIDDEN_ROW, OTHER_SHEET, THIS_SHEET, COMMENTS)
STRIKE = "~"
"""Surrounds struck-out text, as in Slack. At the end of a cell only, it says that part of the cell is struck out."""
_OVERLAY = "\u0336"
_MAX_LINES = 10 * LAST_ROW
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


class UnreadableError(Exception):
    """A file cannot be read as a table. `why` is the reason's code; `sheet` and `row` say where, if that is known."""

    def __init__(self, why: str, *, sheet: str = "", row: int = 0) -> None:
        self.why = why
        self.sheet = sheet
        self.row = row
        super().__init__(why)

    @property
    def limit(self) -> int:
        """The limit that was passed, or 0 if the refusal has another cause."""
        return LIMITS.get(self.why, 0)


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
    comments: Mapping[tuple[int, int], str] = field(default_factory=dict)
    """The text of each comment, by the row and column of its cell, which may be empty."""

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


def read_day(text: str, order: DateOrder = DateOrder.DAY_FIRST) -> date | None:
    """Parse a typed date. Return None for anything else, including a date with no year or the wrong weekday."""
    return day_typed(_BEFORE.sub("", text.strip()), order)


def read_month(text: str) -> date | None:
    """Parse "Sept 2023", "09/2023" or a spreadsheet's "Sep-23" to the first day of that month."""
    match = _MONTH_AND_YEAR.fullmatch(_BEFORE.sub("", text.strip()))
    month = (int(match["number"]) if match["number"] else month_typed(match["name"])) if match else None
    if match is None or not month:
        return None
    year = match["year"] or match["full_year"]
    return day_typed(f"{year}-{month}-1" if len(year) > len("23") else f"1 {match['name']} {year}")


def list_day_readings(text: str) -> dict[DateOrder, date]:
    return list_readings(_BEFORE.sub("", text.strip())) if _FIGURES.search(text) else {}


def is_day(text: str) -> bool:
    """Return whether the text is a date in some order."""
    return bool(read_day(text) or list_day_readings(text))


@dataclass(frozen=True, slots=True)
class FileDates:
    """How the dates of one file are read."""

    order: DateOrder = DateOrder.DAY_FIRST
    is_disputed: bool = False
    """Whether one of its dates can only be in the other order."""

    def read(self, text: str) -> date | None:
        """Return a cell's date, or None if it has none or a person must say which is meant."""
        if self.is_disputed and len(set(list_day_readings(text).values())) > 1:
            return None
        return read_day(text, self.order)


def find_file_order(cells: Iterable[str], usual: DateOrder) -> FileDates:
    """Return the one order for a file's cells. If the committee has no usual order, the file may show its own."""
    shown = {
        order
        for cell in cells
        if len(readings := list_day_readings(cell)) == 1 and (usual is not DateOrder.UNKNOWN or read_day(cell, usual))
        for order in readings
    }
    if usual is DateOrder.UNKNOWN and shown:
        usual = min(shown)
    return FileDates(usual, is_disputed=bool(shown - {usual}))


def iso_day(cell: object) -> str:
    """Convert a cell's value to text, with dates in ISO format. A time of midnight is left out."""
    if isinstance(cell, datetime) and (cell.hour, cell.minute) == (0, 0):
        return cell.date().isoformat()
    return cell.isoformat(sep=" ", timespec="minutes") if isinstance(cell, datetime) else str(cell)


def word_set(text: str) -> frozenset[str]:
    """Split a space-separated list of folded words."""
    return frozenset(text.split())


ROSTER: Vocabulary = {
    OTHER: word_set(
        "deputy deputies deputising alternate alternates substitute dirprwy dirprwyon until end ends ended expires"
        " ending expiry hyd tan diwedd organisation organization organisations employer practice company sefydliad"
        " cluster cyflogwr practis cwmni clwstwr phone telephone mobile tel ffon symudol notes note comments comment"
        " remarks nodiadau nodyn sylwadau no number nr rhif attendance apologies pronouns rhagenwau vote voting status"
    ),
    EMAIL: word_set("email emails mail ebost bost"),
    SINCE: word_set(
        "since from start started starts starting began begins appointed appointment elected joined ers dechrau"
        " dechreuodd penodwyd penodi etholwyd ymunodd"
    ),
    FIRST: word_set("first forename forenames given christian cyntaf"),
    LAST: word_set("surname last family cyfenw"),
    PLACE: word_set(
        "place places role roles post position seat seats office capacity job title representing representation"
        " rol rolau swydd swyddi sedd seddi lle safle swyddogaeth teitl cynrychioli"
    ),
    PERSON: word_set(
        "name names member members person people holder postholder who representative nominee full"
        " enw enwau aelod aelodau person pobl deiliad pwy cynrychiolydd llawn"
    ),
}
_FILLERS = word_set("of the in on at to and or a e for held date day address dyddiad cyfeiriad y yr r o ar yn i neu")
"""Filler words that may appear in a heading but identify nothing."""
_MAX_HEADING_LENGTH = 60


def folded(text: str) -> str:
    """Fold text for matching, removing case, accents and punctuation: `Rôl / Datblygu’r` is `rol datblygur`."""
    spelt = unicodedata.normalize("NFKD", re.sub("['’‘ʼ`´′＇]", "", text.casefold()))
    letters = "".join(char for char in spelt if not unicodedata.combining(char))
    return " ".join(re.findall(r"[^\W_]+", letters))


def kind_of(cell: str, vocabulary: Vocabulary = ROSTER) -> str:
    """Return the kind of column that a heading names, or "". A bilingual heading is read by its first known part."""
    if len(cell) > _MAX_HEADING_LENGTH:
        return ""
    known = _FILLERS.union(*vocabulary.values())
    for phrase in (re.sub(r"\(.*?\)", " ", cell), *re.split(r"[/|]", cell)):
        words = folded(phrase).split()
        if words and known.issuperset(words):
            return next((kind for kind, telling in vocabulary.items() if telling.intersection(words)), "")
    return ""


def split_typed_lines(lines: Sequence[str], by: re.Pattern[str]) -> list[list[str]]:
    """Split at every separator if most lines have several, or else at the first. Final addresses share a column."""
    lines = [line.strip() for line in lines]
    gaps = [_find_gaps(line, by) for line in lines]
    is_table = sum(len(found) > 1 for found in gaps) > sum(len(found) == 1 for found in gaps)
    rows = [_cut(line, found, is_table=is_table) for line, found in zip(lines, gaps, strict=True)]
    addressed = [row for row in rows if 1 < len(row) <= MAX_COLUMNS and _ADDRESS.fullmatch(row[-1])]
    width = max(map(len, addressed), default=0)
    for row in addressed:
        row[-1:-1] = [""] * (width - len(row))
    return rows


def _find_gaps(line: str, by: re.Pattern[str]) -> list[re.Match[str]]:
    """Return the separators that are outside brackets."""
    return list(by.finditer(_BRACKETED.sub(lambda aside: "_" * len(aside[0]), line)))


def _cut(line: str, gaps: list[re.Match[str]], *, is_table: bool) -> list[str]:
    if len(gaps) > 1 and not is_table:
        gaps = [gaps[0], gaps[-1]] if _ADDRESS.fullmatch(line, gaps[-1].end()) else gaps[:1]
    starts = [0, *(gap.end() for gap in gaps)]
    ends = [*(gap.start() for gap in gaps), len(line)]
    return [line[start:end] for start, end in zip(starts, ends, strict=True)]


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
            ("too-long", number > LAST_ROW),
            ("too-wide", "".join(cells[MAX_COLUMNS:]).strip()),
            ("too-many-cells", filled > MAX_FILLED_CELLS),
            ("cell-too-long", len(max(cells, key=len).strip(STRIKE)) > MAX_CELL_LENGTH),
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
        read = tuple(tidied(cell) for cell in row[:MAX_COLUMNS])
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
