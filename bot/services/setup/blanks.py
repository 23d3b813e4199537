"""Fill in and validate the blanks in a draft's terms, including numbers calculated from other answers."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, Any

from bot.rules.editing.edit import Written
from bot.rules.editing.history import History, load_history
from bot.rules.editing.settled import choose_again, list_settled
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.schema.gaps import is_no_answer
from bot.rules.terms.filling import filled_with
from bot.rules.terms.following import following, proposed
from bot.rules.terms.reading import TermsError, read_terms
from bot.services.bodies.adoption import blank_errors
from bot.services.common.fields import FieldErrors, clean_text
from bot.services.setup.drafts import DraftSaved, draft_of, saved
from storage.facts import Act

if TYPE_CHECKING:
    from bot.rules.terms.blanks import Blank
    from bot.rules.terms.parts import Terms
    from storage.facts import Draft
    from storage.transaction import Transaction

_DETAILS_OF = "details_of"
"""The key in a draft's history for the terms whose details were saved with no answer changed."""


@dataclass(frozen=True, slots=True, kw_only=True)
class FillBlanks:
    """Command to fill blanks. `values` holds the typed text by blank name, and empty text clears a blank."""

    act: Act
    draft: str
    values: Mapping[str, str]


def fill_blanks(tx: Transaction, command: FillBlanks) -> DraftSaved | FieldErrors | Refusal:
    """Save values for a draft's blanks, after checking each against its type and the rest of the terms."""
    draft = draft_of(tx, command.draft, command.act.person)
    if isinstance(draft, Refusal):
        return draft
    revised = _revise_settled(draft, command.values)
    if isinstance(revised, FieldErrors):
        return revised
    changes = {} if revised is draft else {"terms": revised.terms, "history": revised.history}
    draft = revised

    blanks = {blank["name"]: blank for blank in _blanks(draft)}
    typed = {name: clean_text(value, lines=True) for name, value in command.values.items() if name in blanks}
    fill: dict[str, object] = {name: value for name, value in draft.fill.items() if name not in typed}
    for name, value in typed.items():
        if blanks[name].get("optional") and blanks[name].get("kind", "text") == "text" and is_no_answer(value):
            continue
        number = blanks[name].get("kind") == "number" and re.fullmatch(r"\d{1,6}", value)
        if value and value != _get_default(blanks[name]):
            fill[name] = int(value) if number else value
    fill = following(proposed(draft.terms, draft.fill), proposed(draft.terms, fill), fill)
    result = read_draft(draft.terms, fill)
    if not isinstance(result, dict):
        result = {field: error for field, error in blank_errors(result).items() if error.facts["blank"] in fill}
    if result:
        return FieldErrors(errors=result)
    if draft.body is None and not fill and draft.terms:  # Default answers aren't stored.
        changes["history"] = {**draft.history, _DETAILS_OF: draft.terms["id"]}
    return saved(tx, draft, fill=fill, **changes)


def list_details(draft: Draft, terms: Terms) -> list[Blank]:
    """Return the blanks that a draft can answer, with the choices that its forms have written into the terms."""
    return [*terms.blanks, *list_settled(_load_history(draft))]


def _load_history(draft: Draft) -> History:
    return load_history(draft.history, Written(data=draft.terms, fill=draft.fill))


def _revise_settled(draft: Draft, values: Mapping[str, str]) -> Draft | FieldErrors:
    history = _load_history(draft)
    for blank in list_settled(history):
        default, answer = next(iter(blank.answers)), values.get(blank.name, "")
        if answer not in blank.answers or answer == (blank.value or default):
            continue
        revised = choose_again(history, blank.name, answer if blank.no_preset or answer != default else "")
        if revised is None:
            finding = Finding(code="blank-overruled", met=False, reading="entry")
            return FieldErrors(errors={f"fill.{blank.name}": finding})
        history = revised
        draft = replace(draft, terms=history.current.data, fill=history.current.fill, history=history.dump())
    return draft


def has_given_details(draft: Draft) -> bool:
    """Return whether a draft has got past the details that its terms ask for."""
    return bool(draft.fill or draft.terms.get("varied")) or draft.history.get(_DETAILS_OF) == draft.terms["id"]


def list_defaults(draft: Draft, terms: Terms) -> dict[str, str]:
    """Return answers for the open blanks that need not be asked: calculated numbers, and the name in the title."""
    defaults = {blank.name: str(blank.proposed) for blank in terms.open_blanks if blank.proposed is not None}
    titles = [blank.name for blank in terms.open_blanks if blank.clause == "title" and blank.kind == "text"]
    return defaults | ({titles[0]: draft.name} if len(titles) == 1 and draft.name else {})


def _blanks(draft: Draft) -> list[dict[str, Any]]:
    blanks: Any = draft.terms.get("blanks") or []
    return list(blanks)


def _get_default(blank: Mapping[str, Any]) -> str:
    """Return the default answer that set-up presets for a multiple-choice blank, or "" if there is none."""
    answers = blank.get("answers") or ()
    return str(answers[0]["name"]) if answers and not blank.get("no_preset") else ""


def read_draft(data: Mapping[str, Any], fill: Mapping[str, object]) -> Terms | dict[str, Finding]:
    """Parse the terms with these blank values, or return the errors keyed by `fill.<blank>`."""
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
    """Return [question, answer, calculated number] for each blank that is filled or required.

    The calculated number is None unless the body chose a different one.
    """
    return [
        [
            blank.question,
            filled_with(blank, terms.seats, terms.organisations),
            blank.proposed if blank.value not in {None, blank.proposed} and blank.kind == "number" else None,
        ]
        for blank in terms.blanks
        if blank.value is not None or not blank.optional
    ]
