"""Reads the date in a table cell, whether it was typed (perhaps after "since") or stored as a date."""

from __future__ import annotations

import re
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date, datetime

from bot.rules.parsing.days import DateOrder, day_typed, list_readings, month_typed

_BEFORE = re.compile(r"^(?:(?:since|from|as of|on|ers|o|the|y)\s+)+", re.IGNORECASE)
_MONTH_AND_YEAR = re.compile(
    r"(?P<name>[A-Za-z]+)(?:\.?,? (?=\d{4})|-| ['’])(?P<year>\d{4}|\d\d)|(?P<number>\d\d?)[/.-](?P<full_year>\d{4})"
)
_FIGURES = re.compile(r"\d[/. -]\d\d?[/. -]\d\d")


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
