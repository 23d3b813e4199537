"""Writes tables as an Excel workbook, one per sheet, with typed values. User text never becomes a formula."""

import io
import re
from collections.abc import Container, Iterator
from dataclasses import dataclass, field, replace
from datetime import UTC, date, datetime
from typing import TYPE_CHECKING, Any

import xlsxwriter

from bot.documents.model import Book, Chart, Column, Sheet
from bot.documents.model.paper import legible
from bot.documents.writers.layout import breadth, lines, needs

if TYPE_CHECKING:
    from bot.documents.model.sheets import Value

FACE = {"font_name": "Arial", "font_size": 12}
OPTIONS = {
    "in_memory": True, "strings_to_formulas": False, "strings_to_urls": False, "strings_to_numbers": False,
    "default_format_properties": FACE, "default_row_height": 21, "default_column_width": 80,
}  # fmt: skip
"""The default sizes are in pixels and match this font, because spreadsheets measure columns by its digits."""
FONT = {"name": "Arial", "size": 12}
LEFT = {"align": "left", "indent": 1}
HEAD = {"bold": True, "bg_color": "#EAF1F0", "bottom": 1, "bottom_color": "#B1B4B6", "text_wrap": True}
FORMATS: dict[str, dict[str, Any]] = {
    "title": {"bold": True, "font_size": 16, "font_color": "#1D4E4A", **LEFT},
    "said": LEFT,
    "text": {"text_wrap": True, **LEFT},
    "plain": LEFT,
    "date": {"num_format": "d mmm yyyy", **LEFT},
    "money": {"num_format": "#,##0.00_)"},
    "count": {"num_format": "#,##0_)"},
    "share": {"num_format": "0%_)"},
    "head": {**HEAD, **LEFT},
    "head-figures": {**HEAD, "align": "right", "indent": 2},  # beside the button that filters
    "head-upright": {**HEAD, "align": "center", "rotation": 90},
}
FIGURES = ("money", "count", "share")
TONGUES = {"en": "[$-809]", "cy": "[$-452]"}
"""Locale codes that make month names follow the book's language, not the reader's settings."""
COLOURS = ("#1D4E4A", "#B9CFCD", "#7A1F3D", "#505A5F")
UNIT, EDGE = 6.75, 5.25
"""A column's width in points: per character, and for its padding."""
LINE = 15.5
MAX_LETTERS = 32_767
"""Excel's limit on the characters in a cell."""
ACROSS = 175
"""The characters that fit across a landscape page when 12-point type is scaled to 8 points."""
MIN_TEXT_WIDTH = 12
NOTE_WIDTH = 330
"""In points."""
PIXELS_PER_POINT = 4 / 3


@dataclass(slots=True, kw_only=True)
class _Draft:
    """A workbook being written. `foot` is the page footer, and `names` has the sheet names used so far."""

    book: Any
    formats: dict[str, Any]
    foot: str
    sign: str
    """The currency's sign, as the start of a number format."""
    names: list[str] = field(default_factory=list)


def write(book: Book) -> bytes:
    """Write a book as an Excel file. The same book always gives the same bytes."""
    out = io.BytesIO()
    workbook = xlsxwriter.Workbook(out, OPTIONS)
    created = book.at.astimezone(UTC).replace(tzinfo=None)
    workbook.set_properties(
        {"title": legible(book.title)[:255], "author": legible(book.body)[:255], "created": created}
    )
    formats = {name: workbook.add_format({"valign": "top", **look}) for name, look in FORMATS.items()}
    formats["date"].set_num_format(TONGUES.get(book.lang[:2], "") + FORMATS["date"]["num_format"])
    sign = _quote_sign(book.sign)
    formats["money"].set_num_format(sign + FORMATS["money"]["num_format"])
    draft = _Draft(book=workbook, formats=formats, foot=book.title, sign=sign)
    for sheet in book.sheets:
        _add_sheet(draft, sheet)
    workbook.close()
    return out.getvalue()


def _quote_sign(sign: str) -> str:
    """Letters are codes in a number format unless they are quoted."""
    if len(sign) == 1:
        return sign
    return f'"{sign} "' if sign.isalpha() else f'"{sign}"'


def _choose_sheet_name(wanted: str, taken: list[str]) -> str:
    """Return a valid, unique sheet name: at most 31 UTF-16 units, without the characters that Excel forbids."""

    def short(words: str, most: int) -> str:
        return words.encode("utf-16-le")[: 2 * most].decode("utf-16-le", "ignore")

    plain = short(re.sub(r"[\[\]:*?/\\\n\t]", " ", legible(wanted)).strip(" '"), 31).strip(" '") or "–"
    if plain.lower() == "history":
        plain += "."  # Excel reserves this name
    known = {name.lower() for name in taken}
    names = (plain, *(f"{short(plain, 26)} {at}" for at in range(2, len(taken) + 2)))
    return next(name for name in names if name.lower() not in known)


def _add_sheet(draft: _Draft, table: Sheet) -> None:
    """Add a sheet with its title in A1, its description in A2 and its table from row 3. No cells are merged."""
    draft.names.append(_choose_sheet_name(table.name, draft.names))
    sheet, formats = draft.book.add_worksheet(draft.names[-1]), draft.formats
    widths, upright = _fit_columns(table)
    longer = len(draft.sign.strip('"')) - 1  # The widths allow for a sign of one character.
    widths = [width + longer * (column.kind == "money") for width, column in zip(widths, table.columns, strict=True)]
    description = f"{table.said} {table.guide}".strip()
    for at, (words, look, high) in enumerate(((table.title, "title", 26), (description, "said", 22))):
        sheet.set_row(at, high)
        sheet.write_string(at, 0, _fit_to_cell(words), formats[look])
    heads = list(_list_headers(table.columns, formats, upright))
    for place, (column, width) in enumerate(zip(table.columns, widths, strict=True)):
        sheet.set_column(place, place, width, formats[column.kind])
    last = 2 + max(len(table.rows), 1)
    named = {"name": f"Table_{len(draft.names)}", "style": None, "columns": heads}
    sheet.add_table(2, 0, last, len(heads) - 1, named)
    heights = (
        needs(head["header"], bold=True) + 25
        if place in upright
        else LINE * lines(head["header"], _to_points(width) - 25, bold=True) + 5
        for place, (head, width) in enumerate(zip(heads, widths, strict=True))
    )
    sheet.set_row(2, min(max(heights), 409))
    for at, row in enumerate(table.rows, start=3):
        sheet.set_row(at, min(LINE * _count_lines(row, table.columns, widths) + 2, 409))
        for place, (value, column) in enumerate(zip(row, table.columns, strict=True)):
            _write_cell(sheet, (at, place), value, column.kind, formats[column.kind])
    _add_notes(sheet, table)
    _set_up_printing(sheet, sum(widths), draft.foot)
    if sum(widths) > ACROSS:  # A title in the first column would be cut off where that column is repeated.
        sheet.print_area(2, 0, last, len(heads) - 1)
        sheet.set_header(f'&L&"Arial,Bold"&12 {_as_margin_text(table.title)}')
    if table.chart and table.rows:
        _add_chart(draft, sheet, table, table.chart)


def _add_notes(sheet: Any, table: Sheet) -> None:
    """Attach each note to its cell, in a box that is tall enough for its text."""
    places = {column.key: place for place, column in enumerate(table.columns)}
    for note in table.notes:
        text = _fit_to_cell(note.text)
        height = LINE * (lines(text, NOTE_WIDTH - 20) + 1)
        box = {"width": round(NOTE_WIDTH * PIXELS_PER_POINT), "height": round(height * PIXELS_PER_POINT)}
        sheet.write_comment(note.row + 3, places[note.column], text, {**FACE, **box})


def _list_headers(
    columns: tuple[Column, ...], formats: dict[str, Any], upright: Container[int]
) -> Iterator[dict[str, Any]]:
    """Yield each column's header and format. An Excel table needs headers that are unique and not empty."""
    taken: set[str] = set()
    for at, column in enumerate(columns, start=1):
        header = re.sub(r"\s+", " ", legible(column.heading)).strip()[:200] or str(at)
        header = f"{header} ({at})" if header.lower() in taken else header
        taken.add(header.lower())
        look = "head-upright" if at - 1 in upright else "head-figures" if column.kind in FIGURES else "head"
        yield {"header": header, "header_format": formats[look]}


def _fit_columns(sheet: Sheet) -> tuple[list[float], set[int]]:
    """Return the column widths, and the positions of the headings that stand upright.

    A table that is too wide for one page has the headings of its counts turned and its text wrapped, if it then fits.
    """
    widths = [_measure_column(column, sheet.rows, place) for place, column in enumerate(sheet.columns)]
    if sum(widths) <= ACROSS:
        return widths, set()
    upright = {place for place, column in enumerate(sheet.columns) if column.kind in ("count", "share")}
    narrowest = []
    for place, column in enumerate(sheet.columns):
        indent = 22 if column.kind in FIGURES else 10
        heading = 0 if place in upright else (needs(column.heading, bold=True) + indent) / UNIT
        bare = replace(column, heading="", width=MIN_TEXT_WIDTH if column.kind == "text" else 6)
        narrowest.append(min(widths[place], max(heading, _measure_column(bare, sheet.rows, place))))
    if sum(narrowest) > ACROSS:
        return widths, set()
    wanted = [
        full - least if column.kind == "text" else 0
        for column, full, least in zip(sheet.columns, widths, narrowest, strict=True)
    ]
    share = min(1, (ACROSS - 1 - sum(narrowest)) / (sum(wanted) or 1))
    return [least + extra * max(share, 0) for least, extra in zip(narrowest, wanted, strict=True)], upright


def _to_points(width: float) -> float:
    return width * UNIT + EDGE


def _measure_column(column: Column, rows: tuple[tuple[Value, ...], ...], place: int) -> float:
    """Return a column's width in characters. It must fit every number and date, or the cell shows ####."""
    figures = (
        max((len(_preview_value(row[place], column.kind)) for row in rows), default=0) if column.kind != "text" else 0
    )
    head = min(breadth(column.heading, bold=True), max(needs(column.heading, bold=True), 90))
    return min(max(column.width, (head + 30) / UNIT, figures + 2), 100)


def _preview_value(value: Value, kind: str) -> str:
    if isinstance(value, int):
        return f"¤{value / 100:,.2f}" if kind == "money" else f"{value:,}"
    return "30 Mmm 2000" if isinstance(value, date) else value or ""


def _count_lines(row: tuple[Value, ...], columns: tuple[Column, ...], widths: list[float]) -> int:
    """Return a row's height in lines. Not every spreadsheet program calculates this itself."""
    return max(
        lines(value, _to_points(width) - 20) if isinstance(value, str) and column.kind == "text" else 1
        for value, column, width in zip(row, columns, widths, strict=True)
    )


def _write_cell(sheet: Any, at: tuple[int, int], value: Value, kind: str, look: Any) -> None:
    match value:
        case None:
            return
        case str():
            sheet.write_string(*at, _fit_to_cell(value), look)
        case int():
            sheet.write_number(*at, value / 100 if kind in {"money", "share"} else value, look)
        case date():
            sheet.write_datetime(*at, value.date() if isinstance(value, datetime) else value, look)


def _fit_to_cell(words: str) -> str:
    """Clean text and truncate it to Excel's limit for a cell."""
    words = legible(words)
    return words if len(words) <= MAX_LETTERS else words[: MAX_LETTERS - 1] + "…"


def _set_up_printing(sheet: Any, width: float, foot: str) -> None:
    """Set up a sheet for printing. Headings repeat on each page, as does the first column of a wide table."""
    sheet.hide_gridlines(2)
    sheet.freeze_panes(3, 1)
    sheet.set_landscape()
    sheet.set_paper(9)
    sheet.fit_to_pages(-(-int(width) // ACROSS), 0)
    sheet.repeat_rows(2)
    sheet.repeat_columns(0)
    sheet.set_margins(0.4, 0.4, 0.6, 0.6)
    sheet.set_footer(f'&L&"Arial"&10 {_as_margin_text(foot)}&R&"Arial"&10&P / &N')


def _as_margin_text(text: str) -> str:
    return re.sub(r"\s+", " ", legible(text))[:100].replace("&", "&&")


def _add_chart(draft: _Draft, sheet: Any, table: Sheet, spec: Chart) -> None:
    """Add a stacked bar chart below the table, with a bar for each row."""
    places = {column.key: place for place, column in enumerate(table.columns)}
    name, last = draft.names[-1], 2 + len(table.rows)
    chart = draft.book.add_chart({"type": "bar", "subtype": "stacked"})
    for key, colour in zip(spec.values, COLOURS, strict=False):
        chart.add_series(
            {
                "name": [name, 2, places[key]],
                "categories": [name, 3, places[spec.label], last, places[spec.label]],
                "values": [name, 3, places[key], last, places[key]],
                "fill": {"color": colour},
                "gap": 60,
            }
        )
    money = table.columns[places[spec.values[0]]].kind == "money"
    grid = {"visible": True, "line": {"color": "#D9D9D9"}}
    chart.set_title({"name": legible(spec.title), "name_font": {**FONT, "size": 14}, "overlay": False})
    chart.set_y_axis({"reverse": True, "num_font": FONT, "major_gridlines": {"visible": False}})
    chart.set_x_axis(
        {"num_font": FONT, "num_format": f"{draft.sign}#,##0" if money else "#,##0", "major_gridlines": grid}
    )
    chart.set_legend({"position": "bottom", "font": FONT})
    chart.set_size({"width": 1000, "height": min(160 + 45 * len(table.rows), 1500)})
    sheet.insert_chart(last + 2, 0, chart, {"description": legible(spec.about), "object_position": 3})
