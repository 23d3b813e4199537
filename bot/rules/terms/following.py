"""Carry the values of blanks over to changed terms, and update the numbers that are derived from the terms."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from bot.rules.facts.problems import Problem
from bot.rules.terms.choosing import place_in
from bot.rules.terms.reading import TermsError, read_terms


def proposed(data: Mapping[str, Any], fill: Mapping[str, object]) -> dict[str, int]:
    """Return the numbers that the terms propose for their blanks, given the other values in `fill`.

    Return an empty mapping if the terms cannot be read.
    """
    try:
        confirming = {blank.name for blank in read_terms(data).blanks if blank.proposed is not None}
        terms = read_terms(data, {name: value for name, value in fill.items() if name not in confirming})
    except TermsError:
        return {}
    return {blank.name: blank.proposed for blank in terms.blanks if blank.proposed is not None}


def following(then: Mapping[str, int], now: Mapping[str, int], fill: Mapping[str, object]) -> dict[str, object]:
    """Return `fill`, with each number that only confirmed the old proposal replaced by the new proposal.

    `then` and `now` are the results of `proposed` for the old and the new terms.
    """
    return {name: now[name] if name in now and value == then.get(name) else value for name, value in fill.items()}


def fitting(data: Mapping[str, Any], fill: Mapping[str, object]) -> dict[str, object]:
    """Return the values in `fill`, given for other terms, that are also valid for the terms in `data`."""
    blanks: set[str] = set()
    try:
        blanks = {blank.name for blank in read_terms(data).blanks}
        known = {name: value for name, value in fill.items() if name in blanks}
        read_terms(data, known)
    except TermsError as error:
        wrong = {str(problem.path[1]) for problem in error.problems if problem.path[:1] == ("fill",)}
        return {name: value for name, value in fill.items() if name in blanks and name not in wrong}
    return known


def answer_faults(data: Mapping[str, Any]) -> tuple[Problem, ...]:
    """Return the problems with `choice` answers that would make otherwise valid terms unreadable if chosen."""
    problems = []
    for at, blank in enumerate(data.get("blanks") or ()):
        for number, answer in enumerate(blank.get("answers") or ()):
            path = ("blanks", at, "answers", number, "instead")
            settings = answer.get("instead") or {}
            nowhere = [
                setting for setting in settings if not isinstance(place_in(data, setting.split(".")[:-1]), Mapping)
            ]
            problems += [Problem(path, "does not match anything in this file", setting) for setting in nowhere]
            try:
                read_terms(data, {blank["name"]: answer["name"]})
            except TermsError as error:
                problems += [
                    Problem(path, problem.message, problem.where or problem.value, problem.near)
                    for problem in error.problems
                ]
    return tuple(problems)
