"""A book of tables as a workbook: typed values, one table a sheet, and nothing that was typed becomes a formula."""

from __future__ import annotations

import io
import re
from collections.abc import Container, Iterator
from dataclasses import dataclass, field, replace
from datetime import UTC, date, datetime
from typing import TYPE_CHECKING, Any

import xlsxwriter

from bot.papers import Book, Chart, Column, Sheet
from bot.papers.awkward import legible
from bot.writers.font import breadth
from bot.writers.room import lines, needs

if TYPE_CHECKING:
    from bot.papers.sheets import Value

FACE = {"font_name": "Arial", "font_size": 12}
OPTIONS = {
    "in_memory": True, "strings_to_formulas": False, "strings_to_urls": False, "strings_to_numbers": False,
    "default_format_properties": FACE, "default_row_height": 21, "default_column_width": 80,
}  # fmt: skip
"""The sizes, in pixels, are those of this face: programs measure columns by its figures."""
FONT = {"name": "Arial", "size": 12}
LEFT = {"align": "left", "indent": 1}
HEAD = {"bold": True, "bg_color": "#EAF1F0", "bottom": 1, "bottom_color": "#B1B4B6", "text_wrap": True}
FORMATS: dict[str, dict[str, Any]] = {
    "title": {"bold": True, "font_size": 16, "font_color": "#1D4E4A", **LEFT},
    "said": LEFT,
    "text": {"text_wrap": True, **LEFT},
    "plain": LEFT,
    "date": {"num_format": "d mmm yyyy", **LEFT},
    "money": {"num_format": "£#,##0.00_)"},
    "count": {"num_format": "#,##0_)"},
    "share": {"num_format": "0%_)"},
    "head": {**HEAD, **LEFT},
    "head-figures": {**HEAD, "align": "right", "indent": 2},  # beside the button that filters
    "head-upright": {**HEAD, "align": "center", "rotation": 90},
}
FIGURES = ("money", "count", "share")
TONGUES = {"en": "[$-809]", "cy": "[$-452]"}
"""Months are named in the book's language, whatever the reader's program speaks."""
COLOURS = ("#1D4E4A", "#B9CFCD", "#7A1F3D", "#505A5F")
UNIT, EDGE = 6.75, 5.25
"""How wide a column is, in points: for each character, and around them."""
LINE = 15.5
MAX_LETTERS = 32_767
"""A cell holds no more."""
ACROSS = 175
"""The characters that fit across a landscape page when 12-point type is scaled to 8 points."""
MIN_TEXT_WIDTH = 12


@dataclass(slots=True, kw_only=True)
class _Made:
    """A workbook in the making. `foot`: stands below each page; `names`: of the sheets so far."""

    book: Any
    formats: dict[str, Any]
    foot: str
    names: list[str] = field(default_factory=list)


def write(book: Book) -> bytes:
    """The same book gives the same bytes."""
    out = io.BytesIO()
    made = xlsxwriter.Workbook(out, OPTIONS)
    created = book.at.astimezone(UTC).replace(tzinfo=None)
    made.set_properties({"title": legible(book.title)[:255], "author": legible(book.body)[:255], "created": created})
    formats = {name: made.add_format({"valign": "top", **look}) for name, look in FORMATS.items()}
    formats["date"].set_num_format(TONGUES.get(book.lang[:2], "") + FORMATS["date"]["num_format"])
    making = _Made(book=made, formats=formats, foot=book.title)
    for sheet in book.sheets:
        _sheet(making, sheet)
    made.close()
    return out.getvalue()


def _name(asked: str, taken: list[str]) -> str:
    """At most 31 characters as Excel counts them, some of them forbidden, and no two names alike."""

    def short(words: str, most: int) -> str:
        return words.encode("utf-16-le")[: 2 * most].decode("utf-16-le", "ignore")

    plain = short(re.sub(r"[\[\]:*?/\\\n\t]", " ", legible(asked)).strip(" '"), 31).strip(" '") or "–"
    if plain.lower() == "history":
        plain += "."  # the one name that Excel keeps for itself
    known = {one.lower() for one in taken}
    names = (plain, *(f"{short(plain, 26)} {at}" for at in range(2, len(taken) + 2)))
    return next(one for one in names if one.lower() not in known)


def _sheet(made: _Made, one: Sheet) -> None:
    """The title in A1, what the sheet holds in A2, and the table from row 3 on: no gaps, and nothing merged."""
    made.names.append(_name(one.name, made.names))
    sheet, formats = made.book.add_worksheet(made.names[-1]), made.formats
    widths, upright = _fit_columns(one)
    for at, (words, look, high) in enumerate(((one.title, "title", 26), (one.said, "said", 22))):
        sheet.set_row(at, high)
        sheet.write_string(at, 0, _held(words), formats[look])
    heads = list(_heads(one.columns, formats, upright))
    for place, (column, width) in enumerate(zip(one.columns, widths, strict=True)):
        sheet.set_column(place, place, width, formats[column.kind])
    last = 2 + max(len(one.rows), 1)
    named = {"name": f"Table_{len(made.names)}", "style": None, "columns": heads}
    sheet.add_table(2, 0, last, len(heads) - 1, named)
    heights = (
        needs(head["header"], bold=True) + 25
        if place in upright
        else LINE * lines(head["header"], _points(width) - 25, bold=True) + 5
        for place, (head, width) in enumerate(zip(heads, widths, strict=True))
    )
    sheet.set_row(2, min(max(heights), 409))
    for at, row in enumerate(one.rows, start=3):
        sheet.set_row(at, min(LINE * _high(row, one.columns, widths) + 2, 409))
        for place, (value, column) in enumerate(zip(row, one.columns, strict=True)):
            _cell(sheet, (at, place), value, column.kind, formats[column.kind])
    _page(sheet, sum(widths), made.foot)
    if sum(widths) > ACROSS:  # A title in the first column would be cut off where that column is repeated.
        sheet.print_area(2, 0, last, len(heads) - 1)
        sheet.set_header(f'&L&"Arial,Bold"&12 {_as_margin_text(one.title)}')
    if one.chart and one.rows:
        _chart(made, sheet, one, one.chart)


def _heads(columns: tuple[Column, ...], formats: dict[str, Any], upright: Container[int]) -> Iterator[dict[str, Any]]:
    """A table wants a name for each column, and no two alike."""
    taken: set[str] = set()
    for at, column in enumerate(columns, start=1):
        said = re.sub(r"\s+", " ", legible(column.heading)).strip()[:200] or str(at)
        said = f"{said} ({at})" if said.lower() in taken else said
        taken.add(said.lower())
        look = "head-upright" if at - 1 in upright else "head-figures" if column.kind in FIGURES else "head"
        yield {"header": said, "header_format": formats[look]}


def _fit_columns(sheet: Sheet) -> tuple[list[float], set[int]]:
    """Return the column widths, and the positions of the headings that stand upright.

    A table that is too wide for one page has the headings of its counts turned and its text wrapped, if it then fits.
    """
    widths = [_width(column, sheet.rows, place) for place, column in enumerate(sheet.columns)]
    if sum(widths) <= ACROSS:
        return widths, set()
    upright = {place for place, column in enumerate(sheet.columns) if column.kind in ("count", "share")}
    narrowest = []
    for place, column in enumerate(sheet.columns):
        indent = 22 if column.kind in FIGURES else 10
        heading = 0 if place in upright else (needs(column.heading, bold=True) + indent) / UNIT
        bare = replace(column, heading="", width=MIN_TEXT_WIDTH if column.kind == "text" else 6)
        narrowest.append(min(widths[place], max(heading, _width(bare, sheet.rows, place))))
    if sum(narrowest) > ACROSS:
        return widths, set()
    wanted = [
        full - least if column.kind == "text" else 0
        for column, full, least in zip(sheet.columns, widths, narrowest, strict=True)
    ]
    share = min(1, (ACROSS - 1 - sum(narrowest)) / (sum(wanted) or 1))
    return [least + extra * max(share, 0) for least, extra in zip(narrowest, wanted, strict=True)], upright


def _points(width: float) -> float:
    return width * UNIT + EDGE


def _width(column: Column, rows: tuple[tuple[Value, ...], ...], place: int) -> float:
    """In characters: wide enough for each figure, date and reference, or a program shows #### in its place."""
    figures = max((len(_shown(row[place], column.kind)) for row in rows), default=0) if column.kind != "text" else 0
    head = min(breadth(column.heading, bold=True), max(needs(column.heading, bold=True), 90))
    return min(max(column.width, (head + 30) / UNIT, figures + 2), 100)


def _shown(value: Value, kind: str) -> str:
    if isinstance(value, int):
        return f"£{value / 100:,.2f}" if kind == "money" else f"{value:,}"
    return "30 Mmm 2000" if isinstance(value, date) else value or ""


def _high(row: tuple[Value, ...], columns: tuple[Column, ...], widths: list[float]) -> int:
    """In lines. Programs do not agree on whether they work it out themselves."""
    return max(
        lines(value, _points(width) - 20) if isinstance(value, str) and column.kind == "text" else 1
        for value, column, width in zip(row, columns, widths, strict=True)
    )


def _cell(sheet: Any, at: tuple[int, int], value: Value, kind: str, look: Any) -> None:
    match value:
        case None:
            return
        case str():
            sheet.write_string(*at, _held(value), look)
        case int():
            sheet.write_number(*at, value / 100 if kind in {"money", "share"} else value, look)
        case date():
            sheet.write_datetime(*at, value.date() if isinstance(value, datetime) else value, look)


def _held(words: str) -> str:
    """As much as a cell holds."""
    words = legible(words)
    return words if len(words) <= MAX_LETTERS else words[: MAX_LETTERS - 1] + "…"


def _page(sheet: Any, wide: float, foot: str) -> None:
    """On paper: each sheet has the headings, and a wide table goes on beside, with its first column again."""
    sheet.hide_gridlines(2)
    sheet.freeze_panes(3, 1)
    sheet.set_landscape()
    sheet.set_paper(9)
    sheet.fit_to_pages(-(-int(wide) // ACROSS), 0)
    sheet.repeat_rows(2)
    sheet.repeat_columns(0)
    sheet.set_margins(0.4, 0.4, 0.6, 0.6)
    sheet.set_footer(f'&L&"Arial"&10 {_as_margin_text(foot)}&R&"Arial"&10&P / &N')


def _as_margin_text(text: str) -> str:
    return re.sub(r"\s+", " ", legible(text))[:100].replace("&", "&&")


def _chart(made: _Made, sheet: Any, one: Sheet, drawn: Chart) -> None:
    """Below the table, a bar for each of its rows, with the figures side by side in it."""
    places = {column.key: place for place, column in enumerate(one.columns)}
    name, last = made.names[-1], 2 + len(one.rows)
    chart = made.book.add_chart({"type": "bar", "subtype": "stacked"})
    for key, colour in zip(drawn.values, COLOURS, strict=False):
        chart.add_series(
            {
                "name": [name, 2, places[key]],
                "categories": [name, 3, places[drawn.label], last, places[drawn.label]],
                "values": [name, 3, places[key], last, places[key]],
                "fill": {"color": colour},
                "gap": 60,
            }
        )
    money = one.columns[places[drawn.values[0]]].kind == "money"
    grid = {"visible": True, "line": {"color": "#D9D9D9"}}
    chart.set_title({"name": legible(drawn.title), "name_font": {**FONT, "size": 14}, "overlay": False})
    chart.set_y_axis({"reverse": True, "num_font": FONT, "major_gridlines": {"visible": False}})
    chart.set_x_axis({"num_font": FONT, "num_format": "£#,##0" if money else "#,##0", "major_gridlines": grid})
    chart.set_legend({"position": "bottom", "font": FONT})
    chart.set_size({"width": 1000, "height": min(160 + 45 * len(one.rows), 1500)})
    sheet.insert_chart(last + 2, 0, chart, {"description": legible(drawn.about), "object_position": 3})
