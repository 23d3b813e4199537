"""Checks that the shares and numbers of days in a clause's wording match those in its rule."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from fractions import Fraction

from bot.rules.facts.problems import Path
from bot.rules.lint.remarks import Remark, remark
from bot.rules.schema.basics import SHARE, Said
from bot.rules.schema.form import TermsForm
from bot.rules.schema.rule_slots import ConditionForm
from bot.rules.terms.checking import rules_of
from bot.rules.terms.checking_rules import parts_of

_DENOMINATORS = {"half": 2, "third": 3, "quarter": 4}
_NUMBER_WORDS = (
    *("one", "two", "three", "four", "five", "six", "seven"),
    *("eight", "nine", "ten", "eleven", "twelve", "thirteen", "fourteen"),
)
_NUMBER_BY_WORD: Mapping[str, int] = {word: n for n, word in enumerate(_NUMBER_WORDS, start=1)} | {"a": 1, "an": 1}
_NUMBER = "|".join((*_NUMBER_BY_WORD, r"\d{1,3}"))
_FRACTION = re.compile(rf"\b(?:({_NUMBER})[ -])?(half|third|quarter)s?\b", re.IGNORECASE)
_PERCENT = re.compile(r"\b(\d{1,3}) ?(?:%|per ?cent\b)", re.IGNORECASE)
_DAYS = re.compile(rf"\b({_NUMBER})(?: \(\d{{1,3}}\))? (?:(?:clear|working|calendar) )*(day|week)s?\b", re.IGNORECASE)
_NOTICE_KEYS = ("clear_days", "days", "working_days")
_DUE_KEYS = ("days_before", "clear_days_before", "days_after")


def numbers(form: TermsForm) -> Iterator[Remark]:
    """Report a rule whose share or number of days matches none of those in its clause's wording."""
    for path, rule in rules_of(form):
        worded_shares, required = _parse_shares(rule.words), tuple(_list_required_shares(rule.rule, (*path, "rule")))
        if worded_shares and not any(share in worded_shares for _, share in required):
            for share_path, share in required:
                yield remark(
                    "share-differs", share_path, rule.clause, words=_join_phrases(worded_shares), share=str(share)
                )
    for path, slot, days in _list_periods(form):
        worded_days = _parse_days(slot.words)
        if worded_days and days not in worded_days:
            yield remark("days-differ", path, slot.clause, words=_join_phrases(worded_days), days=days)


def _join_phrases(phrases: Mapping[Fraction, str] | Mapping[int, str]) -> str:
    return ", ".join(phrases.values())


def _parse_shares(words: str) -> dict[Fraction, str]:
    """Map each share mentioned in the text to the phrase that mentions it."""
    fractions = {
        Fraction(_parse_number(match[1]), _DENOMINATORS[match[2].lower()]): match[0]
        for match in _FRACTION.finditer(words)
    }
    return fractions | {Fraction(int(match[1]), 100): match[0] for match in _PERCENT.finditer(words)}


def _parse_days(words: str) -> dict[int, str]:
    """Map each number of days mentioned in the text to its phrase, counting a week as seven days."""
    return {
        _parse_number(match[1]) * (7 if match[2].lower() == "week" else 1): match[0] for match in _DAYS.finditer(words)
    }


def _parse_number(word: str | None) -> int:
    if word is None:
        return 1
    return int(word) if word.isdigit() else _NUMBER_BY_WORD[word.lower()]


def _list_required_shares(condition: ConditionForm, path: Path) -> Iterator[tuple[Path, Fraction]]:
    """Yield the path and value of each minimum share in a condition."""
    for threshold in (condition.at_least, condition.more_than):
        if isinstance(threshold, str) and (match := SHARE.fullmatch(threshold)) and match[1]:
            yield path, Fraction(threshold)
    for step, part in parts_of(condition):
        yield from _list_required_shares(part, (*path, *step))


def _list_periods(form: TermsForm) -> Iterator[tuple[Path, Said, int]]:
    """Yield each period in the terms: its path, the slot that holds its wording, and its length in days."""
    for name, kind in form.meetings.kinds.items():
        for key in _NOTICE_KEYS:
            if (days := getattr(kind, key)) is not None:
                yield ("meetings", "kinds", name, key), kind.notice_by or kind, days
    for index, duty in enumerate(form.duties):
        for key in _DUE_KEYS:
            if (days := getattr(duty.due, key)) is not None:
                yield ("duties", index, "due", key), duty, days
