"""Parse the numbers, shares, periods and frequencies that people type, in English or Welsh."""

import re
from dataclasses import dataclass
from typing import Literal

from bot.rules.parsing.numbers import ALL, MAJORITY, Share, normalise_phrase, parse_exact_share

__all__ = [
    "ALL",
    "MAJORITY",
    "MAX_DAYS",
    "MAX_HOURS",
    "Frequency",
    "Period",
    "Share",
    "is_none",
    "parse_counts",
    "parse_frequency",
    "parse_number",
    "parse_period",
    "parse_share",
]

MAX_DAYS, MAX_HOURS = 366, 1000
_MONTHS = (
    *("january jan ionawr", "february feb chwefror", "march mar mawrth", "april apr ebrill", "may mai"),
    *("june jun mehefin", "july jul gorffennaf", "august aug awst", "september sep sept medi", "october oct hydref"),
    *("november nov tachwedd", "december dec rhagfyr"),
)
_MONTH_NUMBERS = {name: number for number, names in enumerate(_MONTHS, start=1) for name in names.split()}
_PERIOD = re.compile(
    r"(?P<number>\d{1,4}|an?) ?(?P<before>(?:(?:clear|full|working|business|calendar) )*)"
    r"(?P<unit>day|week|hour|fortnight|d?diwrnod|wythnos|awr)s?['’]?s?(?P<after>(?: (?:gwaith|clir))*)(?: notice)?"
)
_EVERY = re.compile(r"(?:every|bob) (?:(\d{1,2}) )?(week|month|year|wythnos|[mf]is|[bf]lwyddyn|[bmf]lynedd)s?")
_NAMED_FREQUENCIES = {
    "weekly": "every week",
    "fortnightly": "every 2 weeks",
    "monthly": "every month",
    "termly": "3 a year",
    "quarterly": "every 3 months",
    "annually": "every year",
    "yearly": "every year",
    "once a year": "1 a year",
    "twice a year": "2 a year",
    "once a month": "every month",
    "every other month": "every 2 months",
    "yn fisol": "every month",
    "bob chwarter": "every 3 months",
    "yn flynyddol": "every year",
}


@dataclass(frozen=True, slots=True)
class Period:
    """A length of time. Clear days leave out both the first day and the last."""

    count: int
    unit: Literal["days", "clear", "working", "clear-working", "hours"]


@dataclass(frozen=True, slots=True)
class Frequency:
    """How often something happens. `months` is set only for the unit `named`."""

    unit: Literal["weeks", "months", "years", "a-year", "named"]
    count: int = 0
    months: tuple[int, ...] = ()


def is_none(text: str) -> bool:
    """Return whether an answer says that there is no such rule."""
    return normalise_phrase(text) in {"no", "none", "never", "0", "dim"}


def parse_number(text: str) -> int | None:
    """Parse a whole number of members or days."""
    match = re.fullmatch(r"([0-9]{1,4})(?: (?:voting )?members?| aelod| days?| d?diwrnod)?", normalise_phrase(text))
    return int(match[1]) if match else None


def parse_counts(text: str) -> tuple[int, ...]:
    """Parse a list of numbers, such as "3, 1". It is empty unless each is at least 1."""
    counts = [parse_number(part) or 0 for part in re.split(r"(?:[,; ]|\band\b)+", text.strip())]
    return tuple(counts) if all(counts) else ()


def parse_share(text: str) -> Share | None:
    """Parse a share such as "a majority", "two thirds", "40%" or "more than 1/3". 51% means a majority."""
    share = parse_exact_share(text)
    return MAJORITY if share == Share(51, 100) else share


def parse_period(text: str) -> Period | None:
    """Parse a period such as "5 working days". A bare number is refused, because the type of day matters."""
    match = _PERIOD.fullmatch(normalise_phrase(text))
    if match is None:
        return None
    count = int(match["number"]) if match["number"].isdecimal() else 1
    qualifiers = {*match["before"].split(), *match["after"].split()}
    is_clear, is_working = qualifiers & {"clear", "full", "clir"}, qualifiers & {"working", "business", "gwaith"}
    if match["unit"] in {"hour", "awr"}:
        return Period(count, "hours") if 0 < count <= MAX_HOURS and not is_working else None
    days = count * {"week": 7, "wythnos": 7, "fortnight": 14}.get(match["unit"], 1)
    if not 0 < days <= MAX_DAYS or (is_working and days != count):
        return None
    if is_working:
        return Period(days, "clear-working" if is_clear else "working")
    return Period(days, "clear" if is_clear else "days")


def parse_frequency(text: str) -> Frequency | None:
    """Parse "every 6 weeks", "4 a year" or "March, June". Ambiguous words such as "bi-monthly" are refused."""
    plain = normalise_phrase(text)
    plain = _NAMED_FREQUENCIES.get(plain, plain)
    if match := _EVERY.fullmatch(plain):
        count = int(match[1] or 1)
        if match[2].startswith("w"):
            return Frequency("weeks", count) if count else None
        return Frequency("months" if match[2] in {"month", "mis", "fis"} else "years", count) if count else None
    if match := re.fullmatch(r"([1-9][0-9]?) (?:times |meetings |g?waith )?(?:(?:a|per|each) year|y flwyddyn)", plain):
        return Frequency("a-year", int(match[1]))
    names = [word for word in re.split(r"[ ,]+", plain) if word not in {"in", "and", "ym", "mis", "a", "ac"}]
    if names and all(name in _MONTH_NUMBERS for name in names):
        return Frequency("named", months=tuple(sorted({_MONTH_NUMBERS[name] for name in names})))
    return None
