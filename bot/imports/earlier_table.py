"""Find the table in a sheet of earlier records: its headings, its rows of records, and which column holds what."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Mapping
from dataclasses import dataclass, field
from itertools import islice

from bot.imports.cells import Cell, Sheet, column_letter
from bot.imports.earlier_layout import CLOSED, COLUMNS, NEEDED, STATUS, SUMS, UNIT, Part, classify_heading
from bot.imports.earlier_status import read_section
from bot.imports.headings import folded
from bot.imports.review import Option, Question, Review
from bot.imports.rows import tidied
from bot.imports.units import Unit, find_format_unit, find_unit, is_money, without_units
from bot.rules.parsing.currencies import SIGN, STERLING, get_marks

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
