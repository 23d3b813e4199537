"""Build the data for the set-up form: a draft's values, what is missing and the linter's remarks."""

import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from functools import lru_cache
from typing import cast

from bot.rules.facts.findings import Finding
from bot.rules.lint.remarks import Remark
from bot.rules.lint.run import lint
from bot.rules.terms.parts import Terms
from bot.services.bodies.holders import today
from bot.services.bodies.parents import possible_parents
from bot.services.bodies.terms import find_interview
from bot.services.participants.body_roles import in_charge, list_needed_offices
from bot.services.participants.parents import find_parent_by_terms
from bot.services.results.signatories import names_for
from bot.services.setup.activation import (
    check_answerer,
    check_current,
    list_broken_cases,
    list_leavers,
    others,
    terms_of,
    wanting,
)
from bot.services.setup.drafts import can_edit, find_later_change, find_replaced_terms, list_coming
from bot.services.setup.people import map_draft_rivals, posts
from bot.services.setup.terms_updates import changes_of
from bot.services.shared_writes.refusals import refuse_unknown
from storage.facts import Act, Body, Draft, DraftState
from storage.transaction import Transaction

SAID_ELSEWHERE = frozenset({"no-cases", "clause-without-case", "blank-open", "blank-needed", "alternate-demanded"})
"""The lint remarks that the set-up form reports in another way, or that don't apply to it."""


@dataclass(frozen=True, slots=True, kw_only=True)
class DraftQuery:
    act: Act
    draft: str
    channel: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class ApprovalQuery:
    """A request for a draft to approve. `stamp` identifies the submission that an open form shows."""

    act: Act
    draft: str
    stamp: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class DraftsQuery:
    """A request about `body`, or else the body in `channel`.

    `signatories` also includes the bodies for which the user may name signatories.
    """

    act: Act
    channel: str = ""
    body: str = ""
    signatories: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class DraftBrief:
    """A draft as the set-up form shows it. `asked` lists who can activate it once this reader submits it."""

    draft: Draft
    terms: Terms | None
    offices: tuple[str, ...]
    wanting: Mapping[str, Finding]
    asked: tuple[str, ...]
    reader: str
    names: Mapping[str, str] = field(default_factory=dict)
    """The names of the known people in the draft, by user ID."""
    changes: Sequence[Sequence[str]] = ()
    """The changes from the body's existing terms, each as type, clause and description."""
    broken_cases: Sequence[Sequence[str]] = ()
    """The names of the body's cases that these terms answer differently, then of those that no longer apply."""
    leavers: Sequence[Sequence[str]] = ()
    """The people who would lose their role, as `list_leavers` gives them."""
    parents: tuple[Body, ...] = ()
    """The bodies in this workspace that could be its parent."""
    default_parent: Body | None = None
    """The parent that the terms name, which applies if none is chosen."""
    free_channel: str = ""
    """The channel that the request came from, if no committee uses it."""
    replaced: Terms | None = None
    """The terms that a change replaces."""
    first_day: str = ""
    """The usual start of a change, as an ISO date: today, or when the last approved change starts."""
    changes_on: str = ""
    """The ISO date on which the last approved change starts, if that is still to come."""
    superseded_on: str = ""
    """The ISO date on which terms that are already approved would replace these."""
    documents: Sequence[Mapping[str, object]] = ()
    """The committee's own documents, dumped: this draft's, or else those from its interview."""
    copyable: tuple[Body, ...] = ()
    """The other committees whose rules the reader can copy."""
    rivals: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    """The roles to choose between, for each person who would cast two organisations' votes."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Replaced:
    """What a draft would replace. It is empty for a new committee."""

    terms: Terms | None = None
    interview: Mapping[str, object] | None = None
    leavers: Sequence[Sequence[str]] = ()


def draft_brief(tx: Transaction, query: DraftQuery) -> DraftBrief | None:
    """Return a draft with what it still lacks, or None if it doesn't exist or the user has no part in it."""
    draft = tx.get(Draft, query.draft)
    if draft is None:
        return None
    terms, person = terms_of(draft), query.act.person
    if person not in {draft.started_by, draft.submitted_by} and not (terms and others(tx, draft, terms, person)):
        return None
    named = {post.person for post in posts(draft, terms)} if terms else set()
    body = tx.body(draft.body) if draft.body else None
    kept = draft.interview or (body and find_interview(tx, body)) or {}
    days = [today(tx.now(), tx.terms(body.terms)), *(day for day, _ in list_coming(tx, body))] if body else [""]
    rivals = map_draft_rivals(tx, draft, terms)
    return DraftBrief(
        rivals=rivals,
        replaced=find_replaced_terms(tx, body, draft.holds_from) if body else None,
        first_day=days[-1],
        changes_on=days[-1] if len(days) > 1 else "",
        superseded_on=find_later_change(tx, draft),
        documents=cast("Sequence[Mapping[str, object]]", kept.get("documents", ())),
        copyable=() if body else bodies_in_charge_of(tx, DraftsQuery(act=query.act)),
        draft=draft,
        terms=terms,
        offices=list_needed_offices(terms) if terms else (),
        wanting=wanting(tx, draft, terms),
        asked=others(tx, draft, terms, person) if terms else (),
        reader=person,
        names={profile.id: profile.name for profile in tx.people({*named, *rivals}).values()},
        changes=changes_of(tx, draft, terms),
        broken_cases=list_broken_cases(tx, draft, terms),
        leavers=list_leavers(tx, draft, terms),
        parents=possible_parents(tx, draft.body or ""),
        default_parent=find_parent_by_terms(tx, terms) if terms else None,
        free_channel=query.channel if query.channel and tx.body_in_channel(query.channel) is None else "",
    )


def find_draft_to_approve(tx: Transaction, query: ApprovalQuery) -> Draft | Finding:
    """Return a submitted draft that the user may approve, or why they may not."""
    draft = tx.get(Draft, query.draft)
    if draft is None:
        return refuse_unknown("no-such-draft").finding
    terms = check_answerer(tx, draft, query.act.person, activates=True)
    return terms if isinstance(terms, Finding) else check_current(draft, query.stamp) or draft


def find_draft_to_return(tx: Transaction, query: ApprovalQuery) -> Draft | Finding:
    """Return a submitted draft that the user may send back, or why they may not."""
    draft = tx.get(Draft, query.draft)
    if draft is None:
        return refuse_unknown("no-such-draft").finding
    terms = check_answerer(tx, draft, query.act.person, activates=False)
    return terms if isinstance(terms, Finding) else draft


def find_replaced(tx: Transaction, query: DraftQuery) -> Replaced:
    """Return the terms in force, the interview behind them, and the people whose roles the draft removes."""
    draft = tx.get(Draft, query.draft)
    body = tx.body(draft.body) if draft and draft.body else None
    if draft is None or body is None:
        return Replaced()
    leavers = list_leavers(tx, draft, terms_of(draft))
    return Replaced(terms=tx.terms(body.terms), interview=find_interview(tx, body), leavers=leavers)


def my_drafts(tx: Transaction, query: DraftsQuery) -> tuple[Draft, ...]:
    """Return the unfinished drafts that the user can edit, and the submitted drafts that they can withdraw."""
    person = query.act.person
    return tuple(
        draft
        for draft in tx.drafts()
        if (draft.state is DraftState.OPEN and draft.begun and can_edit(tx, draft, person))
        or (draft.state is DraftState.SUBMITTED and draft.submitted_by == person)
    )


def bodies_in_charge_of(tx: Transaction, query: DraftsQuery) -> tuple[Body, ...]:
    """Return the bodies matching the query of which the user is the Chair or a secretary."""
    channel_body = tx.body_in_channel(query.channel) if query.channel else None
    requested = tx.body(query.body) if query.body else channel_body
    person = query.act.person
    return tuple(
        body
        for body in ((requested,) if requested else tx.bodies())
        if person in frozenset().union(*in_charge(tx, body.id, tx.terms(body.terms)))
        or (query.signatories and names_for(tx, body, person))
    )


def remarks_on(draft: Draft) -> tuple[Remark, ...]:
    """Lint the draft's terms. This takes about a second, so never call it inside a transaction."""
    return _lint_cached(json.dumps([draft.terms, draft.fill], sort_keys=True)) if draft.terms else ()


@lru_cache(maxsize=32)
def _lint_cached(terms_json: str) -> tuple[Remark, ...]:
    """Lint terms and their values, given as JSON so that the result can be cached."""
    terms, fill = json.loads(terms_json)
    return tuple(remark for remark in lint(terms, fill) if remark.kind not in SAID_ELSEWHERE)
