"""What fills the blanks when terms change: what still fits, and numbers that follow from the terms themselves."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from bot.rules.facts.problems import Problem
from bot.rules.terms.choosing import place_in
from bot.rules.terms.reading import TermsError, read_terms


def proposed(data: Mapping[str, Any], fill: Mapping[str, object]) -> dict[str, int]:
    """The numbers that the terms themselves make of their blanks, with the other blanks filled so."""
    try:
        confirming = {one.name for one in read_terms(data).blanks if one.proposed is not None}
        read = read_terms(data, {name: value for name, value in fill.items() if name not in confirming})
    except TermsError:
        return {}
    return {one.name: one.proposed for one in read.blanks if one.proposed is not None}


def following(then: Mapping[str, int], now: Mapping[str, int], fill: Mapping[str, object]) -> dict[str, object]:
    """What fills the blanks; a number that only confirmed what the terms made of it `then` is what they make of it now.

    `then`, `now`: as `proposed` gives them.
    """
    return {name: now[name] if name in now and value == then.get(name) else value for name, value in fill.items()}


def fitting(data: Mapping[str, Any], fill: Mapping[str, object]) -> dict[str, object]:
    """As much of what filled other terms as fits these."""
    try:
        blanks = {one.name for one in read_terms(data).blanks}
        known = {name: value for name, value in fill.items() if name in blanks}
        read_terms(data, known)
    except TermsError as error:
        wrong = {str(problem.path[1]) for problem in error.problems if problem.path[:1] == ("fill",)}
        return {name: value for name, value in fill.items() if name in blanks and name not in wrong}
    return known


def answer_faults(data: Mapping[str, Any]) -> tuple[Problem, ...]:
    """Answers to doubtful points with which the terms could not be read, though they can be without."""
    found = []
    for at, blank in enumerate(data.get("blanks") or ()):
        for number, answer in enumerate(blank.get("answers") or ()):
            path = ("blanks", at, "answers", number, "instead")
            ways = answer.get("instead") or {}
            nowhere = [way for way in ways if not isinstance(place_in(data, way.split(".")[:-1]), Mapping)]
            found += [Problem(path, "does not match anything in this file", way) for way in nowhere]
            try:
                read_terms(data, {blank["name"]: answer["name"]})
            except TermsError as error:
                found += [Problem(path, one.message, one.where or one.value, one.near) for one in error.problems]
    return tuple(found)
