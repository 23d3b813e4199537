"""Start, edit and discard the draft in which a committee is set up or its terms are changed, and fill its blanks."""

import hashlib
import json
import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any, cast

from bot.rules.editing.edit import Written, start_from_nothing
from bot.rules.editing.history import History, choose_again, list_settled, load_history
from bot.rules.editing.tidying import correct_head_counts
from bot.rules.facts.findings import Fact, Finding, Refusal
from bot.rules.facts.problems import Problem
from bot.rules.parsing.money import STERLING, read_cost_line
from bot.rules.parsing.text import beginning
from bot.rules.schema.basics import is_no_answer
from bot.rules.terms.blanks import filled_with
from bot.rules.terms.parts import Blank, Terms
from bot.rules.terms.reading import TermsError, fitting, following, proposed, read_terms
from bot.services.bodies.adoption import KEY_LIMIT, NAME_LIMIT, blank_errors, identity_errors, key_for
from bot.services.bodies.holders import today
from bot.services.bodies.languages import ChannelLanguage
from bot.services.checks.fields import FieldErrors, clean_text, entry_error, reject_field
from bot.services.checks.permissions import check_role
from bot.services.participants.body_roles import as_written, get_officer_roles, in_charge
from bot.services.participants.contacts import parse_invitee
from bot.services.shared_writes.refusals import refuse_in, refuse_unknown
from storage.facts import Act, Body, Draft, DraftState
from storage.facts.bodies import INTERVIEWED
from storage.queries.inbox import service_result
from storage.transaction import Transaction

COSTS = "costs"
"""The source of a draft whose terms are the current ones with these bands added."""

OWN, ASKED, KEPT = "own", "questions", "kept"
"""Sources of terms that aren't shipped: pasted, from an earlier release's ten questions, or the current terms."""

NOTHING, COPY = "nothing", "copy:"
"""Sources for a committee that no model suits. `COPY` is followed by another committee's ID."""

VOTES = "votes"
"""The source of a draft whose terms are the current ones, with any majority of heads changed to one of votes."""

DOCUMENT, INTERVIEW = INTERVIEWED
"""Sources of terms that an interview builds. Only drafts from earlier releases have them."""

TOLD_AT_ONCE = 5
"""The maximum number of problems in pasted terms that are shown on the field."""

_DETAILS_OF = "details_of"
"""The key in a draft's history for the terms whose details were saved with no answer changed."""


def add_title_bands(data: Mapping[str, Any]) -> dict[str, Any] | None:
    """Return written terms with a band for each such title, or None unless the amounts alone tell the classes apart."""
    classes = data.get("classes", ())
    voted = (kind for kind in classes if not (kind.get("ratification_only") or kind.get("needs_plan_line")))
    lines = {
        kind["id"]: read_cost_line(kind["title"], data.get("currency", STERLING)) for kind in voted if kind["financial"]
    }
    bands = {name: line for name, line in lines.items() if line is not None}
    is_distinct = len({tuple(line.items()) for line in bands.values()}) == len(bands)
    if not bands or len(lines) != len(bands) + 1 or not is_distinct or any(kind.get("cost") for kind in classes):
        return None
    return {
        **data,
        "classes": [{**kind, "cost": bands[kind["id"]]} if kind["id"] in bands else kind for kind in classes],
    }


@dataclass(frozen=True, slots=True, kw_only=True)
class StartDraft:
    """Command to start a draft that changes the terms of `body`, or sets up a new body if that is empty.

    `source` names the terms to start from.
    """

    act: Act
    body: str = ""
    source: str = ""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class DraftSaved:
    draft: str


@dataclass(frozen=True, slots=True, kw_only=True)
class ChooseTerms:
    """Command to save a draft's first step.

    `source` is `own`, `kept` or the name of shipped terms. `terms` is their data, or empty to keep the earlier choice.
    """

    act: Act
    draft: str
    source: str
    terms: Mapping[str, Any]
    key: str = ""
    name: str = ""
    channel: str = ""
    channel_name: str = ""
    shared: bool = False
    holds_from: str = ""
    agreed: str = ""
    language: str = ""


KEPT_FIELDS = ("key", "name", "channel", "channel_name", "shared", "holds_from", "agreed", "language")
"""The first step's fields, which are preserved when custom terms are supplied in the second."""


def as_kept(draft: Draft | None, act: Act, ident: str, *, source: str, terms: Mapping[str, Any]) -> ChooseTerms:
    """Build a `ChooseTerms` command for custom terms that preserves the draft's other first-step fields."""
    about = {name: getattr(draft, name) for name in KEPT_FIELDS} if draft else {}
    return ChooseTerms(act=act, draft=ident, source=source, terms=terms, **about)


@dataclass(frozen=True, slots=True, kw_only=True)
class DropDraft:
    act: Act
    draft: str


def start_draft(tx: Transaction, command: StartDraft) -> DraftSaved | Refusal:
    """Start a draft for a new body or a change of terms. An open draft of a change is resumed instead."""
    act = command.act
    draft = Draft(team=act.team, id=tx.new_id(), started_by=act.person, started_at=tx.now())
    if command.body:
        changed = _start_change(tx, command, draft)
        if not isinstance(changed, Draft):
            return changed
        draft = changed

    tx.add(draft)
    tx.log(command.body, "setup:draft:started", {"draft": draft.id, "key": draft.key})
    return DraftSaved(draft=draft.id)


def _start_change(tx: Transaction, command: StartDraft, empty: Draft) -> Draft | DraftSaved | Refusal:
    """Return a new draft prefilled from an existing body, or resume the body's open draft."""
    body = tx.lock_body(command.body)
    if body is None:
        return refuse_unknown("no-such-body")
    terms = tx.terms(body.terms)
    if (
        bar := check_role("terms-change", get_officer_roles(tx, body.id, terms, command.act.person), terms)
    ) is not None:
        return refuse_in(tx, "terms-change", bar, body=body.id)
    existing = next((draft for draft in tx.drafts() if draft.body == body.id), None)
    if existing is not None and existing.state is DraftState.OPEN:
        if not command.source:
            return DraftSaved(draft=existing.id)
        if command.source == VOTES:
            return saved(tx, existing, **_count_votes(existing.terms, existing.fill))
        return saved(tx, existing, **_switch_source(tx, existing, command.source))
    if existing is not None:
        facts = {"person": existing.submitted_by or existing.started_by}
        finding = Finding(code="draft-submitted", met=False, facts=facts, reading="state")
        return refuse_in(tx, "terms-change", finding, body=body.id)

    data, fill = as_written(find_replaced_terms(tx, body))
    about = {"key": body.key, "name": body.name, "channel": body.channel, "terms": data, "fill": fill}
    identity = {"team": empty.team, "id": empty.id, "started_by": empty.started_by, "started_at": empty.started_at}
    about["source"] = command.source or KEPT
    if command.source == VOTES:
        about |= {"source": KEPT, **_count_votes(data, fill)}
    return Draft(**identity, body=body.id, **about)  # type: ignore[arg-type]  # by name


def _count_votes(data: Mapping[str, Any], fill: Mapping[str, object]) -> dict[str, Any]:
    """Return the changes to a draft that takes up the offer of a majority of votes."""
    corrected = correct_head_counts(data, fill)
    return {} if corrected is None else {"terms": corrected, "fill": fitting(corrected, fill)}


def find_replaced_terms(tx: Transaction, body: Body, day: str = "") -> Terms:
    """Return the terms that a change from this ISO date would replace. Without a date, they are the last to apply."""
    coming = [version for version in list_coming(tx, body) if not day or version[0] <= day]
    return coming[-1][1] if coming else tx.terms(body.terms)


def find_later_change(tx: Transaction, draft: Draft) -> str:
    """Return the ISO date on which terms that are already approved would replace this draft's, or ""."""
    body = tx.body(draft.body) if draft.body and draft.holds_from else None
    return next((day for day, _ in list_coming(tx, body) if day > draft.holds_from), "") if body else ""


def list_coming(tx: Transaction, body: Body) -> list[tuple[str, Terms]]:
    """Return the approved terms that don't apply yet, each with its ISO start date, in order."""
    versions = sorted(tx.versions(body.id), key=lambda version: (version.holds_from, version.version))
    coming = ((version.holds_from, tx.terms(version.terms)) for version in versions if version.holds_from > tx.now())
    return [(today(begins, terms), terms) for begins, terms in coming]


def draft_of(tx: Transaction, ident: str, person: str) -> Draft | Refusal:
    """Lock and return a draft for editing, or refuse if it is not open or the person may not edit it."""
    draft = tx.lock_draft(ident)
    if draft is None:
        return refuse_unknown("no-such-draft")
    finding = _check_open(draft)
    if finding is None and not can_edit(tx, draft, person):
        finding = Finding(code="not-your-draft", met=False, facts={"person": draft.started_by}, reading="state")
    return draft if finding is None else refuse_in(tx, "draft", finding, body=draft.body or "")


def _check_open(draft: Draft) -> Finding | None:
    if draft.state is DraftState.SUBMITTED:
        facts = {"person": draft.submitted_by or draft.started_by}
        return Finding(code="draft-submitted", met=False, facts=facts, reading="state")
    if draft.state is not DraftState.OPEN:
        return Finding(code="draft-ended", met=False, reading="state")
    return None


def can_edit(tx: Transaction, draft: Draft, person: str) -> bool:
    """Return whether the person started the draft or, for a change of terms, is an officer of the body."""
    if draft.body is None:
        return draft.started_by == person
    body = tx.body(draft.body)
    if body is None:
        return False
    terms = tx.terms(body.terms)
    return check_role("terms-change", get_officer_roles(tx, body.id, terms, person), terms) is None


def choose_terms(tx: Transaction, command: ChooseTerms) -> DraftSaved | FieldErrors | Refusal:
    """Save a draft's terms, name, key and channel. Blank values that still fit the new terms are kept."""
    draft = draft_of(tx, command.draft, command.act.person)
    if isinstance(draft, Refusal):
        return draft
    # Coming back to this step must not undo the rules that were changed since.
    is_kept = command.source == draft.source != OWN and bool(draft.terms.get("varied"))
    switched = _switch_source(tx, draft, command.source)
    if not is_kept and (command.source != draft.source or not draft.terms):
        switched |= _load_source(tx, draft, command)
    draft = replace(draft, **switched)
    data = draft.terms if is_kept else command.terms or _find_source_terms(tx, draft)
    if command.source == VOTES:
        data = correct_head_counts(data, draft.fill) or data
    errors: dict[str, Finding] = {}
    named = {"key": draft.key, "name": draft.name, "channel": draft.channel}
    if draft.body is None:
        name = clean_text(command.name)
        named = {"key": command.key.strip() or key_for(tx, name), "name": name, "channel": command.channel}
        errors = identity_errors(tx, **named)
        place: dict[str, object] = {"channel_name": clean_text(command.channel_name), "shared": command.shared}
        place["language"] = command.language if command.language in set(ChannelLanguage) else draft.language
    else:
        place = {}
        named |= {"holds_from": command.holds_from, "agreed": clean_text(command.agreed, lines=True)}
    fill: dict[str, object] = {}
    if data:
        try:
            read_terms(data)
        except TermsError as error:
            errors["source"] = terms_finding(error)
        else:
            fill = fitting(data, draft.fill)
            fill = following(proposed(draft.terms, draft.fill), proposed(data, fill), fill)
    if errors:
        return FieldErrors(errors=errors)
    return saved(tx, draft, **{**switched, "terms": data, "fill": fill}, **named, **place)


def _load_source(tx: Transaction, draft: Draft, command: ChooseTerms) -> dict[str, Any]:
    """Return the terms and values of a source that is not a file. A copy leaves out the other committee's details."""
    if command.source == NOTHING:
        return {"terms": start_from_nothing(clean_text(command.name) or draft.name), "fill": {}}
    if command.source == KEPT and draft.body and (body := tx.body(draft.body)):
        return dict(zip(("terms", "fill"), as_written(find_replaced_terms(tx, body)), strict=True))
    other = tx.body(command.source.removeprefix(COPY)) if command.source.startswith(COPY) else None
    if other is None or tx.act.person not in frozenset().union(*in_charge(tx, other.id, tx.terms(other.terms))):
        return {}
    terms = tx.terms(other.terms)
    data, fill = as_written(terms)
    details = {blank.name for blank in terms.blanks if blank.kind == "date" or blank.clause == "title"}
    return {"terms": data, "fill": {name: value for name, value in fill.items() if name not in details}}


def _find_source_terms(tx: Transaction, draft: Draft) -> Mapping[str, Any]:
    """Return the draft's terms or, if it takes up the offer of real thresholds, the committee's own with those."""
    body = tx.body(draft.body) if draft.body and draft.source == COSTS else None
    return (body and add_title_bands(as_written(tx.terms(body.terms))[0])) or draft.terms


def _switch_source(tx: Transaction, draft: Draft, source: str) -> dict[str, Any]:
    """Return the changes that give a draft this source. Leaving an interview drops it, and the terms built from it."""
    if source in {draft.source, DOCUMENT} or not (draft.interview and draft.is_interviewed):
        return {"source": source}
    body = tx.body(draft.body) if draft.body else None
    data, fill = as_written(tx.terms(body.terms)) if body else ({}, {})
    return {"source": source, "interview": {}, "interview_digest": None, "terms": data, "fill": fill}


def digest_of(*values: Mapping[str, object]) -> str:
    """Hash JSON values in a way that survives being stored and read back."""
    return hashlib.sha256(json.dumps(values, sort_keys=True).encode()).hexdigest()


def has_unfinished_interview(draft: Draft) -> bool:
    """Return whether the draft's interview has an open step, or its terms were not built from its current answers."""
    return draft.is_interviewed and draft.interview_digest != digest_of(draft.interview, draft.terms)


def keep_answers(tx: Transaction, command: ChooseTerms) -> DraftSaved | Refusal:
    """Save the first step unchecked, so that nothing is lost while the author invites Quorate to the channel.

    The channel is saved only while the draft has no rules, because it cannot be submitted until this step passes. So is
    the source, which must not come to name other rules than those in the draft.
    """
    draft = draft_of(tx, command.draft, command.act.person)
    if isinstance(draft, Refusal) or draft.body is not None:
        return draft if isinstance(draft, Refusal) else DraftSaved(draft=draft.id)
    named = {"name": beginning(clean_text(command.name), NAME_LIMIT), "key": command.key.strip()[:KEY_LIMIT]}
    named |= {} if draft.terms or draft.channel else {"channel": command.channel}
    source = {} if draft.terms and not draft.is_interviewed else _switch_source(tx, draft, command.source)
    return saved(tx, draft, **source, language=command.language, **named)


def unreadable_text(problems: Sequence[tuple[int, Problem]]) -> dict[str, Finding]:
    """Return field errors for pasted text that is not valid terms. `problems` pairs each with its line number."""
    total = len(problems)
    details = [
        Finding(code="terms-line-unreadable", met=False, facts=problem.facts(line), reading="entry")
        for line, problem in problems[:TOLD_AT_ONCE]
    ]
    summary = entry_error("terms-text-unreadable", problems=total)
    return {f"own.1.{index}": finding for index, finding in enumerate((summary, *details))}


def terms_finding(error: TermsError) -> Finding:
    """Convert a `TermsError` to a finding that describes its first problem."""
    first = error.problems[0]
    facts: dict[str, Fact] = {
        "path": ".".join(map(str, first.path)),
        "problem": first.message,
        "problems": len(error.problems),
    }
    return Finding(code="terms-unreadable", met=False, facts=facts, reading="entry")


def drop_draft(tx: Transaction, command: DropDraft) -> DraftSaved | Refusal:
    """Discard a draft. It stays in the database but has no effect."""
    draft = draft_of(tx, command.draft, command.act.person)
    if isinstance(draft, Refusal):
        return draft
    forget_typed_people(tx, draft)
    return saved(tx, draft, state=DraftState.DROPPED, interview={})


def forget_typed_people(tx: Transaction, draft: Draft) -> None:
    """Clear the names and addresses in a draft that has ended. It has no body, so erasing words would miss them."""
    seats, attendees = (
        {place: person for place, person in places.items() if not parse_invitee(str(person))}
        for places in (draft.seats, draft.attendees)
    )
    officers = {
        office: [person for person in cast("list[str]", people) if not parse_invitee(person)]
        for office, people in draft.officers.items()
    }
    cleared: dict[str, object] = {"outside": {}, "above": {}, "since": {}, "listed": None, "history": {}}
    tx.update(Draft, draft.id, seats=seats, attendees=attendees, officers=officers, list_answers={}, **cleared)


def saved(tx: Transaction, draft: Draft, **changes: Any) -> DraftSaved:
    """Store changes to a draft's fields, and log which fields changed."""
    tx.update(Draft, draft.id, **changes)
    tx.log(draft.body or "", "setup:draft:changed", {"draft": draft.id, "parts": sorted(changes)})
    return DraftSaved(draft=draft.id)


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
            return reject_field(f"fill.{blank.name}", "blank-overruled")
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
            ".".join(("fill", *map(str, problem.path[1:2]))): entry_error("blank-unfit", problem=problem.message)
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
