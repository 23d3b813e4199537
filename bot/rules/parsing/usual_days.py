"""The day of the week on which a body normally meets, read from people's words, in English or Welsh."""

from __future__ import annotations

import re
from dataclasses import dataclass

from bot.rules.parsing.days import WEEKDAY
from bot.rules.parsing.letters import plainly

LAST = 0

_BEFORE = {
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
"""Which of the month, as it stands before the day."""
_BEHIND = {
    "cyntaf": 1,
    "gyntaf": 1,
    "1af": 1,
    "olaf": LAST,
    **{name: _BEFORE[name] for name in ("trydydd", "pedwerydd")},
}
"""The same as it stands behind it, in Welsh."""
_BETWEEN = frozenset({"and", "or", "neu", "a", "y", "yr", "the", "dydd", "ddydd", "nos"})
_IN_THE_MONTH = re.compile(
    r"\b(?:of|in|o|yn)(?: ?'r| y| the| each| every| bob)? (?:months?|mis)\b|\bo'r mis\b|\bmonthly\b"
)
_BEHIND_A_COMMA = re.compile(r"(\w+) (?:of|in) (?:the|each|every) month")
_EVERY_SO_MANY = re.compile(
    r"\b(?:every|each|bob yn|bob) (?:other|second|third|fourth|2nd|3rd|4th|ail|trydydd|pedwerydd|2il|3ydd|4ydd)\b"
)
_NOT_WEEKLY = re.compile(r"\b(?:alternate|fortnight(?:ly)?|pythefnos|bi-?weekly)\b")


@dataclass(frozen=True, slots=True, kw_only=True)
class UsualDay:
    """A day of the week (0 is Monday); `which` of the month: 1 to 4, 0 the last, None as the last meeting was."""

    weekday: int
    which: int | None = None


def read_usual(text: str) -> UsualDay | None:
    """The day that somebody's words name: "Thursdays", "the second Tuesday", "last-friday"; None where they do not.

    "Every second Tuesday" is each fortnight to some and once a month to others: that is None too, unless the month is
    named with it.
    """
    said = plainly(text).casefold().replace("-", " ")
    if _NOT_WEEKLY.search(said) or (_EVERY_SO_MANY.search(said) and not _IN_THE_MONTH.search(said)):
        return None
    words = re.findall(r"[^\W_]+", said)
    found = {at: day for at, word in enumerate(words) if (day := _weekday(word)) is not None}
    if len(set(found.values())) != 1:
        return None
    which = {one for at in found for one in _which(words, at)}
    if (behind := _BEHIND_A_COMMA.search(said)) and behind[1] in _BEFORE:
        which.add(_BEFORE[behind[1]])
    return None if len(which) > 1 else UsualDay(weekday=next(iter(found.values())), which=next(iter(which), None))


def _weekday(word: str) -> int | None:
    return WEEKDAY.get(word, WEEKDAY.get(word.removesuffix("s")))


def _which(words: list[str], at: int) -> set[int]:
    """Which of the month the words next to a day say: "Thursday, second floor" says none."""
    found = set()
    for step, known in ((-1, _BEFORE), (1, _BEHIND)):
        beside = at + step
        while 0 <= beside < len(words) and (words[beside] in known or words[beside] in _BETWEEN):
            if words[beside] in known:
                found.add(known[words[beside]])
            beside += step
    return found
