"""Read a workbook of earlier records into lines. Whatever is filled in is read, asked about or named as unused."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from decimal import Decimal

from bot.imports.cells import Cell, Sheet
from bot.imports.earlier_cells import settle_cells
from bot.imports.earlier_confidential import find_marker_columns, leave_out_confidential
from bot.imports.earlier_days import settle_days
from bot.imports.earlier_layout import (
    CLOSED,
    COLUMNS,
    CONFIDENTIAL,
    DAYS,
    MAX_LINES,
    NEEDED,
    STATUS,
    SUMS,
    UNIT,
    Part,
    is_notes,
    part_of,
)
from bot.imports.earlier_status import (
    denies_current,
    is_tagged_done,
    says_current,
    says_nil,
    says_over,
    split_former,
    suggests_unfinished,
)
from bot.imports.earlier_table import Table, choose_columns, find_table, list_totals
from bot.imports.review import IMPORT, LEAVE_OUT, Option, Question, Review
from bot.imports.units import Unit, find_unit
from bot.rules.parsing.currencies import STERLING
from bot.rules.parsing.days import DateOrder
from bot.rules.parsing.sums import sum_typed

__all__ = ["COLUMNS", "DAYS", "MAX_LINES", "NEEDED", "SUMS", "Line", "Lines", "Part", "Workbook", "lines_in", "part_of"]

Workbook = Sequence[Sheet] | Mapping[str, Sequence[Sequence[str]]]
"""Sheets as `read_workbook` returns them, or rows of plain text by the name of their sheet."""
FINISHED = "finished"
_UNSTORED = frozenset({STATUS, CLOSED, UNIT, CONFIDENTIAL})


@dataclass(frozen=True, slots=True, kw_only=True)
class Line:
    """A row of a sheet, with its text by the names in `COLUMNS`. Amounts are in whole units."""

    part: Part
    sheet: str
    row: int
    cells: Mapping[str, str]
    is_finished: bool = False
    """The row is an action that is done. It is not imported, but closes the same action from an earlier import."""
    is_confirmed: bool = False
    """Someone chose to import the row, although the sheet marks it as no longer current."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Lines:
    """The result of reading a workbook of earlier records.

    `lacking` has the required columns that each sheet lacks, and `long` the sheets with too many rows. `known` is true
    if any sheet was recognised, and `unknown` names the others. A sheet has no lines while a question about its columns
    or cells is unanswered.
    """

    lines: tuple[Line, ...]
    lacking: Mapping[str, tuple[str, ...]]
    unknown: tuple[str, ...]
    known: bool
    long: tuple[str, ...] = ()
    faults: tuple[tuple[str, int, str, str], ...] = ()
    """The sheet, row, field and finding code of each cell that cannot be used as it is."""
    review: Review = field(default_factory=Review)
    date_order: DateOrder = DateOrder.DAY_FIRST
    """The order of every date in the lines."""
    confidential: tuple[Line, ...] = ()
    """The confidential rows, without their amounts. They are read only to find any record that they have already."""


def lines_in(
    sheets: Workbook,
    answers: Mapping[str, str] | None = None,
    usual_order: DateOrder = DateOrder.DAY_FIRST,
    currency: str = STERLING,
) -> Lines:
    """Read every sheet, with the answers to the questions of an earlier reading and the committee's order of dates."""
    book = [_from_text(*item) for item in sheets.items()] if isinstance(sheets, Mapping) else sheets
    reader = _Reader(Review(answers or {}), currency)
    notes = (cell for sheet in book if is_notes(sheet.name) for row in sheet.rows.values() for cell in row.values())
    units = [unit for cell in notes if (unit := find_unit(cell.text, currency))]
    unknown, known = [], False
    for sheet in book:
        if (part := part_of(sheet.name)) is not None and not sheet.hidden:
            known = True
            reader.read(sheet, part, units)
        elif sheet.rows or sheet.skipped:
            reader.review.skip(sheet.name, "hidden-sheet" if sheet.hidden else "sheet")
            unknown += [] if is_notes(sheet.name) else [sheet.name]
    date_order, order = reader.finish(usual_order), list(Part)
    return Lines(
        lines=tuple(sorted(reader.lines, key=lambda line: order.index(line.part))),
        lacking=reader.lacking,
        unknown=tuple(unknown),
        known=known,
        long=tuple(reader.long),
        faults=tuple(reader.faults),
        review=reader.review,
        date_order=date_order,
        confidential=tuple(line for table, _ in reader.tables for line in _read_confidential(table, date_order)),
    )


def _read_confidential(table: Table, order: DateOrder) -> Iterator[Line]:
    """Read what identifies each confidential row. No question or note is about them, as they are not imported."""
    table = replace(table, rows=dict(table.confidential), review=Review())
    settle_days([table], order)
    names = [name for name in table.columns if name not in _UNSTORED | SUMS]
    for number, cells in table.rows.items():
        filled = {name: [cells[at] for at in table.columns[name] if at in cells] for name in names}
        texts = {name: _join(name, filled[name], table.currency) for name in names}
        yield Line(part=table.part, sheet=table.sheet.name, row=number, cells=texts)


def _from_text(name: str, rows: Sequence[Sequence[str]]) -> Sheet:
    cells = ({column: Cell(text) for column, text in enumerate(row) if text} for row in rows)
    return Sheet(name=name, rows={number: row for number, row in enumerate(cells, 1) if row})


@dataclass(slots=True)
class _Reader:
    review: Review
    currency: str
    lines: list[Line] = field(default_factory=list)
    lacking: dict[str, tuple[str, ...]] = field(default_factory=dict)
    long: list[str] = field(default_factory=list)
    faults: list[tuple[str, int, str, str]] = field(default_factory=list)
    tables: list[tuple[Table, dict[int, str]]] = field(default_factory=list)
    """Each table with the answers about its rows. Its dates can be read only once every table is known."""

    def read(self, sheet: Sheet, part: Part, units: list[Unit]) -> None:
        if len(sheet.rows) - len(sheet.hidden_rows) > 2 * MAX_LINES:
            self.long.append(sheet.name)
            return
        table = find_table(sheet, part, self.review, self.currency)
        table.units += units
        find_marker_columns(table)
        self.faults += [(sheet.name, number, "", "earlier-second-table") for number in table.other_headings]
        if table.other_headings or not (table.rows or table.headings) or not choose_columns(table):
            return
        if missing := tuple(name for name in NEEDED[part] if name not in table.columns):
            self.lacking[sheet.name] = missing
            return
        sums, called_total = list_totals(table)
        if sums:
            table.skip("total", *sums)
        if len(table.rows) > MAX_LINES:
            self.long.append(sheet.name)
            return
        leave_out_confidential(table)
        self.tables.append((table, _ask_about_rows(table, called_total)))

    def finish(self, usual_order: DateOrder) -> DateOrder:
        """Read the rows of the tables that wait for no answer, and return the order of their dates."""
        order, waiting = settle_days([table for table, _ in self.tables], usual_order)
        for table, answers in self.tables:
            if settle_cells(table) and table.sheet.name not in waiting:
                self._read_rows(table, answers)
        return order

    def _read_rows(self, table: Table, answers: Mapping[int, str]) -> None:
        sheet = table.sheet.name
        columns = {name: columns for name, columns in table.columns.items() if name not in _UNSTORED}
        for name, positions in columns.items():
            for column in positions if table.rows else ():
                reason = "remaining" if name == "decided" and table.states_remaining else f"as-{name}"
                self.review.explain(sheet, reason, column=table.name(column))
                if column in table.sheet.hidden_columns:
                    self.review.explain(sheet, "hidden", column=table.name(column))
                if rows := [
                    number for number, cells in table.rows.items() if column in cells and cells[column].formula
                ]:
                    self.review.explain(sheet, "formula", rows, table.name(column))
        for number, cells in table.rows.items():
            by_field = {name: [cells[at] for at in positions if at in cells] for name, positions in columns.items()}
            if not any(by_field.values()):
                self.review.skip(sheet, "empty", [number])
                continue
            texts = {name: _join(name, filled, self.currency) for name, filled in by_field.items()}
            if "who" in texts:
                texts["who"] = split_former(texts["who"])[0]
            if table.states_remaining:
                texts["decided"] = _subtract(texts["amount"], texts["decided"], self.currency)
            answer = answers.get(number)
            if answer != FINISHED and self._has_fault(table, number, by_field):
                continue
            self._read_links(table, number, texts)
            flags = {"is_finished": answer == FINISHED, "is_confirmed": answer == IMPORT}
            self.lines.append(Line(part=table.part, sheet=sheet, row=number, cells=texts, **flags))

    def _has_fault(self, table: Table, number: int, by_field: Mapping[str, list[Cell]]) -> bool:
        before = len(self.faults)
        for name, cells in by_field.items():
            for cell in cells:
                if cell.uncalculated or cell.error or cell.partly_struck:
                    code = "earlier-partly-struck" if cell.partly_struck else "earlier-formula"
                    self.faults.append((table.sheet.name, number, name, code))
        return len(self.faults) > before

    def _read_links(self, table: Table, number: int, texts: dict[str, str]) -> None:
        """Keep the link behind a cell of minutes. No other record has a place for one."""
        cells = table.rows[number]
        linked = [column for column, cell in cells.items() if cell.link and cell.link.rstrip("/") not in cell.text]
        if table.part is Part.MINUTES:
            own = [column for column in linked if column in table.columns.get("link", ())]
            for column in (own or ([] if texts.get("link") else linked))[:1]:
                texts["link"] = cells[column].link
                linked.remove(column)
        for column in linked:
            self.review.skip(table.sheet.name, "link", [number], table.name(column))


def _join(name: str, cells: list[Cell], currency: str) -> str:
    texts = [cell.text for cell in cells if cell.text]
    if name not in SUMS or len(texts) <= 1:
        return ": ".join(dict.fromkeys(texts))
    amounts = [sum_typed(text, currency) for text in texts if text.strip("-–—")]
    pence = [amount for amount in amounts if isinstance(amount, int)]
    return f"{Decimal(sum(pence)) / 100:f}" if len(pence) == len(amounts) else " + ".join(texts)


def _subtract(amount: str, remaining: str, currency: str) -> str:
    """Return a budget's spending. If that can't be worked out, return text that is then refused as an amount."""
    if not remaining:
        return ""
    total, left = sum_typed(amount, currency), sum_typed(remaining, currency)
    if isinstance(total, int) and isinstance(left, int) and 0 <= left <= total:
        return f"{Decimal(total - left) / 100:f}"
    return f"{amount} − {remaining}"


def _ask_about_rows(table: Table, called_total: list[int]) -> dict[int, str]:
    """Ask about rows that may not be current records. Drop those that are left out, or are waiting for an answer."""
    groups: defaultdict[str, list[int]] = defaultdict(list)
    totals = set(called_total)
    for number in table.rows:
        if reason := "total" if number in totals else _find_doubt(table, number):
            groups[reason].append(number)
    answers: dict[int, str] = {}
    for reason, rows in groups.items():
        is_about_actions = table.part is Part.ACTIONS and reason not in {"total", "former"}
        options = (Option(FINISHED if is_about_actions else LEAVE_OUT), Option(IMPORT))
        statuses = dict.fromkeys(table.text(number, STATUS) for number in rows) if reason == "status" else ()
        is_ordinary = is_about_actions and reason == "status" and all(map(suggests_unfinished, statuses))
        question = Question(
            kind=reason,
            sheet=table.sheet.name,
            rows=tuple(rows),
            detail=", ".join(statuses),
            options=options,
            presumed=IMPORT if is_ordinary else "",
        )
        answer = table.review.ask(question)
        answers |= dict.fromkeys(rows, answer)
        if answer == LEAVE_OUT:
            table.skip("chosen", *rows)
        elif not answer:
            for number in rows:
                del table.rows[number]
    return answers


def _find_doubt(table: Table, number: int) -> str:
    """Return the kind of question that a row raises, or ""."""
    cells, part = table.rows[number], table.part
    stored = {column for name, columns in table.columns.items() if name not in _UNSTORED for column in columns}
    remarks = [cell.text for column, cell in cells.items() if column not in stored] + [table.text(number, "due")]
    closed = [cells[column] for column in table.columns.get(CLOSED, ()) if column in cells]
    title = table.text(number, "title")
    if number in table.over or any(says_over(text, part) for text in remarks) or any(map(_says_yes, closed)):
        return f"over-{part}"
    is_denied = any(denies_current(table.headings.get(at, ""), cells[at].text) for at in cells)
    if (part is not Part.DECISIONS and is_denied) or (part is Part.ACTIONS and is_tagged_done(title)):
        return f"over-{part}"
    if part is Part.INTERESTS and says_nil(title) and not says_nil(table.text(number, "kind")):
        return "nil"
    if split_former(table.text(number, "who"))[1]:
        return "former"
    if any(cell.struck for column, cell in cells.items() if column in stored):
        return "struck"
    return "" if says_current(table.text(number, STATUS)) else "status"


def _says_yes(cell: Cell) -> bool:
    """Read a column such as "Completed", which can hold a tick, a date, a word or a percentage."""
    if cell.is_number or cell.text.endswith("%"):
        return cell.text.rstrip(" %") in {"1", "100"}
    return not says_current(cell.text)
