"""Find the table in a sheet of earlier records, and settle what its cells mean: units, merges and dates."""

import re
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from decimal import ROUND_HALF_UP, Decimal
from itertools import islice
from typing import NamedTuple

from bot.imports.earlier_layout import (
    CLOSED,
    COLUMNS,
    CONFIDENTIAL,
    DAYS,
    LEAVE_OUT,
    NEEDED,
    POUNDS,
    SCALES,
    STATUS,
    SUMS,
    UNIT,
    Option,
    Part,
    Question,
    Review,
    Unit,
    classify_heading,
    find_format_unit,
    find_unit,
    is_money,
    read_section,
    says_no_end,
    without_units,
)
from bot.imports.tables import (
    Cell,
    Sheet,
    column_letter,
    find_file_order,
    folded,
    is_day,
    list_day_readings,
    read_day,
    tidied,
)
from bot.rules.parsing.days import DateOrder
from bot.rules.parsing.money import SIGN, STERLING, get_marks

Cells = Mapping[int, Cell]
BOTH, NEITHER = "both", "neither"
_HEADING_ROWS = 30
_TOTAL = re.compile(
    r"(?:grand |sub-? ?)?totals?|(?:is-?)?cyfansw?m(?:au)?|(?:balance )?(?:(?:brought|carried) forward|[bc]/f(?:wd)?)",
    re.IGNORECASE,
)
_DITTO = re.compile(r"[\"“”〃]+|''|ditto\.?|as above|fel uchod", re.IGNORECASE)
_REMAINING = re.compile(
    r"(?:(?:amount|budget|balance|funds|swm) )?(?:left|remaining|unspent|balance|ar ol|yn weddill|gweddill)"
)
_EXAMPLE = re.compile(r"\s*(?:example|enghraifft)\s*(?:/\s*enghraifft\s*)?:", re.IGNORECASE)
_DIGIT = re.compile(r"\d")
_MONEY_WORDS = re.compile(
    r"\b(?:amount|costs?|grant|award|paid|payments?|spen[dt]|expenditure|expenses?|value|fees?|swm|gwerth|gwariant)\b",
    re.IGNORECASE,
)
_RESULT = re.compile(
    r"(?:not )?(?:approved|agreed|carried|refused|rejected|declined|deferred|noted|resolved|yes|no"
    r"|cymeradwywyd|cytunwyd|derbyniwyd|gwrthodwyd|gohiriwyd|nodwyd)\b",
    re.IGNORECASE,
)
_MAX_OPTIONS = 9

_FIGURE = re.compile(r"((?:\d{1,3}(?:,\d{3})+|\d{1,15})(?:\.\d{1,15})?)")
_PENNY, _TOO_LARGE = Decimal("0.01"), 10**15
WITHOUT_AMOUNT = "without-amount"

_TIME = re.compile(
    r",?(?:\s+(?:at\s+|am\s+)?|T)\d{1,2}(?:[:.]\d\d(?::\d\d)?\s?(?:[ap]m|y[bph])?|\s?[ap]m)$", re.IGNORECASE
)


@dataclass(slots=True)
class Table:
    """The records of one sheet. `columns` has the positions of each field: two where they are to be combined."""

    sheet: Sheet
    part: Part
    review: Review
    headings: dict[int, str] = field(default_factory=dict)
    rows: dict[int, Cells] = field(default_factory=dict)
    columns: dict[str, list[int]] = field(default_factory=dict)
    units: list[Unit] = field(default_factory=list)
    """The units that the sheet's name, titles and notes state."""
    titles: dict[int, list[str]] = field(default_factory=dict)
    """The text of each title, subtitle and note, by row."""
    over: set[int] = field(default_factory=set)
    """The rows below a heading such as "Completed actions"."""
    confidential: dict[int, Cells] = field(default_factory=dict)
    """The rows that were taken out of `rows` because they are confidential."""
    other_headings: list[int] = field(default_factory=list)
    """The rows that start another table with different columns."""
    states_remaining: bool = False
    """The column for a budget's spending holds what is left instead."""
    currency: str = STERLING

    def name(self, column: int) -> str:
        """Return a column's letter with its heading, such as `C (“Amount”)`."""
        heading = self.headings.get(column, "")[:60]
        return f"{column_letter(column)} (“{heading}”)" if heading else column_letter(column)

    def text(self, number: int, name: str) -> str:
        cells = self.rows[number]
        return next((cells[column].text for column in self.columns.get(name, ()) if column in cells), "")

    def skip(self, reason: str, *rows: int) -> None:
        for number in rows:
            self.rows.pop(number, None)
        self.review.skip(self.sheet.name, reason, rows)


def find_table(sheet: Sheet, part: Part, review: Review, currency: str = STERLING) -> Table:
    """Separate a sheet's records from its titles, headings, examples and hidden rows."""
    table = Table(sheet, part, review, rows=_tidy_rows(sheet), currency=currency)
    if hidden := sorted(sheet.hidden_rows & table.rows.keys()):
        table.skip("hidden", *hidden)
    heading = _find_heading(table)
    table.headings = _read_headings(table, heading)
    table.units += filter(None, [find_unit(sheet.name, currency)])
    is_over = read_section(sheet.name, part) is True
    merged_across = {span.first_row for span in sheet.merged if span.last_column > span.first_column}
    for number, cells in list(table.rows.items()):
        texts = [cell.text for cell in cells.values()]
        section = read_section(texts[0], part) if len(texts) == 1 else None
        is_subtitle = len(texts) == 1 and number in merged_across
        if number < heading or section is not None or is_subtitle or _states_unit(texts, currency):
            is_over = is_over if section is None else section
            table.units += filter(None, (find_unit(text, currency) for text in texts))
            table.titles[number] = texts
            table.skip("title", number)
        elif any(map(_EXAMPLE.match, texts)):
            table.skip("example", number)
        elif _is_heading(texts, part):
            is_same = all(table.headings.get(column) == cell.text for column, cell in cells.items())
            table.other_headings += [] if is_same else [number]
            table.skip("title", number)
        elif is_over:
            table.over.add(number)
    for number, column in sheet.comments:
        review.skip(sheet.name, "comment", [number], table.name(column))
    _fill_dittos(table)
    return table


def _fill_dittos(table: Table) -> None:
    """Replace a ditto mark with the cell above, if that is part of a record too."""
    for number, cells in table.rows.items():
        above = table.rows.get(number - 1, {})
        for column, cell in cells.items():
            if column in above and _DITTO.fullmatch(cell.text) and not _DITTO.fullmatch(above[column].text):
                copy = above[column]._replace(struck=cell.struck, merged_from=cell.merged_from)
                table.rows[number] = {**table.rows[number], column: copy}
                table.review.explain(table.sheet.name, "ditto", [number], table.name(column))


def _tidy_rows(sheet: Sheet) -> dict[int, Cells]:
    rows: dict[int, Cells] = {}
    for number, cells in sheet.rows.items():
        tidy = {
            column: cell if text == cell.text else cell._replace(text=text)
            for column, cell in cells.items()
            if (text := cell.text if cell.is_number else tidied(cell.text)) or cell.uncalculated
        }
        if tidy:
            rows[number] = tidy
    return rows


def _list_fields(texts: list[str], part: Part) -> set[str]:
    return {classify_heading(text, part)[0] for text in texts} - {""}


def _find_heading(table: Table) -> int:
    """Return the number of the row that names most fields, or 0. A title can name one too, so then the last wins."""
    best, heading = (0, 0), 0
    for number, cells in islice(table.rows.items(), _HEADING_ROWS):
        fields = _list_fields([cell.text for cell in cells.values()], table.part)
        score = (len(fields.intersection(NEEDED[table.part])), len(fields))
        if len(fields) > 1 and fields.issuperset(NEEDED[table.part]):
            return number
        if score > best or (score == best and len(fields) == 1):
            best, heading = score, number
    return heading


def _read_headings(table: Table, number: int) -> dict[int, str]:
    """Take the headings out of the rows. Headings that are merged downwards have subheadings beside them."""
    headings = {column: cell.text for column, cell in table.rows.pop(number, {}).items()}
    below = table.rows.get(number + 1, {})
    has_subheadings = any(cell.merged_from == number for cell in below.values())
    if below and (has_subheadings or all(_is_unit(cell.text) for cell in below.values())):
        for span in table.sheet.merged:
            if span.first_row == number and span.first_column in headings:
                covered = (column for column in below if span.first_column <= column <= span.last_column)
                headings |= dict.fromkeys(covered, headings[span.first_column])
        for column, cell in table.rows.pop(number + 1).items():
            if not cell.merged_from:
                headings[column] = f"{headings[column]} ({cell.text})" if column in headings else cell.text
    return headings


def _is_unit(text: str) -> bool:
    return is_money(text) and not re.search(r"\w", without_units(text))


def _states_unit(texts: list[str], currency: str) -> bool:
    return bool(find_unit(texts[0]) or find_unit(texts[0], currency)) if len(texts) == 1 else all(map(_is_unit, texts))


def _is_heading(texts: list[str], part: Part) -> bool:
    if len(texts) == 1 or texts[0].islower() or any(_DIGIT.search(text) and "000" not in text for text in texts):
        return False
    return _list_fields(texts, part).issuperset(NEEDED[part])


def choose_columns(table: Table) -> bool:
    """Decide which column holds each field. Return False if that depends on an unanswered question."""
    filled = {column for cells in table.rows.values() for column in cells}
    candidates: defaultdict[str, list[tuple[tuple[bool, bool], int]]] = defaultdict(list)
    for column, heading in table.headings.items():
        name, is_clear = classify_heading(heading, table.part)
        candidates[name].append(((column in filled, is_clear), column))
    candidates.pop("", None)
    if table.part is Part.BUDGETS and any(is_clear for (_, is_clear), _ in candidates.get("begins", ())):
        # Beside a start date, "From" says where the money comes from.
        for rank, column in candidates["begins"]:
            if not rank[1]:
                candidates["source"].append((rank, column))
    is_settled = True
    for name, ranked in candidates.items():
        best = max(rank for rank, _ in ranked)
        columns = [column for rank, column in ranked if rank == best]
        if name == "title" and _lists_results(table, columns[0]):
            columns = [column for (is_filled, _), column in ranked if is_filled]
        if len(columns) > 1 and name not in {STATUS, CLOSED, UNIT}:
            extra = [Option(BOTH, "add" if name in SUMS else "join")] if name in {"title", "decided"} else []
            columns = _ask_column(table, "columns", name, columns, extra) if best[0] else columns[:1]
        table.columns[name] = columns
        is_settled &= bool(columns)
    is_settled = is_settled and _find_amounts(table, filled)
    if is_settled:
        _find_remaining(table, filled)
        used = {column for columns in table.columns.values() for column in columns}
        for column in sorted(filled - used):
            table.review.skip(table.sheet.name, "column", column=table.name(column))
    return is_settled


def _lists_results(table: Table, column: int) -> bool:
    """Tell whether a column headed "Decision" holds results such as "Approved", so that the subject is elsewhere."""
    texts = [cells[column].text for cells in table.rows.values() if column in cells]
    return table.part is Part.DECISIONS and 2 * sum(bool(_RESULT.match(text)) for text in texts) > len(texts)


def _ask_column(table: Table, kind: str, name: str, columns: list[int], extra: list[Option]) -> list[int]:
    options = (*(Option(str(column), "column", table.name(column)) for column in columns[:_MAX_OPTIONS]), *extra)
    answer = table.review.ask(Question(kind=kind, sheet=table.sheet.name, subject=name, options=options))
    return columns if answer == BOTH else [-1] if answer == NEITHER else [int(answer)] if answer else []


def _find_amounts(table: Table, filled: set[int]) -> bool:
    """Ask about a column of money with an unknown heading, if the sheet lacks a column for an amount."""
    for name in sorted(SUMS.intersection(COLUMNS[table.part]) - table.columns.keys()):
        used = {column for columns in table.columns.values() for column in columns}
        if columns := [column for column in sorted(filled - used) if _holds_money(table, column)]:
            chosen = _ask_column(table, "money", name, columns, [] if name in NEEDED[table.part] else [Option(NEITHER)])
            if not chosen:
                return False
            table.columns |= {name: chosen} if chosen != [-1] else {}
    return True


def _find_remaining(table: Table, filled: set[int]) -> None:
    """Use a column of what is left if there is none for spending. Otherwise the whole budget would seem to be free."""
    if table.part is not Part.BUDGETS or not filled.isdisjoint(table.columns.get("decided", ())):
        return
    used = {column for columns in table.columns.values() for column in columns}
    headings = {column: folded(without_units(table.headings.get(column, ""))) for column in filled - used}
    columns = [column for column, heading in headings.items() if _REMAINING.fullmatch(heading)]
    if len(columns) == 1:
        table.columns["decided"], table.states_remaining = columns, True


def _holds_money(table: Table, column: int) -> bool:
    heading = table.headings.get(column, "")
    if re.search(r"\b(?:left|remaining|balance|ar ôl|weddill|gweddill)\b", heading, re.IGNORECASE):
        return False
    cells = (cells[column] for cells in table.rows.values() if column in cells)
    is_named = _MONEY_WORDS.search(heading) is not None
    return is_money(heading) or any(
        re.fullmatch(rf"(?i:{SIGN}|{get_marks(table.currency).signs}) ?[\d,.]+[km]?", cell.text)
        or (cell.is_number and (is_named or "£" in cell.number_format or find_format_unit(cell.number_format)))
        for cell in cells
    )


def list_totals(table: Table) -> tuple[list[int], list[int]]:
    """Return the rows that only add up others, and the complete records that are called "Total"."""
    totals: tuple[list[int], list[int]] = ([], [])
    for number, cells in table.rows.items():
        first = next(iter(cells.values())).text.strip(" :")
        is_complete = all(table.text(number, name) for name in NEEDED[table.part])
        label = first if is_complete else first.partition(" ")[0]
        if any(map(_TOTAL.fullmatch, (first, label, table.text(number, "title").strip(" :")))):
            totals[is_complete].append(number)
        elif all(cell.formula and (cell.is_number or cell.uncalculated) for cell in cells.values()):
            totals[False].append(number)
    return totals


def rewrite_cell(table: Table, row: int, column: int, text: str) -> None:
    table.rows[row] = {**table.rows[row], column: table.rows[row][column]._replace(text=text)}


def settle_cells(table: Table) -> bool:
    """Rewrite amounts as whole units. Return False while a question about them is unanswered."""
    questions_before = len(table.review.questions)
    for name, columns in table.columns.items():
        for column in columns if name != CONFIDENTIAL else ():
            _settle_merges(table, column)
            if name in SUMS:
                _settle_amounts(table, column)
    return len(table.review.questions) == questions_before


def _list_cells(table: Table, column: int) -> list[tuple[int, Cell]]:
    return [(number, cells[column]) for number, cells in table.rows.items() if column in cells]


def _ask(table: Table, kind: str, column: int, rows: list[int], options: list[Option], *, detail: str = "") -> str:
    return table.review.ask(
        Question(
            kind=kind,
            sheet=table.sheet.name,
            rows=tuple(rows),
            subject=table.name(column),
            detail=detail,
            options=tuple(options),
        )
    )


def _settle_merges(table: Table, column: int) -> None:
    copies = {number: cell.merged_from for number, cell in _list_cells(table, column) if cell.merged_from}
    rows = sorted({*copies, *copies.values()})
    if copies and _ask(table, "merged", column, rows, [Option("each-row"), Option("first-row")]) == "first-row":
        for number in copies:
            rewrite_cell(table, number, column, "")


def _remove_sign(text: str, currency: str) -> str:
    """Remove the currency's own sign, such as A$, but not a code or word, which states the unit."""
    match = re.match(rf"(?!{currency}(?!\$)){get_marks(currency).signs} ?", text, re.IGNORECASE)
    return text[match.end() :] if match else text


def _read_figure(cell: Cell, currency: str) -> Decimal | None:
    """Return a bare number. An amount with its own unit, such as "£12k", is left to the parser of typed amounts."""
    if cell.is_number:
        number = Decimal(cell.text)
        return number if number.is_finite() and abs(number) < _TOO_LARGE else None
    match = _FIGURE.fullmatch(_remove_sign(cell.text, currency))
    return Decimal(match[1].replace(",", "")) if match else None


def _settle_amounts(table: Table, column: int) -> None:
    heading = table.headings.get(column, "")
    beside = (table.headings.get(at, "") for name in sorted(SUMS) for at in table.columns.get(name, ()))
    shared = (
        []
        if is_money(heading)
        else [unit for text in beside if (unit := find_unit(text, table.currency)) and is_money(text)]
    )
    stated = find_unit(heading, table.currency) or _combine([*table.units, *shared])
    groups: defaultdict[Unit | None, list[tuple[int, Cell]]] = defaultdict(list)
    for number, cell in _list_cells(table, column):
        if re.search(r"[1-9]", cell.text):
            shown = find_format_unit(cell.number_format, table.currency) if cell.is_number else None
            unit = _combine(
                [unit for unit in (shown, find_unit(table.text(number, UNIT), table.currency), stated) if unit]
            )
            has_letters = re.search(r"[^\W\d]", _remove_sign(cell.text, table.currency))
            has_own_unit = not cell.is_number and has_letters and not (unit and unit.is_foreign)
            groups[None if has_own_unit else unit].append((number, cell))
    for unit, cells in groups.items():
        answer = POUNDS if unit is None else _ask_unit(table, column, unit, cells)
        rows = [number for number, _ in cells]
        if answer == LEAVE_OUT:
            table.skip("currency", *rows)
        elif answer == WITHOUT_AMOUNT:
            table.review.skip(table.sheet.name, "amount", rows, table.name(column))
            for number in rows:
                rewrite_cell(table, number, column, "")
        elif answer:
            _convert(table, column, cells, answer)


def _combine(units: list[Unit]) -> Unit | None:
    if not units:
        return None
    scales = tuple(dict.fromkeys(scale for unit in units for scale in unit.scales))
    return Unit(units[0].text, scales, any(unit.is_foreign for unit in units))


def _ask_unit(table: Table, column: int, unit: Unit, cells: list[tuple[int, Cell]]) -> str:
    example = next((f"{figure:f}" for _, cell in cells if (figure := _read_figure(cell, table.currency))), "1")
    options = [Option(scale, text=example) for scale in (*unit.scales, POUNDS)]
    if unit.is_foreign:
        options.insert(0, Option(WITHOUT_AMOUNT if table.part is Part.DECISIONS else LEAVE_OUT))
    rows = [number for number, _ in cells]
    return _ask(table, "currency" if unit.is_foreign else "unit", column, rows, options, detail=unit.text)


def to_pounds(figure: Decimal, scale: str) -> Decimal:
    return (figure * SCALES[scale]).quantize(_PENNY, ROUND_HALF_UP)


def _convert(table: Table, column: int, cells: list[tuple[int, Cell]], scale: str) -> None:
    sheet, name = table.sheet.name, table.name(column)
    for number, cell in cells:
        figure = _read_figure(cell, table.currency)
        if figure is None and scale != POUNDS:
            rewrite_cell(table, number, column, f"{cell.text} × {SCALES[scale]}")  # It must not be read as it is.
        elif figure is not None and (cell.is_number or scale != POUNDS):
            pounds = to_pounds(figure, scale)
            rewrite_cell(table, number, column, f"{pounds:f}")
            if scale != POUNDS or pounds != figure:
                table.review.explain(sheet, "rounded" if scale == POUNDS else scale, [number], name)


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
