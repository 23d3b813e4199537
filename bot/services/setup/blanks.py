"""What fills the blanks of a draft's terms: checked as it is typed, with the numbers that follow from the rest."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from bot.rules.facts.findings import Finding, Refusal
from bot.rules.terms.filling import filled_with
from bot.rules.terms.following import following, proposed
from bot.rules.terms.reading import TermsError, read_terms
from bot.services.bodies.adoption import blank_errors
from bot.services.common.fields import FieldErrors, clean_text
from bot.services.setup.drafts import DraftSaved, draft_of, saved
from storage.facts import Act

if TYPE_CHECKING:
    from bot.rules.terms.parts import Terms
    from storage.facts import Draft
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class FillBlanks:
    """`values`: by the blank's name, as typed; an empty one leaves the blank open."""

    act: Act
    draft: str
    values: Mapping[str, str]


def fill_blanks(tx: Transaction, command: FillBlanks) -> DraftSaved | FieldErrors | Refusal:
    """Values for the blanks, each checked against its kind and against what the terms themselves make of it."""
    draft = draft_of(tx, command.draft, command.act.person)
    if isinstance(draft, Refusal):
        return draft

    blanks = {blank["name"]: blank for blank in _blanks(draft)}
    typed = {name: clean_text(value, lines=True) for name, value in command.values.items() if name in blanks}
    fill: dict[str, object] = {name: value for name, value in draft.fill.items() if name not in typed}
    for name, value in typed.items():
        number = blanks[name].get("kind") == "number" and re.fullmatch(r"\d{1,6}", value)
        if value and value != _usual(blanks[name]):
            fill[name] = int(value) if number else value
    fill = following(proposed(draft.terms, draft.fill), proposed(draft.terms, fill), fill)
    read = read_draft(draft.terms, fill)
    if not isinstance(read, dict):
        read = {field: wrong for field, wrong in blank_errors(read).items() if wrong.facts["blank"] in fill}
    return FieldErrors(errors=read) if read else saved(tx, draft, fill=fill)


def list_defaults(draft: Draft, terms: Terms) -> dict[str, str]:
    """Return answers for the open blanks that need not be asked: calculated numbers, and the name in the title."""
    defaults = {blank.name: str(blank.proposed) for blank in terms.open_blanks if blank.proposed is not None}
    titles = [blank.name for blank in terms.open_blanks if blank.clause == "title" and blank.kind == "text"]
    return defaults | ({titles[0]: draft.name} if len(titles) == 1 and draft.name else {})


def _blanks(draft: Draft) -> list[dict[str, Any]]:
    blanks: Any = draft.terms.get("blanks") or []
    return list(blanks)


def _usual(blank: Mapping[str, Any]) -> str:
    """The answer to a doubtful point that holds without being given."""
    answers = blank.get("answers") or ()
    return str(answers[0]["name"]) if answers else ""


def read_draft(data: Mapping[str, Any], fill: Mapping[str, object]) -> Terms | dict[str, Finding]:
    """The terms with these values, or what is wrong with the values, by `fill.<blank>`."""
    try:
        return read_terms(data, fill)
    except TermsError as error:
        return {
            ".".join(("fill", *map(str, problem.path[1:2]))): Finding(
                code="blank-unfit", met=False, facts={"problem": problem.message}, reading="entry"
            )
            for problem in error.problems
        }


def told_blanks(terms: Terms) -> list[list[object]]:
    """[question, what fills it, the number that the terms make of it where the body has another] of every blank."""
    return [
        [
            one.question,
            filled_with(one, terms.seats, terms.organisations),
            one.proposed if one.value not in {None, one.proposed} and one.kind == "number" else None,
        ]
        for one in terms.blanks
        if one.value is not None or not one.optional
    ]
