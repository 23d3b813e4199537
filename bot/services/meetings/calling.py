"""Calling a meeting with the notice that the terms ask."""

from __future__ import annotations

from dataclasses import dataclass, replace
from itertools import chain
from typing import TYPE_CHECKING

from bot.rules.calendar.notice import check_notice, earliest
from bot.rules.conduct.meetings import may_call_meeting
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.parsing.links import PLACE_LIMIT, links_typed
from bot.services.agenda.coming import prepared, update_agendas
from bot.services.agenda.items import matters_of
from bot.services.agenda.typed_items import add_linked_item, find_links_unasked
from bot.services.common.fields import (
    CLOCKS_CHANGE,
    TITLE_LIMIT,
    Deadline,
    FieldErrors,
    check_words,
    clean_text,
    parse_deadline,
)
from bot.services.common.refusals import refuse_in, refuse_unknown
from bot.services.decisions.form import actors
from bot.services.meetings.missing_reports import MissingReport, missing_reports
from bot.services.people.at_meeting import announce_at, change, days_off, first_met, load_meeting, tell_at
from bot.services.people.in_body import bodies_for
from bot.services.people.meeting_notices import noticed
from bot.services.people.on_decision import ROLE_SECRETARIAT, SECRETARIAT
from bot.services.petitions.meeting_requests import answer_with, asked_for
from bot.services.record.ratification_meetings import name_next_meeting
from storage.facts import Act, Meeting
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from datetime import date, datetime

    from bot.rules.terms.parts import Terms
    from storage.facts import Body
    from storage.transaction import Transaction

MATTERS_LIMIT = 1500
MAX_MATTERS = 20
LENGTHS = (30, 45, 60, 75, 90, 105, 120, 150, 180, 210, 240, 300, 360, 420, 480)
"""For how many minutes a meeting may be called."""


@dataclass(frozen=True, slots=True, kw_only=True)
class CallMeeting:
    """A form as filled in. `date` and `time`: by the clocks of the terms; `matters`: one a line; `place`: or a link.

    `which`: of two equal times in the night in which clocks go back, `first` or `second`.
    """

    act: Act
    body: str
    kind: str
    date: str = ""
    time: str = ""
    which: str = ""
    place: str = ""
    matters: str = ""
    lasts: str = ""
    """How many minutes, one of `LENGTHS`; empty: not said, and a calendar takes it to be an hour."""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class MeetingCalled:
    meeting: str
    body: str
    kind: str
    held_at: str


@dataclass(frozen=True, slots=True, kw_only=True)
class CallingQuery:
    """What the form shows: `body` chosen or "", in the channel `channel` or anywhere; the rest as entered so far.

    `settled`: the form does not ask which body, and is about `body` alone.
    """

    act: Act
    channel: str = ""
    body: str = ""
    kind: str = ""
    date: str = ""
    time: str = ""
    matters: str = ""
    settled: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class CallingBrief:
    """What the terms make of a meeting while it is being called.

    `kinds`: those that the reader may call; `refusal`: why none; `notice`: of the date chosen; `earliest`: local days.
    `clock`: that the time chosen does not exist that night, or comes twice.
    """

    bodies: tuple[Body, ...]
    body: Body
    terms: Terms
    kinds: tuple[str, ...]
    refusal: Finding | None
    kind: str
    notice: Finding | None
    earliest: date | None
    clock: Finding | None = None
    reports: tuple[MissingReport, ...] = ()
    """What the terms want before a meeting, and nobody has given."""


def calling(tx: Transaction, query: CallingQuery) -> CallingBrief | None:
    """What the form for a new meeting shows; None for somebody of no body."""
    here = tx.body(query.body) if query.settled else tx.body_in_channel(query.channel) if query.channel else None
    bodies = (here,) if here else bodies_for(tx, query.act.person)
    if not bodies:
        return None
    named = (body for body in bodies if body.id == query.body)
    body = next(chain(named, (body for body in bodies if _can_call_any(tx, body))), bodies[0])
    terms = tx.terms(body.terms)
    findings = {kind: may_call(tx, body, terms, kind, "?") for kind in terms.meetings.kinds}
    kinds = tuple(kind for kind, finding in findings.items() if finding.met)
    kind = query.kind if query.kind in kinds else next(iter(kinds), "")
    now = tx.now()
    off = days_off(terms, now)
    held = chosen_moment(terms, query.date, query.time or "12:00")
    known = held if kind and query.date and isinstance(held, Deadline) else None
    notice = check_notice(terms, kind=kind, given=now, held=known.instant, holidays=off) if known else None
    return CallingBrief(
        bodies=bodies,
        body=body,
        terms=terms,
        reports=missing_reports(tx, body.id, terms),
        kinds=kinds,
        refusal=None if kinds else next(iter(findings.values()), None),
        kind=kind,
        notice=notice,
        earliest=earliest(terms, kind=kind, given=now, holidays=off) if kind else None,
        clock=changed_clock(held) if query.time else None,
    )


def _can_call_any(tx: Transaction, body: Body) -> bool:
    terms = tx.terms(body.terms)
    return any(may_call(tx, body, terms, kind, "?").met for kind in terms.meetings.kinds)


def may_call(tx: Transaction, body: Body, terms: Terms, kind: str, matters: str) -> Finding:
    """What the terms say to whoever acts about calling such a meeting, in whichever of their rights they allow it."""
    also = (ROLE_SECRETARIAT,) if tx.act.person in tx.officers(body.id, SECRETARIAT) else ()
    named = (*actors(tx, body.id, terms, tx.act.person), *also)
    asked, lines = asked_for(tx, body, terms), matters_of(matters)
    return first_met([may_call_meeting(terms, by=one, kind=kind, matters=lines, asked=asked) for one in named])


def _not_an_agenda(matters: str) -> Finding | None:
    """Why matters do not become items of the agenda, each as it was written and none left out; None where they do."""
    lines = matters_of(matters)
    if len(lines) > MAX_MATTERS:
        return Finding(code="matters-too-many", met=False, facts={"most": MAX_MATTERS}, reading="entry")
    for line in lines:
        wrong = check_words(line, name="matter", limit=TITLE_LIMIT)
        if wrong is not None and "over" in wrong.facts:
            return replace(wrong, facts={**wrong.facts, "title": line[:40]})
    return check_words(matters, name="text", limit=MATTERS_LIMIT, required=False)


def chosen_moment(terms: Terms, day: str, time: str, which: str = "") -> Deadline | Finding:
    """The moment that a form names by the clocks of the terms, or what is wrong with it."""
    if not day.strip() or not time.strip():
        return Finding(code="meeting-date-missing", met=False, reading="entry")
    return parse_deadline(day, time, terms.time_zone, which)


def changed_clock(held: Deadline | Finding) -> Finding | None:
    """That a time does not exist in the night in which clocks change, or comes twice; None for everything else."""
    return held if isinstance(held, Finding) and held.code in CLOCKS_CHANGE else None


def call_meeting(tx: Transaction, command: CallMeeting) -> MeetingCalled | Refusal | FieldErrors:
    """Call a meeting: notice is given now, to every member and to the channel. Too short a notice calls nothing."""
    if (body := tx.body(command.body)) is None:
        return refuse_unknown("no-such-body")
    now, terms = tx.now(), tx.terms(body.terms)
    matters = clean_text(command.matters, lines=True)
    finding = may_call(tx, body, terms, command.kind, matters)
    if finding.code == "matters-needed":
        return FieldErrors(errors={"matters": finding})
    if not finding.met:
        return refuse_in(tx, "meeting", finding, body=body.id)
    place = clean_text(links_typed(command.place))
    held = chosen_moment(terms, command.date, command.time, command.which)
    errors = wrong_date(terms, command.kind, held, now) | {
        name: wrong
        for name, wrong in (
            ("matters", _not_an_agenda(matters)),
            ("place", check_words(place, name="note", limit=PLACE_LIMIT, required=False)),
            ("lasts", _no_length(command.lasts)),
        )
        if wrong is not None
    }
    if errors or isinstance(held, Finding):
        return FieldErrors(errors=errors)

    meeting = Meeting(
        team=body.team, id=tx.new_id(), body=body.id, kind=command.kind, held_at=held.instant, zone=terms.time_zone
    )
    tx.add_meeting(meeting)
    _notify(tx, meeting, now, matters=matters, place=place, lasts=int(command.lasts) if command.lasts else None)
    answer_with(tx, body, terms, meeting)
    return MeetingCalled(meeting=meeting.id, body=body.id, kind=meeting.kind, held_at=meeting.held_at.isoformat())


def tell_newcomer(tx: Transaction, body: Body, person: str) -> None:
    """Give somebody who joins the body the notice of each meeting ahead that the others were given."""
    for meeting in tx.meetings(body.id, after=tx.now()):
        house = load_meeting(tx, meeting.id, lock=False)
        if house is None or not house.sitting.called_by:
            continue
        if moved := tx.movings(meeting.id):
            tell_at(tx, "meeting-moved", house, person, moved[-1].id, moving=moved[-1].id)
        else:
            tell_at(tx, "meeting-notice", house, person)


def wrong_date(terms: Terms, kind: str, held: Deadline | Finding, now: datetime) -> dict[str, Finding]:
    """What is wrong with the date or the time, the notice included."""
    if isinstance(held, Finding):
        return {"time" if changed_clock(held) else "date": held}
    notice = check_notice(terms, kind=kind, given=now, held=held.instant, holidays=days_off(terms, now))
    return {"date": notice} if notice.met is False else {}


def _no_length(lasts: str) -> Finding | None:
    known = not lasts or lasts in map(str, LENGTHS)
    return None if known else Finding(code="length-unknown", met=False, reading="entry")


def _notify(tx: Transaction, meeting: Meeting, now: datetime, *, matters: str, place: str, lasts: int | None) -> None:
    """Put the meeting's matters on its agenda and give notice of it to all."""
    house = load_meeting(tx, meeting.id)
    if house is None:
        raise LookupError(meeting.id)
    house = change(tx, house, called_by=tx.act.person, called_at=now, matters=matters, place=place, lasts=lasts)
    house = prepared(tx, house, now)
    for line in matters_of(matters):
        add_linked_item(tx, house, now, find_links_unasked(tx, house, line), title=line)
    update_agendas(tx, house.body.id)
    data = {"meeting": meeting.id, "kind": meeting.kind, "held_at": meeting.held_at.isoformat(), "lasts": lasts}
    tx.log(house.body.id, "slack:meeting:called", {**data, "matters": tx.text(matters) if matters else None})
    announce_at(tx, "meeting-notice", house)
    for person in noticed(tx, house):
        tell_at(tx, "meeting-notice", house, person)
    name_next_meeting(tx, house.body.id)
