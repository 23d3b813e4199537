"""Change one rule in a draft, and keep the committee's document beside it."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any

from bot.interview.summary import list_left_to_people
from bot.rules.editing.edit import TOPICS, Written
from bot.rules.editing.history import History, load_history, save_answers
from bot.rules.editing.questions import UnfitAnswerError
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.terms.reading import read_terms
from bot.services.common.fields import clean_text
from bot.services.common.refusals import refuse_in
from bot.services.setup.checks import terms_of
from bot.services.setup.currency import settle_currency
from bot.services.setup.drafts import DraftSaved, draft_of, saved
from bot.services.setup.place import read_place
from bot.services.setup.reseating import reseat
from storage.facts import Act
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from bot.rules.terms.parts import Terms
    from storage.facts import Draft
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class ChangeRule:
    """Command to save one form of "Your rules". `phrases` is the wording that `edit_rule` may add to the terms."""

    act: Act
    draft: str
    topic: str
    values: Mapping[str, str]
    phrases: Mapping[str, str] = field(default_factory=dict)


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class RuleUnfit:
    """An answer that was not saved: its question, the name of the reason, and the facts for the message."""

    name: str
    why: str
    facts: Mapping[str, str | int]


@dataclass(frozen=True, slots=True, kw_only=True)
class DateChange:
    """Command to say when a change of rules applies, as an ISO date, and who agreed it."""

    act: Act
    draft: str
    holds_from: str
    agreed: str


@dataclass(frozen=True, slots=True, kw_only=True)
class KeepDocument:
    """Command to keep a dumped `Document` with a draft, until the draft is approved or discarded."""

    act: Act
    draft: str
    document: Mapping[str, Any]


def open_rules(draft: Draft, terms: Terms) -> Written:
    return Written(data=draft.terms, fill=draft.fill, left=tuple(list_left_to_people(terms)))


def open_history(draft: Draft, terms: Terms) -> History:
    return load_history(draft.history, open_rules(draft, terms))


def change_rule(tx: Transaction, command: ChangeRule) -> DraftSaved | RuleUnfit | Refusal:
    """Save the answers that differ from the draft's rules. If one can't be used, the draft stays as it was."""
    draft = _lock_editable(tx, command.draft)
    if isinstance(draft, Refusal):
        return draft
    if command.topic.partition(":")[0] not in TOPICS:
        return _refuse_outdated(tx, draft)
    history = open_history(draft, read_terms(draft.terms, draft.fill))
    values = {name: clean_text(value, lines=True) for name, value in command.values.items()}
    try:
        values = settle_currency(tx, draft, read_place(history.current, values)) if command.topic == "place" else values
        changed = save_answers(history, command.topic, values, command.phrases)
    except UnfitAnswerError as error:
        return RuleUnfit(name=error.name, why=error.why, facts=error.facts)
    if changed is history:
        return DraftSaved(draft=draft.id)
    has_people = command.topic.partition(":")[0] == "members" and bool(draft.seats or draft.attendees)
    people = reseat(draft, history.current.terms, changed.current.terms) if has_people else {}
    return saved(tx, draft, terms=changed.current.data, fill=changed.current.fill, history=changed.dump(), **people)


def date_change(tx: Transaction, command: DateChange) -> DraftSaved | Refusal:
    """Save the start date and the agreement. They are checked when the draft is sent."""
    draft = draft_of(tx, command.draft, command.act.person)
    if isinstance(draft, Refusal):
        return draft
    return saved(tx, draft, holds_from=command.holds_from, agreed=clean_text(command.agreed, lines=True))


def keep_document(tx: Transaction, command: KeepDocument) -> DraftSaved | Refusal:
    draft = _lock_editable(tx, command.draft)
    return draft if isinstance(draft, Refusal) else saved(tx, draft, interview={"documents": [command.document]})


def _lock_editable(tx: Transaction, ident: str) -> Draft | Refusal:
    """An interview builds its terms again from its answers, which would undo a change made here."""
    draft = draft_of(tx, ident, tx.act.person)
    if not isinstance(draft, Refusal) and (draft.is_interviewed or terms_of(draft) is None):
        return _refuse_outdated(tx, draft)
    return draft


def _refuse_outdated(tx: Transaction, draft: Draft) -> Refusal:
    finding = Finding(code="interview-changed", met=False, reading="state")
    return refuse_in(tx, "draft", finding, body=draft.body or "")
