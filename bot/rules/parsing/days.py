"""Parse dates, and a body's usual meeting day, in English or Welsh.

dateutil is not used. With the day first, it reads 2027-04-03 as 4 March, and it refuses Welsh.
"""

import re
from dataclasses import dataclass
from datetime import date
from enum import StrEnum

from bot.rules.days.dates import WEEKDAYS
from bot.rules.parsing.text import plainly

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

LAST = 0

_ORDINALS_BEFORE = {
    **{
        name: at
        for at, names in enumerate((("first", "1st"), ("second", "2nd"), ("third", "3rd"), ("fourth", "4th")), 1)
        for name in names
    },
    "last": LAST,
    "ail": 2,
    "1af": 1,
    "2il": 2,
    "trydydd": 3,
    "3ydd": 3,
    "pedwerydd": 4,
    "4ydd": 4,
}
"""The ordinals that come before a weekday, each with its week of the month."""
_ORDINALS_AFTER = {
    "cyntaf": 1,
    "gyntaf": 1,
    "1af": 1,
    "olaf": LAST,
    **{name: _ORDINALS_BEFORE[name] for name in ("trydydd", "pedwerydd")},
}
"""The Welsh ordinals that come after a weekday, each with its week of the month."""
_BETWEEN = frozenset({"and", "or", "neu", "a", "y", "yr", "the", "dydd", "ddydd", "nos"})
_IN_THE_MONTH = re.compile(
    r"\b(?:of|in|o|yn)(?: ?'r| y| the| each| every| bob)? (?:months?|mis)\b|\bo'r mis\b|\bmonthly\b"
)
_BEHIND_A_COMMA = re.compile(r"(\w+) (?:of|in) (?:the|each|every) month")
_EVERY_SO_MANY = re.compile(
    r"\b(?:every|each|bob yn|bob) (?:other|second|third|fourth|2nd|3rd|4th|ail|trydydd|pedwerydd|2il|3ydd|4ydd)\b"
)
_NOT_WEEKLY = re.compile(r"\b(?:alternate|fortnight(?:ly)?|pythefnos|bi-?weekly)\b")


class DateOrder(StrEnum):
    """How a date in figures, such as 3/4/2027, is written."""

    DAY_FIRST = "day-first"
    MONTH_FIRST = "month-first"
    UNKNOWN = "unknown"


def month_typed(text: str) -> int | None:
    """Return the number of the month that a word names, in English or Welsh, in full or shortened."""
    return _MONTH.get(text.casefold())


def day_typed(text: str, order: DateOrder = DateOrder.DAY_FIRST) -> date | None:
    """Parse a typed date. If the order is unknown, figures are read only when they can mean just one day.

    Return None if it is invalid, has no year, or does not match the day of the week written before it.
    """
    cleaned, weekday = _clean(text)
    numbers = _NUMBERS.fullmatch(cleaned)
    if numbers is None:
        return _make_day(_parse_parts(cleaned), weekday)
    readings = list_readings(text)
    if order is not DateOrder.UNKNOWN:
        return readings.get(order)
    days = set(readings.values())
    if days and len(numbers[1]) == len(numbers[4]):  # Some countries write 3 April 2027 as 27/04/03.
        days |= set(filter(None, [_make_day((_parse_year(numbers[1]), int(numbers[3]), int(numbers[4])), weekday)]))
    return days.pop() if len(days) == 1 else None


def list_readings(text: str) -> dict[DateOrder, date]:
    """Return the day that figures such as 3/4/2027 mean in each order in which they are valid. Other text has none."""
    cleaned, weekday = _clean(text)
    numbers = _NUMBERS.fullmatch(cleaned)
    if numbers is None:
        return {}
    first, second, year = int(numbers[1]), int(numbers[3]), _parse_year(numbers[4])
    parts = {DateOrder.DAY_FIRST: (year, second, first), DateOrder.MONTH_FIRST: (year, first, second)}
    return {order: day for order in parts if (day := _make_day(parts[order], weekday))}


def _clean(text: str) -> tuple[str, int | None]:
    """Return normalised text without any leading day of the week, and that day's number."""
    cleaned = " ".join(re.sub(r"[,()\"']|\.(?!\d)", " ", plainly(text).casefold()).split())
    named = _LEADING_WEEKDAY.match(cleaned)
    weekday = WEEKDAY.get(named[1]) if named else None
    return (cleaned[named.end() :] if named and weekday is not None else cleaned), weekday


def _make_day(parts: tuple[int, int, int] | None, weekday: int | None) -> date | None:
    try:
        day = None if parts is None else date(*parts)
    except ValueError:
        return None
    return None if day is None or weekday not in (None, day.weekday()) else day


def _parse_parts(text: str) -> tuple[int, int, int] | None:
    """Return the year, month and day in normalised text that starts with the year or names the month, or None."""
    if first := _YEAR_FIRST.fullmatch(text):
        return int(first[1]), int(first[3]), int(first[4])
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


@dataclass(frozen=True, slots=True, kw_only=True)
class UsualDay:
    """A usual meeting day. `weekday` is 0 for Monday.

    `which` is the week of the month: 1 to 4, 0 for the last, or None for the same week as the previous meeting.
    """

    weekday: int
    which: int | None = None


def read_usual(text: str) -> UsualDay | None:
    """Parse a usual meeting day, such as "Thursdays", "the second Tuesday" or "last-friday", or return None.

    "Every second Tuesday" can mean fortnightly or monthly, so it gives None unless the text also mentions the month.
    """
    cleaned = plainly(text).casefold().replace("-", " ")
    if _NOT_WEEKLY.search(cleaned) or (_EVERY_SO_MANY.search(cleaned) and not _IN_THE_MONTH.search(cleaned)):
        return None
    words = re.findall(r"[^\W_]+", cleaned)
    weekdays = {at: day for at, word in enumerate(words) if (day := _parse_weekday(word)) is not None}
    if len(set(weekdays.values())) != 1:
        return None
    which = {week for at in weekdays for week in _find_weeks(words, at)}
    if (behind := _BEHIND_A_COMMA.search(cleaned)) and behind[1] in _ORDINALS_BEFORE:
        which.add(_ORDINALS_BEFORE[behind[1]])
    return None if len(which) > 1 else UsualDay(weekday=next(iter(weekdays.values())), which=next(iter(which), None))


def _parse_weekday(word: str) -> int | None:
    return WEEKDAY.get(word, WEEKDAY.get(word.removesuffix("s")))


def _find_weeks(words: list[str], at: int) -> set[int]:
    """Return the weeks of the month named next to the weekday at this index. "Thursday, second floor" names none."""
    weeks = set()
    for step, known in ((-1, _ORDINALS_BEFORE), (1, _ORDINALS_AFTER)):
        beside = at + step
        while 0 <= beside < len(words) and (words[beside] in known or words[beside] in _BETWEEN):
            if words[beside] in known:
                weeks.add(known[words[beside]])
            beside += step
    return weeks
