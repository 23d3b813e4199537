"""A book of tables, for a workbook, CSV or JSON: typed values, and no formulas."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING, Literal, TypeAlias

if TYPE_CHECKING:
    from datetime import date, datetime

Kind = Literal["text", "plain", "date", "money", "count", "share"]
"""`text` may wrap, `plain` stays on one line, `money` is in whole pence, `share` in whole hundredths."""
Value: TypeAlias = "str | int | date | None"


@dataclass(frozen=True, slots=True, kw_only=True)
class Column:
    """`key`: its name in JSON, the same in every language. `width`: in characters."""

    key: str
    heading: str
    width: int
    kind: Kind = "text"


@dataclass(frozen=True, slots=True, kw_only=True)
class Chart:
    """Columns drawn for each row: `label` and `values` are keys of columns; `about` describes it in words."""

    title: str
    about: str
    label: str
    values: tuple[str, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class Sheet:
    """One table. `key`: its name in CSV's file names and JSON; `said`: what it holds, in one sentence above it."""

    key: str
    name: str
    title: str
    said: str
    columns: tuple[Column, ...]
    rows: tuple[tuple[Value, ...], ...]
    chart: Chart | None = None
    is_grid: bool = False
    """Whether it has a column for each date. CSV leaves it out, because its readers need fixed columns."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Book:
    """`at`: the time of what it tells, and so the file's own."""

    title: str
    body: str
    lang: str
    at: datetime
    sheets: tuple[Sheet, ...]

    @property
    def csv_sheets(self) -> tuple[Sheet, ...]:
        return tuple(sheet for sheet in self.sheets if not sheet.is_grid)
