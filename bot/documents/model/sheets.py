"""The model of a set of tables, for Excel, CSV or JSON. Values are typed, and there are no formulas."""

from dataclasses import dataclass
from datetime import date, datetime
from typing import Literal

Kind = Literal["text", "plain", "date", "money", "count", "share"]
"""`text` may wrap, `plain` stays on one line, `money` and `share` are in whole hundredths."""
type Value = str | int | date | None
type Code = str | tuple[str, ...] | None


@dataclass(frozen=True, slots=True, kw_only=True)
class Column:
    """A table column. `key` is its name in JSON, the same in every language. `width` is in characters."""

    key: str
    heading: str
    width: int
    kind: Kind = "text"


@dataclass(frozen=True, slots=True, kw_only=True)
class Chart:
    """A bar chart with a bar for each row. `label` and `values` are column keys, and `about` is its alt text."""

    title: str
    about: str
    label: str
    values: tuple[str, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class Note:
    """A remark for people about one cell. `row` counts from 0, and `column` is a column's key."""

    row: int
    column: str
    text: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Sheet:
    """One table. `key` names it in CSV file names and JSON, and `said` is a one-sentence description above it."""

    key: str
    name: str
    title: str
    said: str
    columns: tuple[Column, ...]
    rows: tuple[tuple[Value, ...], ...]
    chart: Chart | None = None
    is_grid: bool = False
    """Whether it has a column for each date. CSV leaves it out, because its readers need fixed columns."""
    codes: tuple[tuple[str, tuple[Code, ...]], ...] = ()
    """Further columns that only JSON has: the key of each, and its code for each row."""
    guide: str = ""
    """How a person should read it. Only a workbook has this, after the description."""
    is_in_csv: bool = True
    notes: tuple[Note, ...] = ()
    """A workbook and the public site show these. CSV and JSON leave them out."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Book:
    """A set of tables. `at` is the time of the data, and is used as the file's timestamp."""

    title: str
    body: str
    lang: str
    at: datetime
    sheets: tuple[Sheet, ...]
    currency: str = ""
    """The code of the currency of its amounts, unless they are pounds."""
    sign: str = "£"

    @property
    def csv_sheets(self) -> tuple[Sheet, ...]:
        return tuple(sheet for sheet in self.sheets if sheet.is_in_csv and not sheet.is_grid)
