"""Settle what the cells of a table of earlier records mean: their units and merges."""

from __future__ import annotations

import re
from collections import defaultdict
from decimal import ROUND_HALF_UP, Decimal

from bot.imports.cells import Cell
from bot.imports.earlier_layout import CONFIDENTIAL, SUMS, UNIT, Part
from bot.imports.earlier_table import Table, rewrite_cell
from bot.imports.review import LEAVE_OUT, Option, Question
from bot.imports.units import POUNDS, SCALES, Unit, find_format_unit, find_unit, is_money
from bot.rules.parsing.currencies import get_marks

_FIGURE = re.compile(r"((?:\d{1,3}(?:,\d{3})+|\d{1,15})(?:\.\d{1,15})?)")
_PENNY, _TOO_LARGE = Decimal("0.01"), 10**15
WITHOUT_AMOUNT = "without-amount"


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
