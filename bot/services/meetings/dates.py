"""Propose dates for a body's next meetings to someone who may call them. Read-only."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.calendar.rhythm import Diary, latest_next, proposals, usual_day, usual_words
from bot.rules.days.local_times import day_of
from bot.services.meetings.calling import choose_refusal, list_draft_recipients, may_call
from bot.services.people.at_meeting import days_off
from bot.services.people.in_body import bodies_for, body_asked
from bot.services.people.on_decision import SECRETARIAT
from storage.facts import Act

if TYPE_CHECKING:
    from datetime import date

    from bot.rules.calendar.rhythm import Proposal
    from bot.rules.facts.findings import Finding
    from bot.rules.schema.meeting_slots import RhythmForm
    from bot.rules.terms.parts import Terms
    from storage.facts import Body
    from storage.transaction import Transaction

ANY_MATTERS = "?"
"""A placeholder for permission checks. The meeting's real matters are entered later, in the form."""


@dataclass(frozen=True, slots=True, kw_only=True)
class DatesQuery:
    """Ask for dates for `body`, the body in `channel`, or the user's first body whose meetings they may call."""

    act: Act
    channel: str = ""
    body: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class DatesBrief:
    """Proposed meeting dates, and the facts that they are based on.

    `last` is the local date of the latest meeting held or called, and `time` is its start time ("17:00") or "".
    `refusal` says why the user cannot call a meeting. `rhythm` is None if the terms set no frequency for this type.
    """

    body: Body
    terms: Terms
    kind: str
    refusal: Finding | None
    rhythm: RhythmForm | None
    last: date | None
    latest: date | None
    time: str
    usual: str
    """The terms' wording for the body's usual meeting day, or "" if they give none."""
    usual_read: bool
    """Whether `usual` names a day of the week."""
    proposals: tuple[Proposal, ...]


def dates_of(tx: Transaction, query: DatesQuery) -> DatesBrief | None:
    """Propose the next meeting dates at the frequency that the terms set. Return None if the user has no committee."""
    bodies = _list_candidate_bodies(tx, query)
    briefs = [_brief(tx, body) for body in bodies]
    return next((brief for brief in briefs if brief.refusal is None), briefs[0] if briefs else None)


def may_call_in(tx: Transaction, body: Body) -> bool:
    """Return whether the acting user may call any type of meeting of the body."""
    terms = tx.terms(body.terms)
    return any(may_call(tx, body, terms, kind, ANY_MATTERS).met for kind in terms.meetings.kinds)


def where_to_call(tx: Transaction, query: DatesQuery) -> str:
    """Return the ID of the first body in which the user may call a meeting, or "" if there is none."""
    return next((body.id for body in _list_candidate_bodies(tx, query) if may_call_in(tx, body)), "")


def find_where_to_enter(tx: Transaction, query: DatesQuery) -> str:
    """Return the ID of the first body whose past meetings the user may enter as its secretary, or ""."""
    bodies = _list_candidate_bodies(tx, query)
    return next((body.id for body in bodies if query.act.person in tx.officers(body.id, SECRETARIAT)), "")


def _list_candidate_bodies(tx: Transaction, query: DatesQuery) -> tuple[Body, ...]:
    named = body_asked(tx, query.body, query.channel)
    return (named,) if named is not None else bodies_for(tx, query.act.person)


def _brief(tx: Transaction, body: Body) -> DatesBrief:
    terms, now = tx.terms(body.terms), tx.now()
    zone, rhythm = ZoneInfo(terms.time_zone), terms.meetings.rhythm
    findings = {kind: may_call(tx, body, terms, kind, ANY_MATTERS) for kind in terms.meetings.kinds}
    meetings = tx.meetings(body.id)
    usual = [*([rhythm.kind] if rhythm else []), *(meeting.kind for meeting in reversed(meetings)), *findings]
    kinds = [
        kind for kind in usual if kind in findings and (findings[kind].met or list_draft_recipients(tx, body, kind))
    ]
    kind = next(iter(kinds), "")
    regular = [meeting for meeting in meetings if meeting.kind == kind] or list(meetings)
    last = day_of(regular[-1].held_at, zone) if regular else None
    taken = frozenset(day_of(meeting.held_at, zone) for meeting in meetings)
    held = [day_of(meeting.held_at, zone) for meeting in meetings if meeting.kind == kind]
    adopted = tx.adopted_at(body.id)
    since = None if adopted is None else day_of(adopted, zone)
    diary = Diary(last=last, given=now, taken=taken, holidays=days_off(terms, now), held=held, since=since)
    kind_rhythm = rhythm if rhythm is not None and rhythm.kind == kind else None
    return DatesBrief(
        body=body,
        terms=terms,
        kind=kind,
        refusal=None if kinds else choose_refusal(terms, findings),
        rhythm=kind_rhythm,
        last=last,
        latest=latest_next(kind_rhythm, last, held=held, since=since),
        time=f"{regular[-1].held_at.astimezone(zone):%H:%M}" if regular else "",
        usual=usual_words(terms),
        usual_read=usual_day(terms) is not None,
        proposals=proposals(terms, kind, diary) if kind else (),
    )
