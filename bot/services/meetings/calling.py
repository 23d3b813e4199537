"""Suggest dates for a meeting, draft it, and call it with the notice that the terms require."""

from dataclasses import dataclass, replace
from datetime import date, datetime
from itertools import chain
from zoneinfo import ZoneInfo

from bot.rules.calendar.frequency import Diary, ProposedDay, latest_next, proposals, usual_day, usual_words
from bot.rules.calendar.notice import check_notice, earliest
from bot.rules.conduct.meetings import may_call_meeting
from bot.rules.days.dates import day_of
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.parsing.agendas import read_agenda
from bot.rules.parsing.text import PLACE_LIMIT, beginning, links_typed
from bot.rules.schema.calendar import DutyForm, RhythmForm
from bot.rules.terms.parts import Terms
from bot.services.agenda.automatic_items import prepared
from bot.services.agenda.items import matters_of
from bot.services.agenda.pasting import LastAgendaQuery, check_lines, clean_agenda, find_last_agenda
from bot.services.checks.fields import (
    CLOCKS_CHANGE,
    TITLE_LIMIT,
    Deadline,
    FieldErrors,
    check_words,
    clean_text,
    parse_deadline,
)
from bot.services.checks.permissions import not_met
from bot.services.decisions.outdated_notices import name_next_meeting
from bot.services.meetings.agenda_check import (
    PUBLIC_TITLE,
    AgendaCheck,
    LineAnswers,
    apply_answers,
    build_check,
    check_answers,
)
from bot.services.meetings.agenda_editing import NAME_LIMIT
from bot.services.meetings.notice import (
    JudgedNotice,
    PastMeeting,
    PastNotice,
    announce_consent,
    check_past_date,
    check_reported_consent,
    judge_notice,
    list_who_can_consent,
    preview_notice,
)
from bot.services.participants.body_roles import bodies_for, body_asked
from bot.services.participants.decision_roles import SECRETARIAT
from bot.services.participants.kept_out import (
    KEPT_FROM,
)
from bot.services.participants.meeting_facts import MeetingFacts
from bot.services.participants.meeting_roles import (
    days_off,
    find_covered_officer,
    first_met,
    list_arranging_actors,
    load_meeting,
)
from bot.services.participants.short_notice import map_members
from bot.services.petitions.meeting_requests import (
    MeetingAsked,
    RequestQuery,
    answer_with,
    asked_for,
    find_request,
    grant_requests,
    is_draft_hidden,
    list_callers,
    lock_requests,
    store_request,
)
from bot.services.shared_writes.meeting_messages import announce_at, noticed, tell_at
from bot.services.shared_writes.refusals import refuse_in, refuse_unknown
from bot.services.shared_writes.sittings import change
from storage.facts import Act, Body, Meeting, SittingState
from storage.facts.proposals import MATCHED, PART_TWO, PUBLIC_LINES, Proposal
from storage.queries.inbox import service_result
from storage.transaction import Transaction

MATTERS_LIMIT = 1500
"""How much of a drafted agenda a message quotes."""
LENGTHS = (30, 45, 60, 75, 90, 105, 120, 150, 180, 210, 240, 300, 360, 420, 480)
"""The allowed lengths of a meeting, in minutes."""

_FIELDS = ("kind", "date", "time", "which", "place", "matters", "lasts", "name")

ANY_MATTERS = "?"
"""A placeholder for permission checks. The meeting's real matters are entered later, in the form."""


@dataclass(frozen=True, slots=True, kw_only=True)
class MissingReport:
    """`duty` is the report's task in the terms. `since` is the local date of the last report, or None if none."""

    duty: DutyForm
    clause: str
    since: date | None


def missing_reports(tx: Transaction, body: str, terms: Terms) -> tuple[MissingReport, ...]:
    """Return the reports that are required before every meeting and have not been given since the last one held."""
    required = [duty for duty in terms.duties if duty.met_by is not None and duty.due.follows_a_meeting]
    if not required:
        return ()
    begun = [
        sitting.began_at for sitting in tx.sittings(body) if sitting.state is SittingState.CLOSED and sitting.began_at
    ]
    last_met, zone = max(begun, default=None), ZoneInfo(terms.time_zone)
    completed = tx.duties_done(body, date.min)
    missing = []
    for requirement in required:
        given_at = [
            done.at
            for done in completed
            if done.needed and done.key.partition(":")[0] in (requirement.name, requirement.met_by)
        ]
        last = max(given_at, default=None)
        if last is None or (last_met is not None and last <= last_met):
            duty = next((other for other in terms.duties if other.name == requirement.met_by), requirement)
            since = None if last is None else day_of(last, zone)
            missing.append(MissingReport(duty=duty, clause=requirement.clause, since=since))
    return tuple(missing)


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
    name: str = ""
    """What the papers call the meeting, such as "Special meeting", if that is not the name of its type."""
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
    errors |= _check_details(matters, place, command.lasts, command.name)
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


def _check_details(matters: str, place: str, lasts: str, name: str) -> dict[str, Finding]:
    errors = {
        "matters": check_lines(read_agenda(matters)),
        "place": check_words(place, name="note", limit=PLACE_LIMIT, required=False),
        "lasts": _check_length(lasts),
        "name": check_words(clean_text(name), name="text", limit=NAME_LIMIT, required=False),
    }
    return {field: error for field, error in errors.items() if error is not None}


def _enter_past_meeting(
    tx: Transaction, past: PastMeeting, command: CallMeeting
) -> MeetingCalled | Refusal | FieldErrors:
    body, terms = past.body, tx.terms(past.body.terms)
    matters, place = clean_agenda(command.matters), clean_text(links_typed(command.place))
    finding = may_call(tx, body, terms, past.kind, "?")
    if not finding.met and not (past.kind in terms.meetings.kinds and _is_secretary(tx, body)):
        return refuse_in(tx, "meeting", finding, body=body.id)
    notice, errors = judge_notice(tx, past, command.consent), _check_details(matters, place, "", command.name)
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
    place, name = clean_text(links_typed(command.place)), clean_text(command.name)
    check = _prepare_check(tx, meeting, command, place=place, name=name or None, **details)
    if name:
        tx.log(
            meeting.body, "slack:agenda:heading-edited", {"meeting": meeting.id, "title": tx.text(name), "words": None}
        )
    apply_answers(tx, check, command.line_answers)
    return check.meeting


def _prepare_check(tx: Transaction, meeting: Meeting, command: CallMeeting, **details: object) -> AgendaCheck:
    matters = clean_agenda(command.matters)
    facts, now = load_meeting(tx, meeting.id), tx.now()
    if facts is None:
        raise LookupError(meeting.id)
    facts = prepared(tx, change(tx, facts, called_by=tx.act.person, matters=matters, **details), now)
    return build_check(tx, facts, matters, command.line_answers)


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


@dataclass(frozen=True, slots=True, kw_only=True)
class DraftMeeting(CallMeeting):
    """The form for calling a meeting, submitted by a secretary who may not call it."""


def draft_meeting(tx: Transaction, command: DraftMeeting) -> MeetingAsked | FieldErrors | Refusal:
    """Check the form as if the meeting were called now, and send it to those who may call it. No notice is given."""
    body = tx.lock_body(command.body)
    if body is None:
        return refuse_unknown("no-such-body")
    terms = tx.terms(body.terms)
    if not list_draft_recipients(tx, body, command.kind):
        finding = may_call(tx, body, terms, command.kind, "?")
        finding = not_met(terms, "not-asked-for-meeting", "meeting") if finding.met else finding
        return refuse_in(tx, "meeting", finding, body=body.id)
    errors, consent = check_calling_form(tx, body, command)
    matters, rule = clean_agenda(command.matters), terms.meetings.kinds[command.kind]
    if rule.names_matters and not matters_of(matters):
        errors["matters"] = Finding(code="matters-needed", clause=rule.clause, met=False, facts={"kind": command.kind})
    start = chosen_moment(terms, command.date, command.time, command.which)
    if errors or isinstance(start, Finding):
        return FieldErrors(errors=errors)
    form = {name: getattr(command, name) for name in _FIELDS} | {
        "matters": matters,
        "place": clean_text(links_typed(command.place)),
        "consent": ",".join(command.consent) if consent else "",
        "starts_at": start.instant.isoformat(),
        "zone": terms.time_zone,
    }
    title = next(iter(matters_of(matters)), body.name)
    if (answers := command.line_answers) is not None:
        form["line_answers"] = answers.encode()
        form[PART_TWO] = " ".join(answers.part_two)
        form |= {PUBLIC_TITLE + line: answers.get_public_title(line) for line in answers.public_titles}
        form |= {KEPT_FROM: ",".join(answers.kept_from)} if answers.kept_from else {}
        form |= _describe_confidential_lines(tx, command, answers)
        if PUBLIC_LINES in form:
            title = body.name  # The first line may be confidential.
    callers, matched = list_draft_recipients(tx, body, command.kind), form.get(MATCHED, "").split()
    if barred := tuple(person for person in callers if is_draft_hidden(tx, matched, person)):
        facts = {"callers": ", ".join(_list_names(tx, barred))}
        return FieldErrors(errors={"matters": Finding(code="line-hidden-from-caller", met=False, facts=facts)})
    store_request(tx, body, beginning(title, TITLE_LIMIT), form)
    return MeetingAsked(petition="")


def _describe_confidential_lines(tx: Transaction, command: DraftMeeting, answers: LineAnswers) -> dict[str, str]:
    """Return what a draft keeps so that its messages, and anyone who must not read a line, can be spared it."""
    with tx.rehearse() as trial:
        check = preview_called_agenda(trial, command)
    if check is None:
        return {}
    check = check.apply_outline(answers)
    matched = (match.item.matter for match in check.list_matches(answers) if match.item and match.line is not None)
    hidden = check.list_confidential(answers)
    public = "\n".join(str(line) for at, line in enumerate(check.lines.values()) if at not in hidden)
    return {MATCHED: " ".join(matched)} | ({PUBLIC_LINES: public} if hidden else {})


def get_drafted_values(request: Proposal) -> dict[str, str]:
    """Return the values of the form that calls the drafted meeting."""
    return {name: request.get_answer(name) for name in _FIELDS}


def get_drafted_answers(request: Proposal) -> LineAnswers:
    """Return the secretary's answers to the check of the agenda. A draft from an earlier release may lack some."""
    names = (name for name in request.form or () if name.startswith(PUBLIC_TITLE))
    titles = {name.removeprefix(PUBLIC_TITLE): request.get_answer(name) for name in names}
    return replace(
        LineAnswers.decode(request.get_answer("line_answers")),
        is_from_draft=True,
        part_two=tuple(request.get_answer(PART_TWO).split()),
        public_titles=titles or {"": request.get_answer("part_two_reason")},
        kept_from=tuple(filter(None, request.get_answer(KEPT_FROM).split(","))),
    )


def call_drafted_meeting(tx: Transaction, command: RequestQuery) -> MeetingCalled | FieldErrors | Refusal:
    """Call a meeting exactly as it was drafted. Field errors say why that is no longer possible."""
    request = find_request(tx, command)
    if isinstance(request, Finding):
        return Refusal(finding=request)
    consent = tuple(filter(None, request.get_answer("consent").split(",")))
    values = get_drafted_values(request)
    answers = get_drafted_answers(request)
    return call_meeting(
        tx,
        CallMeeting(
            act=command.act, body=request.body, proposal=request.id, consent=consent, line_answers=answers, **values
        ),
    )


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
    proposals: tuple[ProposedDay, ...]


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
