"""Parse British dates in English or Welsh: 01/04/2025, 1 April 2025, 1 Ebrill 2025, 2025-04-01."""

from __future__ import annotations

import re
from datetime import date

from bot.rules.days.dates import WEEKDAYS
from bot.rules.parsing.letters import plainly

_MONTHS = (
    ("january", "jan", "ionawr", "ion"),
    ("february", "feb", "chwefror", "chwef", "chwe"),
    ("march", "mar", "mawrth", "fawrth", "maw"),
    ("april", "apr", "ebrill", "ebr"),
    ("may", "mai", "fai"),
    ("june", "jun", "mehefin", "fehefin", "meh"),
    ("july", "jul", "gorffennaf", "orffennaf", "gorff", "gor"),
    ("august", "aug", "awst"),
    ("september", "sept", "sep", "medi", "fedi"),
    ("october", "oct", "hydref", "hyd"),
    ("november", "nov", "tachwedd", "dachwedd", "tach"),
    ("december", "dec", "rhagfyr", "ragfyr", "rhag"),
)
_MONTH = {name: number for number, names in enumerate(_MONTHS, 1) for name in names}
WELSH_DAYS = (
    ("llun", "lun"),
    ("mawrth", "fawrth"),
    ("mercher", "fercher"),
    ("iau",),
    ("gwener", "wener"),
    ("sadwrn",),
    ("sul",),
)
"""The Welsh days of the week, in the forms that follow "dydd", "nos" and "o"."""
WEEKDAY = {
    **{short: at for at, name in enumerate(WEEKDAYS) for short in (name, name[:3])},
    "tues": 1,
    "weds": 2,
    "thur": 3,
    "thurs": 3,
    **{name: at for at, names in enumerate(WELSH_DAYS) for name in names},
}
_MIDNIGHT = r"(?:[ t]00?:00(?::00)?)?"
_NUMBERS = re.compile(rf"(\d{{1,2}})([/. -])(\d{{1,2}})\2(\d{{4}}|\d\d){_MIDNIGHT}")
_YEAR_FIRST = re.compile(rf"(\d{{4}})([/.-])(\d{{1,2}})\2(\d{{1,2}}){_MIDNIGHT}")
_NTH = r"(\d{1,2})(?:st|nd|rd|th|af|ain|il|ydd|edd|fed|eg)?"
_WORDS = re.compile(rf"{_NTH}[ -](?:of |o )?([a-z]+)[ -](\d{{4}}|\d\d)|([a-z]+) {_NTH} (\d{{4}})")
_LEADING_WEEKDAY = re.compile(r"(?:(?:dydd|ddydd|nos) )?([a-z]+) (?=\d)")
_LAST_CENTURY = 70
"""A two-digit year from this one onwards is in the 1900s."""


def month_typed(text: str) -> int | None:
    """Return the number of the month that a word names, in English or Welsh, in full or shortened."""
    return _MONTH.get(text.casefold())


def day_typed(text: str) -> date | None:
    """Parse a typed date, reading 01/04 as 1 April.

    Return None if it is invalid, has no year, or does not match the day of the week written before it.
    """
    cleaned = " ".join(re.sub(r"[,()\"']|\.(?!\d)", " ", plainly(text).casefold()).split())
    named = _LEADING_WEEKDAY.match(cleaned)
    weekday = WEEKDAY.get(named[1]) if named else None
    if named is not None and weekday is not None:
        cleaned = cleaned[named.end() :]
    parts = _parse_parts(cleaned)
    try:
        day = None if parts is None else date(*parts)
    except ValueError:
        return None
    return None if day is None or weekday not in (None, day.weekday()) else day


def _parse_parts(text: str) -> tuple[int, int, int] | None:
    """Return the year, month and day in normalised text, or None if it is not a date."""
    if first := _YEAR_FIRST.fullmatch(text):
        return int(first[1]), int(first[3]), int(first[4])
    if numbers := _NUMBERS.fullmatch(text):
        return _parse_year(numbers[4]), int(numbers[3]), int(numbers[1])
    words = _WORDS.fullmatch(text)
    if words is None:
        return None
    nth, month, year = (words[1], words[2], words[3]) if words[1] else (words[5], words[4], words[6])
    return (_parse_year(year), _MONTH[month], int(nth)) if month in _MONTH else None


def _parse_year(figures: str) -> int:
    year = int(figures)
    if len(figures) > len("25"):
        return year
    return year + (1900 if year >= _LAST_CENTURY else 2000)
