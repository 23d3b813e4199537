"""Remind members of a meeting on the working day before it, and warn when it will lack a quorum."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

from bot.rules.days.dates import DAY
from bot.rules.days.reminders import morning, working_day
from bot.rules.decision.quorum_questions import find_needed_in_person
from bot.services.meetings.apologies import (
    Absent,
    arranged,
    chair_is_covered,
    list_requests,
    load_absent,
    sent_apologies,
    will_be_inquorate,
)
from bot.services.participants.attendance import list_apologies_ever, load_attendance_list
from bot.services.participants.contacts import when_awake
from bot.services.participants.cover import find_away, lasts, list_failed_cover
from bot.services.participants.decision_roles import SECRETARIAT
from bot.services.participants.meeting_facts import MeetingFacts
from bot.services.participants.meeting_roles import days_off, load_meeting
from bot.services.participants.presiding import find_absentees, find_alternate_chairs
from bot.services.participants.seats import list_vacated_seats
from bot.services.shared_writes.meeting_messages import name_day_before, noticed
from storage.facts import Act, Body, Meeting, SittingState
from storage.message_keys import is_key_of, make_key
from storage.queries.outbox import StatusMessage
from storage.transaction import Transaction

COVER_WAIT = timedelta(days=2)
"""How long a request for cover that would keep the quorum can go unanswered before officers are warned."""


@dataclass(frozen=True, slots=True, kw_only=True)
class WarningPlan:
    officers: tuple[str, ...] = ()
    members: tuple[str, ...] = ()
    lifted: tuple[str, ...] = ()
    """The keys of the warnings that no longer apply. Their readers are warned again if the quorum is lost again."""
    number: int = 0
    """How many warnings were lifted before. It gives each loss of the quorum its own keys, in every process."""

    @property
    def has_work(self) -> bool:
        return bool(self.officers or self.members or self.lifted)


def plan_warnings(tx: Transaction, meeting: Meeting, reminder_at: datetime) -> WarningPlan:
    """Return the warnings to send or lift. `reminder_at` is the time of the reminder on the day before. Read-only."""
    is_anyone_away = list_apologies_ever(tx, meeting.id) or find_away(tx, meeting.body, meeting)
    if not (is_anyone_away or _is_first_with_vacancy(tx, meeting) or _was_warned(tx, meeting)):
        return WarningPlan()
    facts = load_meeting(tx, meeting.id, lock=False)
    if facts is None or facts.sitting.state is not SittingState.CALLED:
        return WarningPlan()
    absent = load_absent(tx, facts)
    warnings = _list_warnings(tx, facts)
    live = [warning for warning in warnings if not warning.data.get("is_lifted")]
    if not will_be_inquorate(tx, facts, absent):
        return WarningPlan(lifted=tuple(warning.key for warning in live))
    warned = {warning.to for warning in live}
    return WarningPlan(
        officers=tuple(person for person in _list_officers(tx, facts, absent, reminder_at) if person not in warned),
        members=tuple(person for person in _list_uncovered_members(tx, facts, absent) if person not in warned),
        number=len(warnings) - len(live),
    )


def _is_first_with_vacancy(tx: Transaction, meeting: Meeting) -> bool:
    """Return whether this is the first coming meeting that a vacancy affects. It may be filled before any other."""
    earlier = [other for other in tx.meetings(meeting.body, after=tx.now()) if other.held_at < meeting.held_at]
    if earlier:
        return bool(list_vacated_seats(tx, meeting) - list_vacated_seats(tx, earlier[-1]))
    return not all(tx.holders(meeting.body).values()) or bool(list_vacated_seats(tx, meeting))


def _was_warned(tx: Transaction, meeting: Meeting) -> bool:
    return any(is_key_of(message.key, "meeting-tomorrow") for message in tx.meeting_messages(meeting.id))


def _list_warnings(tx: Transaction, facts: MeetingFacts) -> list[StatusMessage]:
    """Return a meeting's warnings, and the officers' reminders that gave one."""
    officers = {*_list_possible_chairs(facts), *tx.officers(facts.body.id, SECRETARIAT)}
    return [
        message
        for message in tx.meeting_messages(facts.meeting.id)
        if is_key_of(message.key, "meeting-tomorrow")
        if message.data.get("is_warning") or (message.data.get("was_inquorate") and message.to in officers)
    ]


def _list_possible_chairs(facts: MeetingFacts) -> list[str]:
    return [person for seat in (facts.stand_in, *facts.terms.may_preside) if (person := facts.holders.get(seat))]


def _list_likely_chairs(tx: Transaction, facts: MeetingFacts) -> list[str]:
    """Return the first in line for the chair who is coming. If Chairs take turns, it could be any of them."""
    away = find_absentees(tx, facts)
    coming = [person for person in _list_possible_chairs(facts) if person not in away]
    in_turn = {facts.holders.get(seat) for seat in find_alternate_chairs(facts)}
    return [person for person in coming if person == coming[0] or {coming[0], person} <= in_turn]


def _list_officers(
    tx: Transaction, facts: MeetingFacts, absent: Mapping[str, Absent], reminder_at: datetime
) -> Iterator[str]:
    """Yield those who may chair and the secretaries, unless it is too soon or another message tells them."""
    now = tx.now()
    recent = [request for request in list_requests(absent) if now < min(request.given_at + COVER_WAIT, reminder_at)]
    if recent and not will_be_inquorate(tx, facts, absent, recent):
        return
    has_own_warning = _has_own_warning(tx, facts, absent)
    for person in dict.fromkeys((*_list_likely_chairs(tx, facts), *tx.officers(facts.body.id, SECRETARIAT))):
        is_told = has_own_warning and tx.has_message(make_key("chair-absent", facts.meeting.id, person))
        is_reminder_next = now < reminder_at <= when_awake(tx, person, facts.terms, now, facts.meeting.held_at)
        if not (is_told or is_reminder_next or sent_apologies(tx, facts, person)):
            yield person


def _has_own_warning(tx: Transaction, facts: MeetingFacts, absent: Mapping[str, Absent]) -> bool:
    """Return whether the warning of an empty chair, or of a member needed in person, was sent for these apologies."""
    needed = find_needed_in_person(facts.terms)
    if not chair_is_covered(tx, facts):
        needed |= frozenset(facts.terms.may_preside)
    apologies = [seat for seat in list_apologies_ever(tx, facts.meeting.id) if seat in needed]
    # If earlier apologies were withdrawn, that warning is only edited, which notifies no one.
    return 0 < len(apologies) == len(needed.intersection(absent))


def _list_uncovered_members(tx: Transaction, facts: MeetingFacts, absent: Mapping[str, Absent]) -> Iterator[str]:
    """Yield the members whose cover would have kept the quorum, but has fallen through since the last apologies.

    Their receipt gave no warning, and an edit to it notifies no one.
    """
    requests = list_requests(absent)
    if not will_be_inquorate(tx, facts, absent, requests):
        return
    meeting = facts.meeting
    replies = load_attendance_list(tx, meeting.id, facts.holders).entries
    replied_at = {reply.person: reply.at for reply in replies}
    since = max((reply.at for reply in replies if reply.seat in absent), default=None)
    if since is None:  # No one has sent apologies, so there was no receipt to go out of date.
        return
    for seat, cover in absent.items():
        lost = [
            mandate
            for mandate in list_failed_cover(tx, facts.body.id, seat)
            if lasts(mandate, meeting.held_at, meeting.id)
            and (mandate.ended_at or mandate.answered_at or since) > since
        ]
        excused = {deputy for deputy in cover.absent_deputies if replied_at[deputy] > since}
        lost += [mandate for mandate in cover.mandates if mandate.person in excused]
        if lost and not will_be_inquorate(tx, facts, absent, [*requests, *lost]):
            yield lost[0].given_by


@dataclass(frozen=True, slots=True, kw_only=True)
class TellOfMeetings:
    """Command to send a body's meeting reminders. `since` is the aware time up to which they were already sent."""

    act: Act
    body: str
    since: datetime


def mornings_before(tx: Transaction, body: Body, now: datetime) -> Iterator[tuple[datetime, Meeting]]:
    """Yield each future meeting, paired with the morning (UTC) of the last working day before it."""
    terms = tx.terms(body.terms)
    zone = ZoneInfo(terms.time_zone)
    for meeting in tx.meetings(body.id, after=now):
        day = meeting.held_at.astimezone(zone).date() - DAY
        yield morning(working_day(day, days_off(terms, meeting.held_at), back=True), zone), meeting


def tell_of_meetings(tx: Transaction, command: TellOfMeetings) -> int:
    """Queue the day-before reminders that have fallen due for meetings, and return how many were queued.

    Someone who has sent apologies is reminded only if their request for cover is unanswered. No one is reminded of a
    meeting whose notice was given later than that morning. At any other time, a lost quorum has a warning of its own.
    """
    body = tx.body(command.body)
    if body is None:
        return 0
    now = tx.now()
    return sum(
        _queue_reminders(tx, meeting, at) if command.since < at <= now else _update_warnings(tx, meeting, at)
        for at, meeting in mornings_before(tx, body, now)
    )


def _queue_reminders(tx: Transaction, meeting: Meeting, morning_before: datetime) -> int:
    facts = load_meeting(tx, meeting.id, lock=False)
    if facts is None or facts.sitting.state is not SittingState.CALLED:
        return 0
    if facts.sitting.called_by and facts.sitting.called_at > morning_before:
        return 0
    apologies = load_attendance_list(tx, facts.meeting.id, facts.holders).apologies
    away = {person for seat, person in apologies.items() if not arranged(tx, facts, seat).awaited}
    recipients = [person for person in noticed(tx, facts) if person not in away]
    is_inquorate = will_be_inquorate(tx, facts, load_absent(tx, facts))
    for person in recipients:
        _queue(tx, facts, person, name_day_before(tx, facts), was_inquorate=is_inquorate)
    return len(recipients)


def _update_warnings(tx: Transaction, meeting: Meeting, morning_before: datetime) -> int:
    plan = plan_warnings(tx, meeting, morning_before)
    for key in plan.lifted:
        tx.amend_message(key, {"is_lifted": True})
    recipients = (*plan.officers, *plan.members)
    if recipients and (facts := load_meeting(tx, meeting.id, lock=False)):
        number = f":{plan.number}" if plan.number else ""
        for person in recipients:
            _queue(tx, facts, person, f"{name_day_before(tx, facts)}:quorum{number}", is_warning=True)
    return len(recipients)


def _queue(tx: Transaction, facts: MeetingFacts, person: str, about: str, **data: bool) -> None:
    tx.post(
        "meeting-tomorrow",
        body=facts.body.id,
        to=person,
        key=make_key("meeting-tomorrow", about, person),
        data={"meeting": facts.meeting.id, **data},
        reminder=True,
        not_before=when_awake(tx, person, facts.terms, tx.now(), facts.meeting.held_at),
    )
