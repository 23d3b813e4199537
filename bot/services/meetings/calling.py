"""Call a meeting, with the notice that the terms of reference require, or enter one that has been held."""

from __future__ import annotations

from dataclasses import dataclass
from itertools import chain
from typing import TYPE_CHECKING

from bot.rules.calendar.notice import check_notice, earliest
from bot.rules.conduct.meetings import may_call_meeting
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.parsing.agendas import read_agenda
from bot.rules.parsing.links import PLACE_LIMIT, links_typed
from bot.services.agenda.coming import prepared
from bot.services.agenda.items import matters_of
from bot.services.agenda.last_agenda import LastAgendaQuery, find_last_agenda
from bot.services.agenda.pasted import check_lines, clean_agenda
from bot.services.common.fields import (
    CLOCKS_CHANGE,
    Deadline,
    FieldErrors,
    check_words,
    clean_text,
    parse_deadline,
)
from bot.services.common.refusals import refuse_in, refuse_unknown
from bot.services.meetings.agenda_check import AgendaCheck, LineAnswers, apply_answers, build_check, check_answers
from bot.services.meetings.consent import announce_consent, check_reported_consent, list_who_can_consent
from bot.services.meetings.missing_reports import MissingReport, missing_reports
from bot.services.meetings.past_meetings import (
    JudgedNotice,
    PastMeeting,
    PastNotice,
    check_past_date,
    judge_notice,
    preview_notice,
)
from bot.services.people.at_meeting import days_off, first_met, load_meeting
from bot.services.people.chairs_deputy import find_covered_officer, list_arranging_actors
from bot.services.people.in_body import bodies_for
from bot.services.people.meeting_messages import announce_at, tell_at
from bot.services.people.meeting_notices import noticed, send_notices_to_appointee
from bot.services.people.on_decision import SECRETARIAT
from bot.services.people.short_notice import map_members
from bot.services.people.sitting_changes import change
from bot.services.petitions.meeting_requests import answer_with, asked_for, list_callers
from bot.services.petitions.single_requests import grant_requests, lock_requests
from bot.services.record.outdated_notices import name_next_meeting
from storage.facts import Act, Meeting
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from datetime import date, datetime

    from bot.rules.terms.parts import Terms
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import Body
    from storage.transaction import Transaction

MATTERS_LIMIT = 1500
"""How much of a drafted agenda a message quotes."""
LENGTHS = (30, 45, 60, 75, 90, 105, 120, 150, 180, 210, 240, 300, 360, 420, 480)
"""The allowed lengths of a meeting, in minutes."""


@dataclass(frozen=True, slots=True, kw_only=True)
class CallMeeting:
    """The form for calling a meeting, as submitted.

    `date` and `time` are in the committee's time zone, `matters` has one per line, and `place` may be a link. `which`
    is `first` or `second`, for a time that occurs twice when the clocks go back.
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
    """The length in minutes, from `LENGTHS`. If it is empty, calendars assume an hour."""
    consent: tuple[str, ...] = ()
    """The members who have agreed to short notice. It is ignored if the notice is long enough."""
    proposal: str = ""
    """The ID of the member's request that this answers, if any."""
    notice_date: str = ""
    notice_time: str = ""
    """When notice was given outside Quorate. They are read only if the meeting is in the past."""
    line_answers: LineAnswers | None = None
    """As in `AddItems`."""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class MeetingCalled:
    meeting: str
    body: str
    kind: str
    held_at: str
    is_past: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class CallingQuery:
    """The current state of the form for calling a meeting. `body` and `channel` are empty if there is none.

    If `settled` is set, the form is for `body` and does not offer a choice of committee.
    """

    act: Act
    channel: str = ""
    body: str = ""
    kind: str = ""
    date: str = ""
    time: str = ""
    matters: str = ""
    settled: bool = False
    notice_date: str = ""
    notice_time: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class CallingBrief:
    """The read model for the form that calls a meeting.

    `kinds` lists the types of meeting that the reader may call, and `refusal` says why there are none. `notice` checks
    the chosen date, and `earliest` is the first local date with enough notice. `clock` is set if a clock change skips
    or repeats the chosen time.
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
    """Reports that the terms require before a meeting and that have not been given."""
    can_consent: tuple[tuple[str, str], ...] = ()
    """The members' IDs and names, if the notice is short and their consent could allow that."""
    past: PastNotice | None = None
    """Set if the chosen date has passed. `notice` then only says why no meeting can be entered for it."""
    only_past: Finding | None = None
    """Why the reader can't call a meeting, if they can still enter one that has been held."""
    asks: tuple[str, ...] = ()
    """The names of those who may call this meeting, if the reader is a secretary who can only draft it."""
    has_last_agenda: bool = False


def calling(tx: Transaction, query: CallingQuery) -> CallingBrief | None:
    """Return the data for the form that calls a meeting, or None if the user is on no committee."""
    fixed = tx.body(query.body) if query.settled else tx.body_in_channel(query.channel) if query.channel else None
    bodies = (fixed,) if fixed else bodies_for(tx, query.act.person)
    if not bodies:
        return None
    named = (body for body in bodies if body.id == query.body)
    body = next(chain(named, (body for body in bodies if _can_call_any(tx, body))), bodies[0])
    terms = tx.terms(body.terms)
    findings = {kind: may_call(tx, body, terms, kind, "?") for kind in terms.meetings.kinds}
    now = tx.now()
    holidays = days_off(terms, now)
    chosen = chosen_moment(terms, query.date, query.time or "12:00")
    held_at = _find_past_start(terms, query, now)
    callers = {kind: list_draft_recipients(tx, body, kind) for kind, finding in findings.items() if not finding.met}
    can_call = any(finding.met for finding in findings.values()) or any(callers.values())
    can_record = (held_at is not None or not can_call) and _is_secretary(tx, body)
    kinds = tuple(kind for kind, finding in findings.items() if finding.met or can_record or callers[kind])
    kind = query.kind if query.kind in kinds else min(kinds, key=lambda name: not findings[name].met, default="")
    moment = chosen if kind and query.date and isinstance(chosen, Deadline) else None
    notice = check_notice(terms, kind=kind, given=now, held=moment.instant, holidays=holidays) if moment else None
    past = None
    if held_at is not None and kind:
        meeting = _describe_past(body, kind, held_at, query)
        notice, past = check_past_date(tx, meeting), preview_notice(tx, meeting)
    return CallingBrief(
        past=past,
        has_last_agenda=bool(find_last_agenda(tx, LastAgendaQuery(act=query.act, body=body.id))),
        asks=() if past else _list_names(tx, callers.get(kind, ())),
        only_past=None if can_call or not kinds else findings[kind],
        bodies=bodies,
        body=body,
        terms=terms,
        reports=missing_reports(tx, body.id, terms),
        kinds=kinds,
        refusal=None if kinds else choose_refusal(terms, findings),
        kind=kind,
        notice=notice,
        earliest=earliest(terms, kind=kind, given=now, holidays=holidays) if kind else None,
        clock=changed_clock(chosen) if query.time else None,
        can_consent=list_who_can_consent(tx, body.id, terms, kind, notice),
    )


def list_draft_recipients(tx: Transaction, body: Body, kind: str) -> tuple[str, ...]:
    """Return who may call this kind of meeting, if the acting user is a secretary who can draft it for them."""
    return list_callers(tx, body, tx.terms(body.terms), kind) if _is_secretary(tx, body) else ()


def _list_names(tx: Transaction, people: tuple[str, ...]) -> tuple[str, ...]:
    profiles = tx.people(people) if people else {}
    return tuple(profiles[person].name if person in profiles else person for person in people)


def _find_past_start(terms: Terms, query: CallingQuery, now: datetime) -> datetime | None:
    """Return the chosen start if it has passed. Until a time is chosen, today has not."""
    chosen = chosen_moment(terms, query.date, query.time or "23:59", "first")
    return chosen.instant if isinstance(chosen, Deadline) and chosen.instant < now else None


def _describe_past(body: Body, kind: str, held_at: datetime, form: CallingQuery | CallMeeting) -> PastMeeting:
    return PastMeeting(
        body=body, kind=kind, held_at=held_at, notice_date=form.notice_date, notice_time=form.notice_time
    )


def _is_secretary(tx: Transaction, body: Body) -> bool:
    """A secretary can record that a meeting was held, whoever had to call it."""
    return tx.act.person in tx.officers(body.id, SECRETARIAT)


def _can_call_any(tx: Transaction, body: Body) -> bool:
    terms = tx.terms(body.terms)
    return any(may_call(tx, body, terms, kind, "?").met for kind in terms.meetings.kinds)


def choose_refusal(terms: Terms, findings: dict[str, Finding]) -> Finding | None:
    """Say why someone can call no type of meeting, by the rule for a type that members can call if there is one."""
    kinds = terms.meetings.kinds
    for_members = (findings[kind] for kind in findings if {"member", "voting-member"} & set(kinds[kind].called_by))
    return next(chain(for_members, findings.values()), None)


def may_call(tx: Transaction, body: Body, terms: Terms, kind: str, matters: str) -> Finding:
    """Return a finding on whether the acting user may call this type of meeting, in any of their roles."""
    roles = list_arranging_actors(tx, body.id, terms, tx.act.person)
    requesters, lines = asked_for(tx, body, terms), matters_of(matters)
    return first_met([may_call_meeting(terms, by=role, kind=kind, matters=lines, asked=requesters) for role in roles])


def chosen_moment(terms: Terms, day: str, time: str, which: str = "") -> Deadline | Finding:
    """Parse a form's date and time in the committee's time zone, or return a finding that says what is wrong."""
    if not day.strip() or not time.strip():
        return Finding(code="meeting-date-missing", met=False, reading="entry")
    return parse_deadline(day, time, terms.time_zone, which)


def changed_clock(held: Deadline | Finding) -> Finding | None:
    """Return the finding if it says that a clock change skips or repeats the time, and otherwise None."""
    return held if isinstance(held, Finding) and held.code in CLOCKS_CHANGE else None


def call_meeting(tx: Transaction, command: CallMeeting) -> MeetingCalled | Refusal | FieldErrors:
    """Call a meeting and give notice to every member and the channel. Short notice is refused without consent."""
    if (body := tx.body(command.body)) is None:
        return refuse_unknown("no-such-body")
    now, terms = tx.now(), tx.terms(body.terms)
    matters = clean_agenda(command.matters)
    chosen = chosen_moment(terms, command.date, command.time, command.which)
    if isinstance(chosen, Deadline) and chosen.instant < now and not command.proposal:
        return _enter_past_meeting(tx, _describe_past(body, command.kind, chosen.instant, command), command)
    finding = may_call(tx, body, terms, command.kind, matters)
    if finding.code == "matters-needed":
        return FieldErrors(errors={"matters": finding})
    if not finding.met:
        return refuse_in(tx, "meeting", finding, body=body.id)
    requests = lock_requests(tx, body, command.proposal, matters_of(matters))
    if isinstance(requests, Finding):
        return refuse_in(tx, "meeting", requests, body=body.id)
    errors, consent = check_calling_form(tx, body, command)
    if errors or isinstance(chosen, Finding):
        return FieldErrors(errors=errors)

    meeting = Meeting(
        team=body.team, id=tx.new_id(), body=body.id, kind=command.kind, held_at=chosen.instant, zone=terms.time_zone
    )
    tx.add(meeting)
    announce_consent(tx, _give_notice(tx, meeting, now, command, consent))
    answer_with(tx, body, terms, meeting)
    grant_requests(tx, body, requests, meeting)
    return MeetingCalled(meeting=meeting.id, body=body.id, kind=meeting.kind, held_at=meeting.held_at.isoformat())


def check_calling_form(tx: Transaction, body: Body, command: CallMeeting) -> tuple[dict[str, Finding], str | None]:
    """Return the form's errors if the meeting were called now, and the seats that consent to short notice."""
    now, terms = tx.now(), tx.terms(body.terms)
    chosen = chosen_moment(terms, command.date, command.time, command.which)
    errors, members = wrong_date(terms, command.kind, chosen, now), map_members(tx, body.id, terms, now)
    errors, consent = check_reported_consent(terms, command.kind, errors, members, command.consent)
    matters, place = clean_agenda(command.matters), clean_text(links_typed(command.place))
    errors |= _check_details(matters, place, command.lasts)
    return errors or _check_line_answers(tx, command), consent


def _check_line_answers(tx: Transaction, command: CallMeeting) -> dict[str, Finding]:
    if command.line_answers is None or not command.matters:
        return {}
    with tx.rehearse() as trial:
        check = preview_called_agenda(trial, command)
        wrong = check_answers(trial, check, command.line_answers, "matters") if check else None
    return dict(wrong.errors) if wrong else {}


def preview_called_agenda(tx: Transaction, command: CallMeeting) -> AgendaCheck | None:
    """Return the check for the form's agenda, or None if it would be refused. It writes, so only rehearse it."""
    if (body := tx.body(command.body)) is None:
        return None
    terms = tx.terms(body.terms)
    chosen = chosen_moment(terms, command.date, command.time, command.which)
    matters = clean_agenda(command.matters)
    if isinstance(chosen, Finding) or command.kind not in terms.meetings.kinds or check_lines(read_agenda(matters)):
        return None
    if not (may_call(tx, body, terms, command.kind, "?").met or _is_secretary(tx, body)):
        return None
    details: dict[str, object] = {"called_at": tx.now()}
    if chosen.instant < tx.now():
        notice = judge_notice(tx, _describe_past(body, command.kind, chosen.instant, command), command.consent)
        if isinstance(notice, FieldErrors):
            return None
        details = _describe_outside_notice(tx, notice)
    meeting = Meeting(
        team=body.team, id=tx.new_id(), body=body.id, kind=command.kind, held_at=chosen.instant, zone=terms.time_zone
    )
    tx.add(meeting)
    return _prepare_check(tx, meeting, command, **details)


def _check_details(matters: str, place: str, lasts: str) -> dict[str, Finding]:
    errors = {
        "matters": check_lines(read_agenda(matters)),
        "place": check_words(place, name="note", limit=PLACE_LIMIT, required=False),
        "lasts": _check_length(lasts),
    }
    return {name: error for name, error in errors.items() if error is not None}


def _enter_past_meeting(
    tx: Transaction, past: PastMeeting, command: CallMeeting
) -> MeetingCalled | Refusal | FieldErrors:
    body, terms = past.body, tx.terms(past.body.terms)
    matters, place = clean_agenda(command.matters), clean_text(links_typed(command.place))
    finding = may_call(tx, body, terms, past.kind, "?")
    if not finding.met and not (past.kind in terms.meetings.kinds and _is_secretary(tx, body)):
        return refuse_in(tx, "meeting", finding, body=body.id)
    notice, errors = judge_notice(tx, past, command.consent), _check_details(matters, place, "")
    if (rule := terms.meetings.kinds[past.kind]).names_matters and not matters_of(matters):
        errors["matters"] = Finding(code="matters-needed", clause=rule.clause, met=False, facts={"kind": past.kind})
    if errors or isinstance(notice, FieldErrors):
        return FieldErrors(errors={**(notice.errors if isinstance(notice, FieldErrors) else {}), **errors})
    if errors := _check_line_answers(tx, command):
        return FieldErrors(errors=errors)
    meeting = Meeting(
        team=body.team, id=tx.new_id(), body=body.id, kind=past.kind, held_at=past.held_at, zone=terms.time_zone
    )
    tx.add(meeting)
    _record_outside_notice(tx, meeting, notice, command)
    held_at = meeting.held_at.isoformat()
    return MeetingCalled(meeting=meeting.id, body=body.id, kind=meeting.kind, held_at=held_at, is_past=True)


def _describe_outside_notice(tx: Transaction, notice: JudgedNotice) -> dict[str, object]:
    return {
        "called_at": notice.given_at,
        "outside_notice": notice.verdict,
        "consent": notice.consent,
        "agenda_edited_at": tx.now(),
    }


def _record_outside_notice(tx: Transaction, meeting: Meeting, notice: JudgedNotice, command: CallMeeting) -> None:
    facts = _start_agenda(tx, meeting, command, **_describe_outside_notice(tx, notice))
    matters = facts.sitting.matters
    data = {
        "meeting": meeting.id,
        "kind": meeting.kind,
        "held_at": meeting.held_at.isoformat(),
        "notice_at": notice.given_at.isoformat(),
        "notice": notice.verdict.value,
        "of_seats": (notice.consent or "").split(),
        "matters": tx.text(matters) if matters else None,
    }
    tx.log(facts.body.id, "slack:meeting:entered", data)


def _start_agenda(tx: Transaction, meeting: Meeting, command: CallMeeting, **details: object) -> MeetingFacts:
    """Store how a meeting was called, and put the matters in its notice on its agenda."""
    place = clean_text(links_typed(command.place))
    check = _prepare_check(tx, meeting, command, place=place, **details)
    apply_answers(tx, check, command.line_answers)
    return check.meeting


def _prepare_check(tx: Transaction, meeting: Meeting, command: CallMeeting, **details: object) -> AgendaCheck:
    matters = clean_agenda(command.matters)
    facts, now = load_meeting(tx, meeting.id), tx.now()
    if facts is None:
        raise LookupError(meeting.id)
    facts = prepared(tx, change(tx, facts, called_by=tx.act.person, matters=matters, **details), now)
    return build_check(tx, facts, matters, command.line_answers)


def tell_newcomer(tx: Transaction, body: Body, person: str) -> None:
    """Send someone who has just been appointed the notice of each meeting that has already been called."""
    send_notices_to_appointee(tx, body.id, person)


def wrong_date(terms: Terms, kind: str, held: Deadline | Finding, now: datetime) -> dict[str, Finding]:
    """Return the errors in a meeting's date or time, including short notice, by field name."""
    if isinstance(held, Finding):
        return {"time" if changed_clock(held) else "date": held}
    notice = check_notice(terms, kind=kind, given=now, held=held.instant, holidays=days_off(terms, now))
    return {"date": notice} if notice.met is False else {}


def _check_length(lasts: str) -> Finding | None:
    is_valid = not lasts or lasts in map(str, LENGTHS)
    return None if is_valid else Finding(code="length-unknown", met=False, reading="entry")


def _give_notice(
    tx: Transaction, meeting: Meeting, now: datetime, command: CallMeeting, consent: str | None
) -> MeetingFacts:
    """Put the meeting's matters on its agenda and send the notice."""
    lasts = int(command.lasts) if command.lasts else None
    facts = _start_agenda(tx, meeting, command, called_at=now, lasts=lasts, consent=consent)
    matters = facts.sitting.matters
    data = {"meeting": meeting.id, "kind": meeting.kind, "held_at": meeting.held_at.isoformat(), "lasts": lasts}
    if officer := find_covered_officer(tx, facts.body.id, facts.terms, tx.act.person, now):
        data["deputy_for"] = officer
    tx.log(facts.body.id, "slack:meeting:called", {**data, "matters": tx.text(matters) if matters else None})
    announce_at(tx, "meeting-notice", facts)
    for person in noticed(tx, facts):
        tell_at(tx, "meeting-notice", facts, person)
    name_next_meeting(tx, facts.body.id)
    return facts
