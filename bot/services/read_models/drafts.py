"""What a form needs to show of a draft: what is filled in, what is wanting, what a look through its terms finds."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from functools import lru_cache
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding
from bot.rules.lint.run import lint
from bot.services.bodies.parent_naming import possible_parents
from bot.services.people.places import in_charge, offices_of
from bot.services.record.signatories import names_for
from bot.services.setup.checks import others, terms_of, wanting
from bot.services.setup.offers import changes_of
from bot.services.setup.people import posts
from storage.facts import Act, Draft, DraftState

if TYPE_CHECKING:
    from bot.rules.lint.remarks import Remark
    from bot.rules.terms.parts import Terms
    from storage.facts import Body
    from storage.transaction import Transaction

SAID_ELSEWHERE = frozenset({"no-cases", "clause-without-case", "blank-open", "blank-needed", "alternate-demanded"})
"""Remarks that a form for a new body says in another way, or that are none of its business."""


@dataclass(frozen=True, slots=True, kw_only=True)
class DraftQuery:
    act: Act
    draft: str
    channel: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class DraftsQuery:
    """`body`, or the one that meets in `channel`, is the one that is meant.

    `signatories`: with the bodies whose signatories whoever asks may name.
    """

    act: Act
    channel: str = ""
    body: str = ""
    signatories: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class DraftBrief:
    """`asked`: who activates what this reader submits."""

    draft: Draft
    terms: Terms | None
    offices: tuple[str, ...]
    wanting: Mapping[str, Finding]
    asked: tuple[str, ...]
    reader: str
    names: Mapping[str, str] = field(default_factory=dict)
    """The names of the people in the draft whom we know."""
    changes: Sequence[Sequence[str]] = ()
    """What would be otherwise for a body that has terms already: kind, clause, and what."""
    parents: tuple[Body, ...] = ()
    """The bodies here that could stand above it."""
    free_channel: str = ""
    """The channel that the request came from, if no committee uses it."""


def draft_brief(tx: Transaction, query: DraftQuery) -> DraftBrief | None:
    """A draft with all that is wanting; None where there is none that whoever asks has to do with."""
    draft = tx.draft(query.draft)
    if draft is None:
        return None
    terms, person = terms_of(draft), query.act.person
    if person not in {draft.started_by, draft.submitted_by} and not (terms and others(tx, draft, terms, person)):
        return None
    named = {post.person for post in posts(draft, terms)} if terms else set()
    return DraftBrief(
        draft=draft,
        terms=terms,
        offices=offices_of(terms) if terms else (),
        wanting=wanting(tx, draft, terms),
        asked=others(tx, draft, terms, person) if terms else (),
        reader=person,
        names={one.id: one.name for one in tx.people(named).values()},
        changes=changes_of(tx, draft, terms),
        parents=possible_parents(tx, draft.body or ""),
        free_channel=query.channel if query.channel and tx.body_in_channel(query.channel) is None else "",
    )


def my_drafts(tx: Transaction, query: DraftsQuery) -> tuple[Draft, ...]:
    """Drafts of new bodies to go on with, and whatever whoever asks has submitted and can take back."""
    person = query.act.person
    return tuple(
        draft
        for draft in tx.drafts()
        if (draft.state is DraftState.OPEN and draft.body is None and draft.started_by == person and draft.begun)
        or (draft.state is DraftState.SUBMITTED and draft.submitted_by == person)
    )


def bodies_in_charge_of(tx: Transaction, query: DraftsQuery) -> tuple[Body, ...]:
    """The bodies, among those that are meant, of whose chair or secretariat whoever asks is one."""
    here = tx.body_in_channel(query.channel) if query.channel else None
    meant = tx.body(query.body) if query.body else here
    person = query.act.person
    return tuple(
        body
        for body in ((meant,) if meant else tx.bodies())
        if person in frozenset().union(*in_charge(tx, body.id, tx.terms(body.terms)))
        or (query.signatories and names_for(tx, body, person))
    )


def remarks_on(draft: Draft) -> tuple[Remark, ...]:
    """What is wrong or surprising in the draft's terms. It takes a second: never inside a transaction."""
    return _looked_through(json.dumps([draft.terms, draft.fill], sort_keys=True)) if draft.terms else ()


@lru_cache(maxsize=32)
def _looked_through(words: str) -> tuple[Remark, ...]:
    """What is remarkable in these terms; looked through once for the same terms and values."""
    terms, fill = json.loads(words)
    return tuple(one for one in lint(terms, fill) if one.kind not in SAID_ELSEWHERE)
