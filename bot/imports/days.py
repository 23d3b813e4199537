"""The day in a cell of a table: typed as people write it, perhaps after "since"; or a day of the sheet's own."""

from __future__ import annotations

import re
from datetime import date, datetime

from bot.rules.parsing.days import day_typed

_BEFORE = re.compile(r"^(?:(?:since|from|as of|on|ers|o|the|y)\s+)+", re.IGNORECASE)
_FIGURES = re.compile(r"(?<![\d/.-])(\d{1,2})([/.-])(\d{1,2})(?=\2\d)")


def read_day(text: str) -> date | None:
    """The one day that is meant; None for anything else, also for a day without its year or with a wrong weekday."""
    return day_typed(_BEFORE.sub("", text.strip()))


def month_first(text: str) -> date | None:
    """The day that is meant if figures have the month first, as a spreadsheet set up for America writes them."""
    return read_day(_FIGURES.sub(r"\3\2\1", text))


def iso_day(cell: object) -> str:
    """A cell of a sheet as text: a day without a time as its ISO day."""
    if isinstance(cell, datetime) and (cell.hour, cell.minute) == (0, 0):
        return cell.date().isoformat()
    return cell.isoformat(sep=" ", timespec="minutes") if isinstance(cell, datetime) else str(cell)
