"""What a decision commits: a sum that agrees with its words, or nothing, and then somebody has said so."""

from __future__ import annotations

import re
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding
from bot.rules.parsing.numbers import SCALES, WORDS
from bot.rules.parsing.sums import POUNDS, Unclear, sum_typed
from bot.services.common.fields import clean_text, parse_amount, unclear

if TYPE_CHECKING:
    from collections.abc import Iterator

    from bot.rules.terms.parts import DecisionClass, Terms
    from bot.services.decisions.proposal import OpenDecision

MONEY = "money"
"""The field in which somebody says whether a decision commits money; asked only where that is in doubt."""
NONE, SOME = "none", "some"
FIGURES = 3
"""A bare number after “pay” with so many is a sum, and no count of people or things."""

_PART = r"(?:\d+ ?)?(?:[13]/[24]\b|[½¼¾])"
_FIGURE = rf"(?:{_PART}|\d{{1,3}}(?: \d{{3}}){{1,3}}\b(?:\.\d\d)?|\d[\d,.]*)"
_LARGE = r"(?!(?:19|20)\d\d\b)(?:\d{1,3}(?:[ ,]\d{3})+|\d{3,})(?:\.\d\d)?\b"
"""A figure of three digits at least that is no year."""
_MANY = "|".join(sorted(SCALES, key=len, reverse=True))
_OTHERS = r"(?:euros?|EUR|ewros?|dollars?|USD|doleri)"
_MONIES = rf"(?:{POUNDS}|{_OTHERS})"
_WORD = f"(?:{'|'.join(sorted(WORDS, key=len, reverse=True))})"
_WORDS = rf"(?:{_WORD},?[ -](?:(?:and|an?|ac) )?)*{_WORD}"
_TIME = r"(?:minutes?|hours?|days?|weeks?|months?|years?|munud|awr|diwrnod|wythnos|mis|mlynedd)"
_PAYING = r"(?:pay|spend|grant|award|give|transfer|lend|fund|talu|gwario|rhoi|benthyca)(?:s|ing)?"
_TO_WHOM = r"(?=$|\s*[^\w\s]|\s*\n| (?:to|for|an?|each|per|from|by|now|this|next|every|i|ar|am|yr?|bob)\b)"
"""After a sum, and not after a number of people or things."""
_MONEY = re.compile(
    rf"(?:[£€$]|\bGBP) ?{_FIGURE}(?: ?(?:{_MANY})\b)?"
    rf"|\b{_FIGURE}(?: ?(?:{_MANY}))?(?: o)? ?{_MONIES}\b"
    rf"|\b{_WORDS}(?: o)?[ -]{_MONIES}\b"
    r"|\b(?:half|quarter of) an? million\b|\bhanner miliwn\b"
    r"|\b\d+(?:[.,]\d+)?(?:[km]| ?grand)\b"
    r"|\b(?:pay|spend|grant|award|cost|talu|gwario|costio)(?:s|ing)?(?: (?:up to|out|about|hyd at|tua))?"
    rf" {_FIGURE}(?: ?(?:{_MANY})\b)?(?![\d,.]|(?: ?(?:{_MANY}))?(?: o)? ?{_MONIES}\b| {_TIME}\b)"
    rf"|\b{_PAYING}(?: [^\W\d]+){{0,3}} {_LARGE}{_TO_WHOM}"
    rf"|\b(?:budget|sum|grant|fund|fee|price|costs?|cyllideb|swm|ffi|pris)(?: of| o| is|:) {_LARGE}",
    re.IGNORECASE,
)
_IN_POUNDS = re.compile(rf"£|GBP|{POUNDS}\b", re.IGNORECASE)
_IN_OTHERS = re.compile(rf"[€$]|{_OTHERS}\b", re.IGNORECASE)
GARBLED = "garbled"
_UP_TO = re.compile(rf" ?[-–—] ?{_FIGURE} ?(?:{_MANY})\b", re.IGNORECASE)
"""After £2, as in £2-3k: two pounds, or two thousand."""
_SMALL = re.compile(r"(?<![\d,.])\d{1,3}(?:\.\d)?$")
_READ = re.compile(rf"({_FIGURE}) ?({_MANY})?\b", re.IGNORECASE)


def money_named(text: str) -> str:
    """The first sum of money that cleaned words name (£500, 2,000 pounds, 50k, pay 300), or nothing."""
    found = _MONEY.search(text)
    return "" if found is None else found[0].rstrip(".,")


def pounds_named(text: str) -> dict[str, int]:
    """The sums in pounds that cleaned words name and that can be read, each as it is written, in pence."""
    return {written: worth for written, worth in _sums(text) if isinstance(worth, int)}


def garbled(text: str) -> str:
    """The first sum in pounds in cleaned words that cannot be read for sure (£50.000, £2 mil), or nothing."""
    return next((written for written, worth in _sums(text) if worth == GARBLED or isinstance(worth, Unclear)), "")


def _sums(text: str) -> Iterator[tuple[str, int | Unclear | str]]:
    """Each sum as it is written with what it comes to; "" for what is in other money, or perhaps no money at all."""
    read = 0
    for found in _MONEY.finditer(text):
        written = found[0].rstrip(".,")
        if (rest := _UP_TO.match(text, found.end())) and _SMALL.search(written):
            read = rest.end()
            yield written + rest[0], GARBLED
        elif found.start() >= read:
            yield written, _worth(written)


def _worth(written: str) -> int | Unclear | str:
    read, in_pounds = _READ.search(written), _IN_POUNDS.search(written) is not None
    if _IN_OTHERS.search(written) or (read is None and not in_pounds):
        return ""
    worth = sum_typed(written if read is None else written[read.start() :])
    if worth is None:
        return GARBLED if in_pounds and read is not None else ""
    many = "" if read is None else (read[2] or "").lower()
    large = read is None or many not in ("", "m") or sum(figure.isdigit() for figure in read[1]) >= FIGURES
    return worth if large or in_pounds else ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Before:
    """What has been said of the matter before: a sum may be named there as well."""

    words: str
    said_of: str = ""
    """The decision (its reference) of which a member said that it commits money."""


def class_and_amount(terms: Terms, form: OpenDecision, before: Before, errors: dict[str, Finding]) -> int | None:
    """The amount in pence; 0 where somebody said that no money is committed, None where nobody was asked."""
    typed = form.amount.strip()
    amount = parse_amount(typed) if typed else None
    if isinstance(amount, Finding):
        errors["amount"] = amount
        amount = None
    chosen = terms.classes.get(form.decision_class)
    if chosen is None:
        facts = {"classes": tuple(terms.classes)}
        errors["class"] = Finding(code="class-unknown", met=False, facts=facts, reading="entry")
        return amount
    if chosen.needs_plan_line and not clean_text(form.plan_line):
        errors["plan_line"] = Finding(code="plan-line-empty", clause=chosen.clause, met=False, reading="entry")
    if chosen.financial:
        if "amount" not in errors and (wrong := _wrong_amount(chosen, form, amount)) is not None:
            errors["amount"] = wrong
        for field, words in (("title", form.title), ("text", form.text)):
            if (sum_named := garbled(clean_text(words, lines=True))) and field not in errors:
                errors[field] = _unread(sum_named, chosen.clause)
        return amount
    if not any(one.financial for one in terms.classes.values()):
        return amount
    errors |= _money_unsaid(terms, chosen, form, before, committed=bool(amount) or form.money == SOME)
    return 0 if form.money == NONE else None


def _wrong_amount(chosen: DecisionClass, form: OpenDecision, amount: int | None) -> Finding | None:
    """Why this is not the sum of a decision about money: none, nothing, or another than its own words name.

    The words that are voted on say the sum, the largest where they name several, so that nobody signs for another one.
    """
    if not amount:
        code = "amount-missing" if amount is None else "amount-zero"
        return Finding(code=code, clause=chosen.clause, met=False, reading="entry")
    named = pounds_named(clean_text(f"{form.title}\n{form.text}", lines=True)) or pounds_named(clean_text(form.reason))
    if not named or amount == max(named.values()):
        return None
    code = "amount-not-the-largest" if amount in named.values() else "amount-not-in-words"
    facts = {"named": max(named, key=lambda one: named[one]), "typed": clean_text(form.amount)}
    return Finding(code=code, clause=chosen.clause, met=False, facts=facts, reading="entry")


def _money_unsaid(
    terms: Terms, chosen: DecisionClass, form: OpenDecision, before: Before, *, committed: bool
) -> dict[str, Finding]:
    """What is wrong with a class for matters without money, by field.

    Where a sum is named, or a member has said it of the matter, somebody must say that none is committed. Where one
    person decides, nobody else could object to that: it is always asked, and a sum that is named is taken for one that
    is committed. Nor could anybody where all agree at once: that is put to the vote.
    """
    financial = tuple(name for name, one in terms.classes.items() if one.financial)
    if committed:
        return {"class": _not_so(code="class-has-no-money", clause=chosen.clause, classes=financial)}
    own_words = f"{form.title}\n{form.text}\n{form.reason}"
    named = money_named(clean_text(f"{own_words}\n{before.words}", lines=True))
    rule = terms.channels.get(form.channel)
    alone = rule is not None and rule.alone
    doubtful = bool(named or before.said_of)
    if not financial or not (doubtful or alone):
        return {}
    clause, facts = chosen.clause, {"named": named}
    if before.said_of and not named:
        facts["ref"] = before.said_of
    if doubtful and alone:
        by = terms.signature.alone.clause if terms.signature else ""
        code = "class-names-money" if money_named(clean_text(own_words, lines=True)) else "class-earlier-money"
        why = _not_so(code=code if named else "class-said-money", clause=by or clause, **facts)
        return {"class": why}
    if form.money != NONE:
        return {MONEY: _not_so(code="money-unsaid", clause=clause, **facts)}
    if doubtful and form.agreed:
        why = _not_so(code="class-agreed-names-money" if named else "class-agreed-said-money", clause=clause, **facts)
        return {"consensus": why}
    return {}


def _unread(written: str, clause: str) -> Finding:
    """That a sum cannot be read, or what the two are that it can mean."""
    worth = _worth(written)
    if isinstance(worth, Unclear):
        return replace(unclear(written, worth), clause=clause)
    return _not_so(code="amount-garbled", clause=clause, named=written)


def _not_so(*, code: str, clause: str, **facts: str | tuple[str, ...]) -> Finding:
    return Finding(code=code, clause=clause, met=False, facts=facts, reading="entry")
