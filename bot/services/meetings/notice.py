"""Record consent to short notice, and judge the notice of a meeting that was called outside Quorate.

No one is sent anything when a meeting that has already been held is entered.
"""

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass
from datetime import datetime
from zoneinfo import ZoneInfo

from bot.rules.calendar.consent import can_be_waived
from bot.rules.calendar.notice import check_notice
from bot.rules.days.dates import day_of
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.terms.parts import Terms
from bot.services.checks.fields import FieldErrors, entry_error, parse_deadline, reject_field
from bot.services.checks.permissions import not_met
from bot.services.participants.meeting_facts import MeetingFacts
from bot.services.participants.meeting_roles import days_off, load_meeting, unfit_at
from bot.services.participants.seats import terms_on
from bot.services.participants.short_notice import find_lack_of_consent, judge_consent, map_members, read_short_notice
from bot.services.shared_writes.meeting_messages import noticed, tell_at
from bot.services.shared_writes.refusals import refuse_at, refuse_unknown
from bot.services.shared_writes.sittings import change
from storage.facts import Act, Body
from storage.facts.meetings import OutsideNotice
from storage.queries.inbox import service_result
from storage.transaction import Transaction

MESSAGE = "short-notice"


@dataclass(frozen=True, slots=True, kw_only=True)
class AnswerShortNotice:
    act: Act
    meeting: str
    consents: bool


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class ShortNoticeAnswered:
    meeting: str


def list_who_can_consent(
    tx: Transaction, body: str, terms: Terms, kind: str, notice: Finding | None
) -> tuple[tuple[str, str], ...]:
    """Return each member's ID and name if their consent could make up for this notice, or else nothing."""
    if notice is None or not can_be_waived(terms, kind, notice):
        return ()
    members = map_members(tx, body, terms, tx.now())
    names = {person: profile.name for person, profile in tx.people(members).items()}
    return tuple((person, names.get(person, "")) for person in members)


def check_reported_consent(
    terms: Terms, kind: str, errors: dict[str, Finding], members: Mapping[str, str], people: Collection[str]
) -> tuple[dict[str, Finding], str | None]:
    """Weigh the consent of `people` against a form's errors about its date.

    Return the errors that remain, and the value for `Sitting.consent`.
    """
    if not people or "date" not in errors or not can_be_waived(terms, kind, errors["date"]):
        return errors, None
    if strangers := tuple(person for person in people if person not in members):
        return {"consent": not_met(terms, "consent-of-non-member", "membership", people=strangers)}, None
    seats = sorted({members[person] for person in people})
    finding = judge_consent(terms, kind, members, seats)
    return ({}, " ".join(seats)) if finding.met else ({"consent": finding}, None)


def announce_consent(tx: Transaction, meeting: MeetingFacts) -> None:
    """Log the consent that the acting user reported, and tell those whom they named, who can withdraw it."""
    if (short := read_short_notice(tx, meeting)) is not None:
        data = {"meeting": meeting.meeting.id, "of_seats": (meeting.sitting.consent or "").split()}
        tx.log(meeting.body.id, "slack:meeting:consent-reported", data)
        tell_about_consent(tx, meeting, (person for person in short.consenting if person != tx.act.person))


def answer_short_notice(tx: Transaction, command: AnswerShortNotice) -> ShortNoticeAnswered | Refusal:
    """Give or withdraw the acting member's own consent. If too little remains, ask everyone else for theirs."""
    meeting, person = load_meeting(tx, command.meeting), command.act.person
    if meeting is None:
        return refuse_unknown("no-such-meeting-here")
    finding = unfit_at(tx, "short-notice", meeting, person)
    seat = map_members(tx, meeting.body.id, meeting.terms, meeting.sitting.called_at).get(person)
    is_open = meeting.sitting.outside_notice is None and read_short_notice(tx, meeting) is not None
    if finding is not None or seat is None or not is_open:
        return refuse_at(tx, "short-notice", finding or not_met(meeting.terms, "no-consent-wanted", "meeting"), meeting)
    seats = set((meeting.sitting.consent or "").split())
    if (seat in seats) is not command.consents:
        meeting = change(tx, meeting, consent=" ".join(sorted(seats ^ {seat})))
        data = {"meeting": meeting.meeting.id, "of_seat": seat, "consents": command.consents}
        tx.log(meeting.body.id, "slack:meeting:consent-answered", data)
        if find_lack_of_consent(tx, meeting) is not None:
            tell_about_consent(
                tx, meeting, (other for other in noticed(tx, meeting) if other != person), is_lacking=True
            )
    return ShortNoticeAnswered(meeting=meeting.meeting.id)


def tell_about_consent(
    tx: Transaction, meeting: MeetingFacts, people: Iterable[str], *, is_lacking: bool = False
) -> None:
    """Tell people that their consent was recorded, or that there is too little. Each is said once per date."""
    about = _name_message(meeting, len(tx.movings(meeting.meeting.id)), is_lacking=is_lacking)
    for person in people:
        tell_at(tx, MESSAGE, meeting, person, about)


def _name_message(meeting: MeetingFacts, moves: int, *, is_lacking: bool) -> str:
    return f"{meeting.meeting.id}:{moves}:{'lacking' if is_lacking else 'recorded'}"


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
        return entry_error("meeting-before-set-up", earliest=first_day.isoformat())
    if meeting.kind not in _get_terms(tx, meeting).meetings.kinds:
        return entry_error("meeting-kind-newer")
    that_day = (other for other in tx.meetings(body) if day_of(other.held_at, zone) == day)
    is_known = any(other.kind == meeting.kind or other.held_at == meeting.held_at for other in that_day)
    return entry_error("meeting-entered-already") if is_known else None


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
        return reject_field("notice_time" if meeting.notice_date else "notice_date", "notice-unsaid")
    given = parse_deadline(meeting.notice_date, time, terms.time_zone, "second")
    if isinstance(given, Finding):
        return FieldErrors(errors={"notice_date": given})
    if given.instant > meeting.held_at:
        return reject_field("notice_date", "notice-after-meeting")
    return given.instant
