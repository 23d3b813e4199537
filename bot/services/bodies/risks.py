"""Risks and matters for attention. Anyone in a body can flag one, and it is listed until it is closed."""

from dataclasses import dataclass

from bot.rules.facts.findings import Finding, Refusal
from bot.rules.parsing.text import beginning
from bot.services.checks.fields import REASON_LIMIT, TITLE_LIMIT, FieldErrors, check_words, clean_text, wrong_fields
from bot.services.checks.permissions import check_role, not_met
from bot.services.participants.body_roles import bodies_for, body_asked, roles_in
from bot.services.participants.confidentiality import is_item_hidden, item_told, marks_told
from bot.services.shared_writes.messages import notify_about_body
from bot.services.shared_writes.refusals import refuse_in, refuse_unknown
from storage.facts import Act, AgendaItem, Body, ItemKind
from storage.facts.matters import Calls, Marked
from storage.queries.inbox import service_result
from storage.transaction import Transaction

NAME_LIMIT = 100
LAST_MEETINGS = 2
"""Items can be flagged from the agendas of this many of the latest meetings, including future ones."""


@dataclass(frozen=True, slots=True, kw_only=True)
class MarkMatter:
    """Command to flag a matter. `title` is required unless an agenda `item` is chosen.

    `person` (a Slack ID) or `whom` (free text) says whose attention it needs.
    """

    act: Act
    body: str
    calls: str = ""
    item: str = ""
    title: str = ""
    person: str = ""
    whom: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class CloseMatter:
    """Command to close a flagged matter. `note` says how it was resolved."""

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
    """A body's open flagged matters, the agenda `items` that can be flagged, and whether the reader may close one."""

    body: Body
    marks: tuple[Marked, ...]
    items: tuple[AgendaItem, ...]
    may_close: bool
    zone: str = "Europe/London"


def matters(tx: Transaction, query: MattersQuery) -> MattersBrief | None:
    """Return the open flagged matters of the requester's body, or None if they are not in it."""
    requested = body_asked(tx, query.body, query.channel)
    bodies = [own for own in bodies_for(tx, query.act.person) if requested is None or own.id == requested.id]
    if not bodies:
        return None
    body = bodies[0]
    meetings = tx.meetings(body.id)[-LAST_MEETINGS:]
    items = (item for meeting in reversed(meetings) for item in tx.items(meeting.id) if item.kind is ItemKind.MATTER)
    items = (item for item in items if not item.left_off_by)
    return MattersBrief(
        zone=tx.terms(body.terms).time_zone,
        body=body,
        marks=marks_told(tx, tx.marks_open(body.id), query.act.person),
        items=tuple(item_told(tx, item, query.act.person) for item in items),
        may_close=check_role("matter-closing", roles_in(tx, body, query.act.person), tx.terms(body.terms)) is None,
    )


def mark_matter(tx: Transaction, command: MarkMatter) -> MatterKept | Refusal | FieldErrors:
    """Flag a risk or a matter for attention, and notify the person it is for if they are in the workspace."""
    body = tx.lock_body(command.body)
    if body is None:
        return refuse_unknown("no-such-body")
    terms = tx.terms(body.terms)
    if (bar := check_role("matter-marking", roles_in(tx, body, command.act.person), terms)) is not None:
        return refuse_in(tx, "matter-marking", bar, body=body.id)
    item = tx.item(command.item) if command.item else None
    item = item if item is not None and item.body == body.id else None
    title = clean_text(command.title) or (beginning(item.title, TITLE_LIMIT) if item is not None else "")
    errors = {
        "title": check_words(title, name="title", limit=TITLE_LIMIT),
        "whom": check_words(clean_text(command.whom), name="name", limit=NAME_LIMIT, required=False),
        "calls": None if command.calls in set(Calls) else Finding(code="calls-missing", met=False, reading="entry"),
    }
    if (invalid := wrong_fields(errors)) is not None:
        return invalid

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
    tx.add(mark)
    tx.log(body.id, "slack:matter:marked", {"mark": mark.id, "calls": mark.calls.value, "title": tx.text(title)})

    if mark.person and mark.person != command.act.person:
        shown_title = marks_told(tx, (mark,), mark.person)[0].title
        data = {"title": shown_title, "calls": mark.calls.value, "by": command.act.person, "body": body.name}
        confidential = {"confidential": True} if is_item_hidden(tx, mark.item, "") else {}
        notify_about_body(tx, "matter-marked", body, mark.person, mark.id, data={**data, **confidential})
    return MatterKept(mark=mark.id, title=title, closed=False)


def close_matter(tx: Transaction, command: CloseMatter) -> MatterKept | Refusal | FieldErrors:
    """Close a flagged matter with an optional note, so that it is no longer listed."""
    mark = tx.get(Marked, command.mark)
    body = tx.lock_body(mark.body) if mark is not None else None
    mark = tx.get(Marked, command.mark)
    if mark is None or body is None:
        return refuse_unknown("no-such-matter")
    terms = tx.terms(body.terms)
    finding = check_role("matter-closing", roles_in(tx, body, command.act.person), terms)
    if finding is None and mark.closed_at is not None:
        finding = not_met(terms, "matter-closed", "membership")
    if finding is not None:
        return refuse_in(tx, "matter-closing", finding, body=body.id)
    note = clean_text(command.note, lines=True)
    if (error := check_words(note, name="note", limit=REASON_LIMIT, required=False)) is not None:
        return FieldErrors(errors={"note": error})

    tx.update(Marked, mark.id, note=note, closed_by=command.act.person, closed_at=tx.now())
    tx.log(body.id, "slack:matter:closed", {"mark": mark.id, "note": tx.text(note) if note else None})
    return MatterKept(mark=mark.id, title=mark.title, closed=True)
