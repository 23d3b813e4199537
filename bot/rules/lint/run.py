"""Finds what is wrong or surprising in terms of reference before a body adopts them. Start reading here."""

from __future__ import annotations

import json
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from typing import Any

from bot.rules.lint.misread import misread
from bot.rules.lint.numbers import numbers
from bot.rules.lint.offices import held_together
from bot.rules.lint.remarks import Grade, Remark, remark
from bot.rules.lint.tried import tried
from bot.rules.lint.written import baseless, uncovered, written
from bot.rules.schema.form import TermsForm
from bot.rules.terms.reading import TermsError, read_terms


def lint(
    data: Mapping[str, Any],
    fill: Mapping[str, object] | None = None,
    *,
    assumed: Mapping[str, object] | None = None,
    cited: Iterable[str] | None = None,
    alternates: Iterable[str] | None = None,
    notes: bool = False,
) -> tuple[Remark, ...]:
    """What a body should know of terms, from their data; with `notes`, also what is so in many.

    `fill`: values of blanks. `assumed`: values with which blanks that stay open are tried out. `cited`: the clauses
    that cases name (None: there are no cases). `alternates`: the seats for which an alternate is named (None: not
    known). Terms that cannot be read get the remarks that say why.
    """
    values = {name: value for name, value in (fill or {}).items() if value is not None}
    try:
        terms = read_terms(data, {**(assumed or {}), **values})
    except TermsError as error:
        return tuple(_unreadable(data, error))
    form = TermsForm.model_validate_json(json.dumps(data))
    filled = values.keys() - {blank.name for blank in terms.open_blanks}
    found = (
        *misread(form), *written(form, filled, alternates), *held_together(form, terms, values), *numbers(form),
        *tried(terms), *uncovered(form, cited),
    )  # fmt: skip
    told = (_tried_with(one, assumed or {}) for one in found)
    return tuple(one for one in told if notes or one.grade is not Grade.NOTE)


def _tried_with(one: Remark, assumed: Mapping[str, object]) -> Remark:
    """A blank that cases fill keeps nothing from being tried: it is only open until the body fills it."""
    if one.kind != "blank-needed" or one.facts["blank"] not in assumed:
        return one
    return remark("blank-open", one.path, one.clause, **one.facts)


def _unreadable(data: Mapping[str, Any], error: TermsError) -> Iterator[Remark]:
    found = tuple(baseless(data))
    yield from found
    places = {one.path[:-1] for one in found}
    for problem in error.problems:
        if problem.path not in places:
            yield replace(remark("malformed", problem.path), facts=problem.facts())
