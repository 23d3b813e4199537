"""Validate the values that a body gives for blanks, and apply its choices between readings of a clause."""

import copy
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date
from typing import Any

from bot.rules.facts.problems import Problem, near
from bot.rules.schema.basics import AnswerForm, BlankForm, BlankRef, Reading
from bot.rules.schema.counting import ConditionForm
from bot.rules.schema.form import TermsForm
from bot.rules.terms.checking_rules import unknown
from bot.rules.terms.parts import Blank, FillValue, Seat

NO_ORGANISATION = "none"
"""The value of an organisation blank that means no organisation."""


def fill_problems(form: TermsForm, fill: Mapping[str, object]) -> Iterator[Problem]:
    """Yield the problems with values for blanks: unknown names, wrong types, and seats that do not exist."""
    blanks = {blank.name: blank for blank in form.blanks}
    for name, value in fill.items():
        path = ("fill", name)
        if name not in blanks:
            yield Problem(path, "is not a known blank", name, near(name, blanks))
        else:
            yield from (replace(problem, path=path) for problem in _check_value(form, blanks[name], value))
    held = [fill.get(office.seat.blank) for office in form.offices if isinstance(office.seat, BlankRef)]
    for seat_id in {str(seat) for seat in held if seat is not None and held.count(seat) > 1}:
        yield Problem(("fill",), "two offices need two different roles", seat_id)


def _check_value(form: TermsForm, blank: BlankForm, value: object) -> Iterator[Problem]:
    if blank.kind == "number":
        yield from _check_number(blank, value, len(form.seats))
    elif blank.kind == "date":
        if filled_date(value) is None:
            yield Problem((), "must be a date such as 2026-01-31", str(value)[:60])
    elif not isinstance(value, str | int) or isinstance(value, bool) or not str(value).strip():
        yield Problem((), "must be text")
    elif (known := _list_valid_values(form, blank)) is not None and value not in known[1]:
        yield Problem((), known[0], str(value), near(value, known[1]))


def _list_valid_values(form: TermsForm, blank: BlankForm) -> tuple[str, Sequence[str]] | None:
    """Return the error message and the valid values for a seat, organisation or choice blank, or else None."""
    if blank.kind == "seat":
        return "is not a known role", [seat.id for seat in form.seats]
    if blank.kind == "organisation":
        return "is not a known organisation", [
            NO_ORGANISATION,
            *(organisation.id for organisation in form.organisations),
        ]
    if blank.kind == "choice":
        answers = [answer.name for answer in blank.answers]
        return "must be one of: " + ", ".join(answers), answers
    return None


def _check_number(blank: BlankForm, value: object, members: int) -> Iterator[Problem]:
    most = members if blank.at_most == "members" else blank.at_most
    if not isinstance(value, int) or isinstance(value, bool):
        yield Problem((), "must be a whole number", str(value)[:60])
    elif blank.at_least is not None and value < blank.at_least:
        yield Problem((), f"must be at least {blank.at_least}", str(value))
    elif most is not None and value > most:
        yield Problem((), f"must be at most {most}", str(value))


def filled_date(value: object) -> date | None:
    """Convert a date or an ISO date string to a date. Return None for anything else."""
    if isinstance(value, date):
        return value
    try:
        return date.fromisoformat(value) if isinstance(value, str) else None
    except ValueError:
        return None


def confirmed(blank: Blank, form: BlankForm, most: int, *, plain: bool) -> Iterator[Problem]:
    """Yield a problem if the number that the body confirmed in a blank conflicts with the terms.

    A quorum may be from the proposed number up to `most`. With `plain`, the number is the votes needed to carry a
    decision, which the body may set from 1 to `most`. Any other number must equal the proposed one.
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
    """Return a blank's value as text, a number or a date, or None if it is unfilled."""
    value = fill.get(form.name)
    if value is None:
        return None
    if form.kind == "date":
        return filled_date(value)
    return value if isinstance(value, int) else str(value)


def organisation_named(ref: str | BlankRef, fill: Mapping[str, object]) -> Sequence[str]:
    """Return the organisation that a seat names, directly or through a blank, as a sequence of one or none."""
    if isinstance(ref, str):
        return (ref,)
    value = fill.get(ref.blank)
    return () if value in {None, NO_ORGANISATION} else (str(value),)


def counts_votes(rule: ConditionForm) -> bool:
    """Return whether a voting rule only compares the votes for, with no filter or count per organisation."""
    return rule.count == "for" and rule.who is None and rule.each is None and rule.each_organisation_at_most is None


def own_numbers(form: TermsForm, blanks: Iterable[Blank]) -> dict[str, str]:
    """Map each decision class whose number of votes needed the body has changed to the blank with that number.

    Classes with an identical voting rule share the number.
    """
    differing = {
        entry.name for entry in blanks if entry.proposed is not None and entry.value not in {None, entry.proposed}
    }
    votes = {decision_class.id: decision_class.vote for decision_class in form.classes}
    own = {entry.confirms: entry.name for entry in form.blanks if entry.name in differing and entry.confirms in votes}
    return {name: blank for kind, blank in own.items() for name, vote in votes.items() if vote == votes[kind]}


def filled_with(blank: Blank, seats: Iterable[Seat], organisations: Mapping[str, str]) -> str:
    """Return a blank's value for display: the title of a seat, organisation or answer, or an ISO date.

    An unfilled blank gives "", except that a choice gives its first answer.
    """
    value = "" if blank.value is None else str(blank.value)
    if blank.kind == "choice":
        return blank.answers.get(value) or next(iter(blank.answers.values()), "")
    titles = {seat.id: seat.shown_title for seat in seats} | dict(organisations)
    return titles.get(value, value) if blank.kind in {"seat", "organisation"} else value


def answer_to(blank: BlankForm, fill: Mapping[str, object]) -> AnswerForm | None:
    """Return the body's answer to a `choice` blank, by default the first, or None if the blank has no answers."""
    chosen = (answer for answer in blank.answers if answer.name == fill.get(blank.name))
    return next(chosen, blank.answers[0]) if blank.answers else None


def as_chosen(form: TermsForm, data: Mapping[str, Any], fill: Mapping[str, object]) -> Mapping[str, Any]:
    """Return the raw terms with the settings of the body's chosen answers applied. `data` is not modified."""
    answers = [(blank, answer_to(blank, fill)) for blank in form.blanks]
    others = [(blank, answer) for blank, answer in answers if answer is not None and answer is not blank.answers[0]]
    settings = [setting for _, answer in others for setting in answer.instead.items()]
    settings += [(f"{section}.clause", "") for section in _list_uncited(form, fill)]
    if not others and not settings:
        return data
    updated = copy.deepcopy(dict(data))
    for path, value in settings:
        *steps, last = path.split(".")
        place = place_in(updated, steps)
        if isinstance(place, dict):
            place[last] = copy.deepcopy(value)
    return updated


def _list_uncited(form: TermsForm, fill: Mapping[str, object]) -> list[str]:
    """Return the sections in which an answer that the body gave itself departs from the clause."""
    answers = {blank.name: answer for blank in form.blanks if (answer := answer_to(blank, fill)) is not None}
    given = (answer for name, answer in answers.items() if name in fill)
    return [path for answer in given for other in answers.values() for path in answer.uncited_with.get(other.name, ())]


def readings_of(form: TermsForm, fill: Mapping[str, object]) -> dict[str, Reading]:
    """Return the readings in force by name, without those that belong to answers the body did not choose."""
    chosen = {answer.reading for blank in form.blanks if (answer := answer_to(blank, fill)) is not None}
    others = {answer.reading for blank in form.blanks for answer in blank.answers} - chosen
    return {reading.name: reading for reading in form.readings if reading.name not in others}


def answer_problems(form: TermsForm) -> Iterator[Problem]:
    """Yield a problem for a choice without answers, answers on another kind of blank, or an unknown reading."""
    for at, blank in enumerate(form.blanks):
        if (blank.kind == "choice") is not bool(blank.answers):
            yield Problem(("blanks", at, "answers"), "are required for a choice, and allowed only there", blank.name)
        for number, answer in enumerate(blank.answers):
            if answer.reading:
                names = (reading.name for reading in form.readings)
                yield from unknown(("blanks", at, "answers", number, "reading"), answer.reading, names, "reading")


def place_in(data: Any, steps: list[str]) -> Any:
    """Return the value at a path in the raw terms, or None. A step into a list is an index, an ID or a name."""
    node = data
    for step in steps:
        if isinstance(node, list) and step.isdigit():
            node = node[int(step)] if int(step) < len(node) else None
        elif isinstance(node, list):
            named = (
                entry for entry in node if isinstance(entry, Mapping) and step in {entry.get("id"), entry.get("name")}
            )
            node = next(named, None)
        else:
            node = node.get(step) if isinstance(node, Mapping) else None
    return node
