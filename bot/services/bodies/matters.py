"""Risks, and matters for somebody's attention: marked by anybody of the body, recalled until they are closed."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding, Refusal
from bot.services.common.fields import REASON_LIMIT, TITLE_LIMIT, FieldErrors, check_words, clean_text, wrong_fields
from bot.services.common.messages import notify_about_body
from bot.services.common.permissions import check_role, not_met
from bot.services.common.refusals import refuse_in, refuse_unknown
from bot.services.people.confidence import is_item_hidden, item_told, marks_told
from bot.services.people.in_body import bodies_for, body_asked, roles_in
from storage.facts import Act, ItemKind
from storage.facts.matters import Calls, Marked
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from storage.facts import AgendaItem, Body
    from storage.transaction import Transaction

NAME_LIMIT = 100
LAST_MEETINGS = 2
"""The agendas whose items are offered to be marked: the last two that have begun or are to come."""


@dataclass(frozen=True, slots=True, kw_only=True)
class MarkMatter:
    """`item`: of an agenda; `title`: what it is, needed where no item is chosen; `person`, `whom`: whose attention."""

    act: Act
    body: str
    calls: str = ""
    item: str = ""
    title: str = ""
    person: str = ""
    whom: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class CloseMatter:
    """`note`: what became of it."""

    act: Act
    mark: str
    note: str = ""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class MatterKept:
    mark: str
    title: str
    closed: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class MattersQuery:
    act: Act
    channel: str = ""
    body: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class MattersBrief:
    """`items`: that could be marked; `may_close`: whether the reader may say that a matter is closed."""

    body: Body
    marks: tuple[Marked, ...]
    items: tuple[AgendaItem, ...]
    may_close: bool


def matters(tx: Transaction, query: MattersQuery) -> MattersBrief | None:
    """What the body of whoever asks keeps coming back to; None for a stranger."""
    here = body_asked(tx, query.body, query.channel)
    found = [one for one in bodies_for(tx, query.act.person) if here is None or one.id == here.id]
    if not found:
        return None
    body = found[0]
    meetings = tx.meetings(body.id)[-LAST_MEETINGS:]
    items = (item for meeting in reversed(meetings) for item in tx.items(meeting.id) if item.kind is ItemKind.MATTER)
    items = (item for item in items if not item.left_off_by)
    return MattersBrief(
        body=body,
        marks=marks_told(tx, tx.marks_open(body.id), query.act.person),
        items=tuple(item_told(tx, item, query.act.person) for item in items),
        may_close=check_role("matter-closing", roles_in(tx, body, query.act.person), tx.terms(body.terms)) is None,
    )


def mark_matter(tx: Transaction, command: MarkMatter) -> MatterKept | Refusal | FieldErrors:
    """Keep it, and tell whoever it is for, where that is somebody of the workspace."""
    body = tx.lock_body(command.body)
    if body is None:
        return refuse_unknown("no-such-body")
    terms = tx.terms(body.terms)
    if (bar := check_role("matter-marking", roles_in(tx, body, command.act.person), terms)) is not None:
        return refuse_in(tx, "matter-marking", bar, body=body.id)
    item = tx.item(command.item) if command.item else None
    item = item if item is not None and item.body == body.id else None
    title = clean_text(command.title) or (item.title if item is not None else "")
    errors = {
        "title": check_words(title, name="title", limit=TITLE_LIMIT),
        "whom": check_words(clean_text(command.whom), name="name", limit=NAME_LIMIT, required=False),
        "calls": None if command.calls in set(Calls) else Finding(code="calls-missing", met=False, reading="entry"),
    }
    if (wrong := wrong_fields(errors)) is not None:
        return wrong

    mark = Marked(
        team=tx.team,
        id=tx.new_id(),
        body=body.id,
        item=item.id if item is not None else "",
        calls=Calls(command.calls),
        title=title,
        person=command.person,
        whom=clean_text(command.whom),
        marked_by=command.act.person,
        at=tx.now(),
    )
    tx.add_mark(mark)
    tx.log(body.id, "slack:matter:marked", {"mark": mark.id, "calls": mark.calls.value, "title": tx.text(title)})

    if mark.person and mark.person != command.act.person:
        told = marks_told(tx, (mark,), mark.person)[0].title
        data = {"title": told, "calls": mark.calls.value, "by": command.act.person, "body": body.name}
        confidential = {"confidential": True} if is_item_hidden(tx, mark.item, "") else {}
        notify_about_body(tx, "matter-marked", body, mark.person, mark.id, data={**data, **confidential})
    return MatterKept(mark=mark.id, title=title, closed=False)


def close_matter(tx: Transaction, command: CloseMatter) -> MatterKept | Refusal | FieldErrors:
    """Nobody comes back to it any more."""
    mark = tx.mark(command.mark)
    body = tx.lock_body(mark.body) if mark is not None else None
    mark = tx.mark(command.mark)
    if mark is None or body is None:
        return refuse_unknown("no-such-matter")
    terms = tx.terms(body.terms)
    finding = check_role("matter-closing", roles_in(tx, body, command.act.person), terms)
    if finding is None and mark.closed_at is not None:
        finding = not_met(terms, "matter-closed", "membership")
    if finding is not None:
        return refuse_in(tx, "matter-closing", finding, body=body.id)
    note = clean_text(command.note, lines=True)
    if (wrong := check_words(note, name="note", limit=REASON_LIMIT, required=False)) is not None:
        return FieldErrors(errors={"note": wrong})

    tx.update_mark(mark.id, note=note, closed_by=command.act.person, closed_at=tx.now())
    tx.log(body.id, "slack:matter:closed", {"mark": mark.id, "note": tx.text(note) if note else None})
    return MatterKept(mark=mark.id, title=mark.title, closed=True)
