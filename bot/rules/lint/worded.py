"""Find the periods and frequencies that a clause's wording mentions."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass

from bot.rules.parsing.numbers import ENGLISH_NUMBERS

_SMALL, _TENS = tuple(ENGLISH_NUMBERS)[:19], tuple(ENGLISH_NUMBERS)[19:]
_WELSH = {
    "un": 1,
    "dau": 2,
    "tri": 3,
    "pedwar": 4,
    "pum": 5,
    "chwe": 6,
    "saith": 7,
    "wyth": 8,
    "naw": 9,
    "deg": 10,
    "deng": 10,
}
_VALUES: Mapping[str, int] = {
    **ENGLISH_NUMBERS,
    "a": 1,
    "an": 1,
    "once": 1,
    "twice": 2,
    "other": 2,
    **_WELSH,
}
NUMBER = "|".join((f"(?:{'|'.join(_TENS)})(?:[ -](?:{'|'.join(_SMALL[:9])}))?", *_SMALL, "an?", r"\d{1,3}"))
_COUNT = rf"({NUMBER})(?: \(\d{{1,3}}\))?"
_DAYS = re.compile(rf"\b{_COUNT} (?:(?:clear|working|business|calendar) )*(?:day|week)s?\b", re.IGNORECASE)
_WELSH_DAYS = re.compile(
    rf"(?<!deg )\b({'|'.join(_WELSH)}|\d{{1,3}}) (?:dd?|n)iwrnod(?>(?: (?:gwaith|clir|calendr))*)\b(?! ar )",
    re.IGNORECASE,
)
"""Compound Welsh numerals, such as "un deg pedwar" and "pedwar diwrnod ar ddeg", are left unread."""
_WORKING = re.compile(r"\b(?:working|business|gwaith)\b", re.IGNORECASE)
_DAYS_OFF = re.compile(
    r"\b(?:(?:working|business) (?:day|week)|\w+iwrnod gwaith|weekday|weekend|holiday|saturday|sunday)", re.IGNORECASE
)

_EVERY = re.compile(rf"\b(?:every|each) (?:(?:{_COUNT}|(other)) )?(?:calendar )?(week|month)s?\b", re.IGNORECASE)
_YEARLY = re.compile(
    rf"\b(?:(once|twice)|{_COUNT} (?:times|meetings|occasions)) "
    r"(?:an?|per|(?:in )?(?:each|every)) (?:\w+ )?(?:year|annum)\b",
    re.IGNORECASE,
)
_ADVERB = re.compile(
    rf"(?<![\w-])(?<!twice )(?<!bi )(?:{_COUNT}[ -])?(weekly|fortnightly|monthly|quarterly)\b", re.IGNORECASE
)
_ADVERBS = {
    "weekly": ("every_weeks", 1),
    "fortnightly": ("every_weeks", 2),
    "monthly": ("every_months", 1),
    "quarterly": ("every_months", 3),
}
_MONTHS = (
    *("January", "February", "March", "April", "May", "June"),
    *("July", "August", "September", "October", "November", "December"),
)
_MONTH = re.compile(rf"\b(?:{'|'.join(_MONTHS)})\b")
_NOT_A_LIST = re.compile(rf"\b(?:except|excluding|other than|apart from|not|between)\b|(?: to |-){_MONTH.pattern}")


@dataclass(frozen=True, slots=True, kw_only=True)
class WordedPeriod:
    """A period as a clause gives it. A week is seven `days`."""

    phrase: str
    days: int
    is_working: bool
    is_clear: bool


def parse_number(word: str | None) -> int:
    """Return the value of a number in digits or words. A missing number is 1, as in "every month"."""
    if word is None:
        return 1
    return int(word) if word.isdigit() else sum(_VALUES[part] for part in re.split("[ -]", word.casefold()))


def find_periods(words: str) -> Iterator[WordedPeriod]:
    """Yield each number of days or weeks in English wording, and each number of days in Welsh."""
    for match in (*_DAYS.finditer(words), *_WELSH_DAYS.finditer(words)):
        phrase, is_working = match[0].lower(), bool(_WORKING.search(match[0]))
        week = 5 if is_working else 7
        days = parse_number(match[1]) * (week if "week" in phrase else 1)
        yield WordedPeriod(
            phrase=match[0], days=days, is_working=is_working, is_clear="clear" in phrase or "clir" in phrase
        )


def mentions_days_off(words: str) -> bool:
    """Return whether the wording speaks of working days, or of days that might be left out of a count."""
    return bool(_DAYS_OFF.search(words))


def find_frequencies(words: str) -> dict[tuple[str, int], str]:
    """Map each frequency in English wording, as a rhythm's key and its value, to the phrase that gives it."""
    frequencies = {}
    for match in _EVERY.finditer(words):
        frequencies[f"every_{match[3].lower()}s", parse_number(match[1] or match[2])] = match[0]
    for match in _YEARLY.finditer(words):
        frequencies["times_a_year", parse_number(match[1] or match[2])] = match[0]
    for match in _ADVERB.finditer(words):
        key, count = _ADVERBS[match[2].lower()]
        frequencies[key, count * parse_number(match[1])] = match[0]
    return frequencies


def find_months(words: str) -> dict[int, str]:
    """Map the number of each month that English wording lists to its name. Ranges and exceptions give none."""
    return {} if _NOT_A_LIST.search(words) else {_MONTHS.index(name) + 1: name for name in _MONTH.findall(words)}
