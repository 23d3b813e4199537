"""Fills the blanks of terms: checks the values that a body gave, and puts them in their kind."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date

from bot.rules.facts.problems import Problem, near
from bot.rules.schema.basics import BlankRef
from bot.rules.schema.blank_slots import BlankForm
from bot.rules.schema.form import TermsForm
from bot.rules.schema.rule_slots import ConditionForm
from bot.rules.terms.blanks import Blank, FillValue
from bot.rules.terms.seats import Seat

NO_ORGANISATION = "none"
"""What fills a blank for an organisation when there is to be none."""


def fill_problems(form: TermsForm, fill: Mapping[str, object]) -> Iterator[Problem]:
    """What is wrong with the values that fill blanks: unknown names, wrong kinds, seats that do not exist."""
    blanks = {blank.name: blank for blank in form.blanks}
    for name, value in fill.items():
        path = ("fill", name)
        if name not in blanks:
            yield Problem(path, "is not a known blank", name, near(name, blanks))
        else:
            yield from (replace(one, path=path) for one in _unfit(form, blanks[name], value))
    held = [fill.get(one.seat.blank) for one in form.offices if isinstance(one.seat, BlankRef)]
    for one in {str(seat) for seat in held if seat is not None and held.count(seat) > 1}:
        yield Problem(("fill",), "two offices need two different roles", one)


def _unfit(form: TermsForm, blank: BlankForm, value: object) -> Iterator[Problem]:
    if blank.kind == "number":
        yield from _unfit_number(blank, value, len(form.seats))
    elif blank.kind == "date":
        if filled_date(value) is None:
            yield Problem((), "must be a date such as 2026-01-31", str(value)[:60])
    elif not isinstance(value, str | int) or isinstance(value, bool) or not str(value).strip():
        yield Problem((), "must be text")
    elif (known := _known(form, blank)) is not None and value not in known[1]:
        yield Problem((), known[0], str(value), near(value, known[1]))


def _known(form: TermsForm, blank: BlankForm) -> tuple[str, Sequence[str]] | None:
    """What can fill a blank that names something, after the words for what is nothing of the kind."""
    if blank.kind == "seat":
        return "is not a known role", [seat.id for seat in form.seats]
    if blank.kind == "organisation":
        return "is not a known organisation", [NO_ORGANISATION, *(one.id for one in form.organisations)]
    if blank.kind == "choice":
        answers = [one.name for one in blank.answers]
        return "must be one of: " + ", ".join(answers), answers
    return None


def _unfit_number(blank: BlankForm, value: object, members: int) -> Iterator[Problem]:
    most = members if blank.at_most == "members" else blank.at_most
    if not isinstance(value, int) or isinstance(value, bool):
        yield Problem((), "must be a whole number", str(value)[:60])
    elif blank.at_least is not None and value < blank.at_least:
        yield Problem((), f"must be at least {blank.at_least}", str(value))
    elif most is not None and value > most:
        yield Problem((), f"must be at most {most}", str(value))


def filled_date(value: object) -> date | None:
    """The day that a value names, as a date or as text."""
    if isinstance(value, date):
        return value
    try:
        return date.fromisoformat(value) if isinstance(value, str) else None
    except ValueError:
        return None


def confirmed(blank: Blank, form: BlankForm, most: int, *, plain: bool) -> Iterator[Problem]:
    """A problem when a number that the body confirmed cannot be: a quorum out of bounds, or members without a seat.

    `plain`: it is the number of votes that carry a decision, which is the body's own to say.
    """
    if blank.proposed is None or not isinstance(blank.value, int):
        return
    path = ("fill", blank.name)
    if form.confirms == "quorum" or plain:
        least = 1 if plain else blank.proposed
        if not least <= blank.value <= most:
            yield Problem(path, f"must be from {least} to {most}, as the clause requires", str(blank.value))
    elif blank.value != blank.proposed:
        yield Problem(path, f"must be {blank.proposed}, as the clause requires", str(blank.value))


def filled(form: BlankForm, fill: Mapping[str, object]) -> FillValue | None:
    """The value of a blank as text, number or day, as its kind asks; None while it is open."""
    value = fill.get(form.name)
    if value is None:
        return None
    if form.kind == "date":
        return filled_date(value)
    return value if isinstance(value, int) else str(value)


def organisation_named(ref: str | BlankRef, fill: Mapping[str, object]) -> Sequence[str]:
    """The organisation that a seat names, directly or through a blank; none while the blank is open."""
    if isinstance(ref, str):
        return (ref,)
    value = fill.get(ref.blank)
    return () if value in {None, NO_ORGANISATION} else (str(value),)


def counts_votes(rule: ConditionForm) -> bool:
    """Whether what carries a decision is a number of votes for, and nothing besides."""
    return rule.count == "for" and rule.who is None and rule.each is None and rule.each_organisation_at_most is None


def own_numbers(form: TermsForm, blanks: Iterable[Blank]) -> dict[str, str]:
    """By class of decisions: the blank with the number that the body itself has set for what carries a vote.

    A class whose vote the terms put in the same words has the same number.
    """
    differing = {one.name for one in blanks if one.proposed is not None and one.value not in {None, one.proposed}}
    votes = {one.id: one.vote for one in form.classes}
    own = {one.confirms: one.name for one in form.blanks if one.name in differing and one.confirms in votes}
    return {name: blank for kind, blank in own.items() for name, vote in votes.items() if vote == votes[kind]}


def filled_with(blank: Blank, seats: Iterable[Seat], organisations: Mapping[str, str]) -> str:
    """What fills a blank, as people call it: a seat or an organisation by its title, a day in ISO form; "" if open."""
    value = "" if blank.value is None else str(blank.value)
    if blank.kind == "choice":
        return blank.answers.get(value) or next(iter(blank.answers.values()), "")
    titles = {seat.id: seat.title for seat in seats} | dict(organisations)
    return titles.get(value, value) if blank.kind in {"seat", "organisation"} else value
