"""Checks that shares, periods and frequencies are counted as the wording of their clauses says."""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from fractions import Fraction

from bot.rules.facts.problems import Path
from bot.rules.lint.remarks import Remark, remark
from bot.rules.parsing.numbers import ENGLISH_NUMBERS
from bot.rules.schema.basics import SHARE, Said
from bot.rules.schema.calendar import RHYTHM_WAYS, NoticeForm, RhythmForm
from bot.rules.schema.counting import ConditionForm
from bot.rules.schema.form import TermsForm
from bot.rules.terms.checking import rules_of
from bot.rules.terms.checking_rules import parts_of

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

_NOTICE_KEYS = ("clear_days", "days", "working_days")
_DUE_KEYS = ("days_before", "clear_days_before", "working_days_before", "days_after", "working_days_after")
_MONTHS_IN_YEAR = 12

_DENOMINATORS = {"half": 2, "third": 3, "quarter": 4}
_FRACTION = re.compile(rf"\b(?:({NUMBER})[ -])?(half|third|quarter)s?\b", re.IGNORECASE)
_PERCENT = re.compile(r"\b(\d{1,3}) ?(?:%|per ?cent\b)", re.IGNORECASE)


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


@dataclass(frozen=True, slots=True, kw_only=True)
class _Period:
    """A number of days in the terms, at `path`, with the `slot` that holds its wording."""

    path: Path
    slot: Said
    days: int
    is_working: bool

    @property
    def key(self) -> str:
        return str(self.path[-1])

    @property
    def is_clear(self) -> bool:
        return self.key in {"clear_days", "working_days", "clear_days_before"}

    def is_same_as(self, worded: WordedPeriod) -> bool:
        """Return whether the numbers differ only because one side counts clear days: 8 clear days are 9 days."""
        if self.key.endswith("_after") or self.is_working != worded.is_working:
            return False
        if worded.is_clear:
            return not self.is_clear and self.days == worded.days + 1
        return self.is_clear and self.is_working and self.days == worded.days - 1


def check_periods(form: TermsForm) -> Iterator[Remark]:
    """Report each period or frequency whose number or unit matches none of those in its clause's wording."""
    for period in _list_periods(form):
        yield from _check_period(period)
    if form.meetings.rhythm is not None:
        yield from _check_frequency(form.meetings.rhythm)


def _check_period(period: _Period) -> Iterator[Remark]:
    slot, worded = period.slot, list(find_periods(period.slot.words))
    if not worded or any(period.is_same_as(phrase) for phrase in worded):
        return
    matching = [phrase for phrase in worded if phrase.days == period.days]
    words = ", ".join(dict.fromkeys(phrase.phrase for phrase in matching or worded))
    if not matching:
        yield remark("days-differ", period.path, slot.clause, words=words, days=period.days)
    elif not slot.reading and (kind := _compare_units(period, matching)):
        yield remark(kind, period.path, slot.clause, words=words, key=period.key, days=period.days)


def _compare_units(period: _Period, matching: list[WordedPeriod]) -> str:
    """Return the kind of remark for a period that has its clause's number but another unit, or "" if they agree."""
    if not period.is_working and all(phrase.is_working for phrase in matching):
        return "working-days-worded"
    if period.is_working and not mentions_days_off(period.slot.words):
        if not period.key.startswith("clear_"):
            return "working-days-unworded"
        if period.path[0] != "meetings":
            return "clear-days-shared"
    if period.key == "working_days" and not any(phrase.is_clear for phrase in matching):
        return "working-days-clear"
    if not period.is_clear and not period.key.endswith("_after") and all(phrase.is_clear for phrase in matching):
        return "clear-days-worded"
    return ""


def _list_periods(form: TermsForm) -> Iterator[_Period]:
    clear_are_working = form.meetings.clear_days == "working"
    notices: list[tuple[Path, NoticeForm, Said]] = [
        (("meetings", "kinds", name), kind, kind.notice_by or kind) for name, kind in form.meetings.kinds.items()
    ]
    notices += [
        (("classes", index, "notice"), kind.notice, kind.notice)
        for index, kind in enumerate(form.classes)
        if kind.notice is not None
    ]
    for path, notice, slot in notices:
        for key in _NOTICE_KEYS:
            if (days := getattr(notice, key)) is not None:
                is_working = notice.working or _counts_working_days(key, clear_are_working=clear_are_working)
                yield _Period(path=(*path, key), slot=slot, days=days, is_working=is_working)
    for index, duty in enumerate(form.duties):
        if (key := duty.due.way) in _DUE_KEYS:
            is_working = _counts_working_days(key, clear_are_working=clear_are_working)
            yield _Period(
                path=("duties", index, "due", key), slot=duty, days=getattr(duty.due, key), is_working=is_working
            )


def _counts_working_days(key: str, *, clear_are_working: bool) -> bool:
    return key.startswith("working_") or (clear_are_working and key.startswith("clear_"))


def _check_frequency(rhythm: RhythmForm) -> Iterator[Remark]:
    if rhythm.reading:
        return
    key = next(way for way in RHYTHM_WAYS if getattr(rhythm, way) is not None)
    worded, value = find_frequencies(rhythm.words), getattr(rhythm, key)
    phrases = list(worded.values())
    if rhythm.in_months is not None:
        months, value = find_months(rhythm.words), list(rhythm.in_months)
        agrees, phrases = months.keys() == set(value), list(months.values())
    else:
        agrees = (key, value) in worded or _is_yearly_equivalent(rhythm, worded)
    if phrases and not agrees:
        path = ("meetings", "rhythm", key)
        yield remark("rhythm-differs", path, rhythm.clause, words=", ".join(phrases), rule=f"{key}: {value}")


def _is_yearly_equivalent(rhythm: RhythmForm, worded: dict[tuple[str, int], str]) -> bool:
    """Return whether the rule is "quarterly" as four times a year, or "once a year" as every 12 months."""
    if rhythm.every_months == _MONTHS_IN_YEAR:
        return ("times_a_year", 1) in worded
    return rhythm.times_a_year == _MONTHS_IN_YEAR // 3 and worded.get(("every_months", 3), "").lower() == "quarterly"


def numbers(form: TermsForm) -> Iterator[Remark]:
    """Report a rule whose share or number of days matches none of those in its clause's wording."""
    for path, rule in rules_of(form):
        worded_shares, required = _parse_shares(rule.words), tuple(_list_required_shares(rule.rule, (*path, "rule")))
        if worded_shares and not any(share in worded_shares for _, share in required):
            for share_path, share in required:
                yield remark(
                    "share-differs", share_path, rule.clause, words=", ".join(worded_shares.values()), share=str(share)
                )
    yield from check_periods(form)


def _parse_shares(words: str) -> dict[Fraction, str]:
    """Map each share mentioned in the text to the phrase that mentions it."""
    fractions = {
        Fraction(parse_number(match[1]), _DENOMINATORS[match[2].lower()]): match[0]
        for match in _FRACTION.finditer(words)
    }
    return fractions | {Fraction(int(match[1]), 100): match[0] for match in _PERCENT.finditer(words)}


def _list_required_shares(condition: ConditionForm, path: Path) -> Iterator[tuple[Path, Fraction]]:
    """Yield the path and value of each minimum share in a condition."""
    for threshold in (condition.at_least, condition.more_than):
        if isinstance(threshold, str) and (match := SHARE.fullmatch(threshold)) and match[1]:
            yield path, Fraction(threshold)
    for step, part in parts_of(condition):
        yield from _list_required_shares(part, (*path, *step))
