"""Enter a meeting that was called outside Quorate and has already been held. No one is sent anything about it."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass
from datetime import datetime
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.calendar.consent import can_be_waived
from bot.rules.calendar.notice import check_notice
from bot.rules.days.local_times import day_of
from bot.rules.facts.findings import Finding
from bot.services.common.fields import FieldErrors, parse_deadline
from bot.services.meetings.consent import check_reported_consent
from bot.services.people.at_meeting import days_off
from bot.services.people.seats import terms_on
from bot.services.people.short_notice import map_members
from storage.facts.meetings import OutsideNotice

if TYPE_CHECKING:
    from bot.rules.terms.parts import Terms
    from storage.facts import Body
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class PastMeeting:
    """A past meeting's type and start, and its notice as typed."""

    body: Body
    kind: str
    held_at: datetime
    notice_date: str
    notice_time: str


@dataclass(frozen=True, slots=True, kw_only=True)
class PastNotice:
    """What the form says about a past meeting's notice. `finding` is None until it is known when that was given."""

    needs_time: bool
    finding: Finding | None = None
    can_consent: tuple[tuple[str, str], ...] = ()
    """The ID and name of each member at that time, if their consent could make up for short notice."""
    terms: Terms | None = None
    """The terms on which `finding` rests, which may not be today's."""


@dataclass(frozen=True, slots=True, kw_only=True)
class JudgedNotice:
    given_at: datetime
    verdict: OutsideNotice
    consent: str | None


def check_past_date(tx: Transaction, meeting: PastMeeting) -> Finding | None:
    """Return why a meeting can't be entered for this date, or None.

    Before the committee was set up, Quorate knows neither its members nor its rules.
    """
    zone, body = ZoneInfo(tx.terms(meeting.body.terms).time_zone), meeting.body.id
    day, first_day = day_of(meeting.held_at, zone), day_of(tx.versions(body)[0].entered_at, zone)
    if day < first_day:
        return _build_error("meeting-before-set-up", earliest=first_day.isoformat())
    if meeting.kind not in _get_terms(tx, meeting).meetings.kinds:
        return _build_error("meeting-kind-newer")
    that_day = (other for other in tx.meetings(body) if day_of(other.held_at, zone) == day)
    is_known = any(other.kind == meeting.kind or other.held_at == meeting.held_at for other in that_day)
    return _build_error("meeting-entered-already") if is_known else None


def preview_notice(tx: Transaction, meeting: PastMeeting) -> PastNotice:
    terms, given_at = _get_terms(tx, meeting), _read_notice_time(tx, meeting)
    if isinstance(given_at, FieldErrors):
        return PastNotice(needs_time=_needs_time(terms, meeting.kind))
    finding = _check_notice(terms, meeting, given_at)
    members = map_members(tx, meeting.body.id, terms, given_at) if can_be_waived(terms, meeting.kind, finding) else {}
    people = tx.people(members)
    return PastNotice(
        needs_time=_needs_time(terms, meeting.kind),
        finding=finding,
        terms=terms,
        can_consent=tuple((person, people[person].name if person in people else "") for person in members),
    )


def judge_notice(tx: Transaction, meeting: PastMeeting, consenting: Collection[str]) -> JudgedNotice | FieldErrors:
    """Judge the notice by the terms of the meeting's day. Short notice is no error, because the meeting was held."""
    if (error := check_past_date(tx, meeting)) is not None:
        return FieldErrors(errors={"date": error})
    terms, given_at = _get_terms(tx, meeting), _read_notice_time(tx, meeting)
    if isinstance(given_at, FieldErrors):
        return given_at
    finding, members = _check_notice(terms, meeting, given_at), map_members(tx, meeting.body.id, terms, given_at)
    faults = {} if finding.met else {"date": finding}
    faults, consent = check_reported_consent(terms, meeting.kind, faults, members, consenting)
    if "consent" in faults:
        return FieldErrors(errors=faults)
    verdict = OutsideNotice.SHORT if faults else OutsideNotice.SUFFICIENT
    return JudgedNotice(given_at=given_at, verdict=verdict, consent=consent)


def _get_terms(tx: Transaction, meeting: PastMeeting) -> Terms:
    return tx.terms(terms_on(tx, meeting.body.id, meeting.held_at))


def _check_notice(terms: Terms, meeting: PastMeeting, given_at: datetime) -> Finding:
    holidays = days_off(terms, given_at)
    return check_notice(terms, kind=meeting.kind, given=given_at, held=meeting.held_at, holidays=holidays)


def _needs_time(terms: Terms, kind: str) -> bool:
    """Return whether the time of day can decide if notice was long enough."""
    rule = terms.meetings.kinds.get(kind)
    return rule is not None and rule.notice is not None and bool(rule.hours or terms.meetings.given_until)


def _read_notice_time(tx: Transaction, meeting: PastMeeting) -> datetime | FieldErrors:
    """Return when notice was given. Where only the day counts, that is the start of the day."""
    terms = _get_terms(tx, meeting)
    time = meeting.notice_time if _needs_time(terms, meeting.kind) else "00:00"
    if not meeting.notice_date or not time:
        return FieldErrors(
            errors={"notice_time" if meeting.notice_date else "notice_date": _build_error("notice-unsaid")}
        )
    given = parse_deadline(meeting.notice_date, time, terms.time_zone, "second")
    if isinstance(given, Finding):
        return FieldErrors(errors={"notice_date": given})
    if given.instant > meeting.held_at:
        return FieldErrors(errors={"notice_date": _build_error("notice-after-meeting")})
    return given.instant


def _build_error(code: str, **facts: str) -> Finding:
    return Finding(code=code, met=False, facts=facts, reading="entry")
