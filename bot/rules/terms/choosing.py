"""Doubtful points that a body reads in its own way: the terms as they stand with the answers that it has chosen."""

from __future__ import annotations

import copy
from collections.abc import Iterator, Mapping
from typing import Any

from bot.rules.facts.problems import Problem
from bot.rules.schema.blank_slots import AnswerForm, BlankForm, Reading
from bot.rules.schema.form import TermsForm
from bot.rules.terms.checking_rules import unknown


def answer_to(blank: BlankForm, fill: Mapping[str, object]) -> AnswerForm | None:
    """How a doubtful point is read: as the body has chosen, else by the first answer; None: it is no such point."""
    chosen = (one for one in blank.answers if one.name == fill.get(blank.name))
    return next(chosen, blank.answers[0]) if blank.answers else None


def as_chosen(form: TermsForm, data: Mapping[str, Any], fill: Mapping[str, object]) -> Mapping[str, Any]:
    """The data of the terms with what the body's answers set in them."""
    answers = [(blank, answer_to(blank, fill)) for blank in form.blanks]
    others = [(blank, answer) for blank, answer in answers if answer is not None and answer is not blank.answers[0]]
    if not others:
        return data
    read = copy.deepcopy(dict(data))
    for _, answer in others:
        for way, value in answer.instead.items():
            *steps, last = way.split(".")
            place = place_in(read, steps)
            if isinstance(place, dict):
                place[last] = copy.deepcopy(value)
    return read


def readings_of(form: TermsForm, fill: Mapping[str, object]) -> dict[str, Reading]:
    """How doubtful points are read, by name; without the readings that the body has not chosen."""
    chosen = {answer.reading for blank in form.blanks if (answer := answer_to(blank, fill)) is not None}
    others = {answer.reading for blank in form.blanks for answer in blank.answers} - chosen
    return {one.name: one for one in form.readings if one.name not in others}


def answer_problems(form: TermsForm) -> Iterator[Problem]:
    """Choices without answers, answers without a choice, and readings that are none."""
    for at, blank in enumerate(form.blanks):
        if (blank.kind == "choice") is not bool(blank.answers):
            yield Problem(("blanks", at, "answers"), "are required for a choice, and allowed only there", blank.name)
        for number, answer in enumerate(blank.answers):
            if answer.reading:
                names = (one.name for one in form.readings)
                yield from unknown(("blanks", at, "answers", number, "reading"), answer.reading, names, "reading")


def place_in(data: Any, steps: list[str]) -> Any:
    """What stands at the end of a way through the terms, by keys, ids, names and places; None: nothing does."""
    here = data
    for step in steps:
        if isinstance(here, list) and step.isdigit():
            here = here[int(step)] if int(step) < len(here) else None
        elif isinstance(here, list):
            named = (one for one in here if isinstance(one, Mapping) and step in {one.get("id"), one.get("name")})
            here = next(named, None)
        else:
            here = here.get(step) if isinstance(here, Mapping) else None
    return here
