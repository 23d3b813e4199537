"""The linter's entry point: runs every check on a set of terms."""

import json
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from typing import Any

from bot.rules.lint.remarks import Grade, Remark, remark
from bot.rules.lint.settings import baseless, check_costs, check_ignored, held_together, misread, uncovered, written
from bot.rules.lint.voting import tried
from bot.rules.lint.wording import numbers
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
    """Return the errors and warnings about the terms in `data`. Unreadable terms get remarks that say why.

    `fill` gives values for blanks, and `assumed` gives trial values for blanks that remain open. `cited` lists the
    clauses that cases cite (None if there are no cases). `alternates` lists the seats that have a named alternate
    (None if unknown). `notes` adds remarks about features that are common and usually intended.
    """
    values = {name: value for name, value in (fill or {}).items() if value is not None}
    try:
        terms = read_terms(data, {**(assumed or {}), **values})
    except TermsError as error:
        return tuple(_explain_unreadable(data, error))
    form = TermsForm.model_validate_json(json.dumps(data))
    filled = values.keys() - {blank.name for blank in terms.open_blanks}
    remarks = (
        *misread(form), *written(form, filled, alternates), *held_together(form, terms, values), *numbers(form),
        *check_ignored(form), *check_costs(terms), *tried(terms), *uncovered(form, cited),
    )  # fmt: skip
    graded = (_downgrade_assumed_blank(entry, assumed or {}) for entry in remarks)
    return tuple(entry for entry in graded if notes or entry.grade is not Grade.NOTE)


def _downgrade_assumed_blank(original: Remark, assumed: Mapping[str, object]) -> Remark:
    """Downgrade an error about an open blank to a warning if the terms were tried with an assumed value for it."""
    if original.kind != "blank-needed" or original.facts["blank"] not in assumed:
        return original
    return remark("blank-open", original.path, original.clause, **original.facts)


def _explain_unreadable(data: Mapping[str, Any], error: TermsError) -> Iterator[Remark]:
    """Report why the terms cannot be read, using the more specific remark for a share without a base."""
    shares = tuple(baseless(data))
    yield from shares
    explained = {share.path[:-1] for share in shares}
    for problem in error.problems:
        if problem.path not in explained:
            yield replace(remark("malformed", problem.path), facts=problem.facts())
