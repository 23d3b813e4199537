"""Remind members of a meeting's time, place and agenda on the working day before it."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.days.dates import DAY
from bot.rules.days.hours import morning, working_day
from bot.services.meetings.apologies import arranged, chair_is_covered, sent_apologies
from bot.services.people.at_meeting import days_off, load_meeting
from bot.services.people.attendance import load_attendance_list
from bot.services.people.clocks import when_awake
from bot.services.people.looking_at_meetings import presides_or_will
from bot.services.people.meeting_notices import day_before, noticed
from bot.services.people.on_decision import SECRETARIAT
from bot.services.read_models.meeting_forecast import forecast_quorum
from storage.facts import Act, SittingState

if TYPE_CHECKING:
    from collections.abc import Iterator
    from datetime import datetime

    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import Body, Meeting
    from storage.transaction import Transaction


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
    meeting whose notice was given later than that morning. Officers are warned once if the quorum is lost after it.
    """
    body = tx.body(command.body)
    if body is None:
        return 0
    now = tx.now()
    due = [(at, meeting) for at, meeting in mornings_before(tx, body, now) if at <= now]
    return sum(
        _queue_reminders(tx, meeting, at) if command.since < at else _warn_officers(tx, meeting) for at, meeting in due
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
    is_inquorate = _will_be_inquorate(tx, facts)
    for person in recipients:
        _queue(tx, facts, person, f"{day_before(tx, facts)}:{person}", was_inquorate=is_inquorate)
    return len(recipients)


def list_unwarned_officers(tx: Transaction, meeting: Meeting) -> list[str]:
    """Return the Chair and secretaries who have not been notified that the apologies leave no quorum."""
    facts = load_meeting(tx, meeting.id, lock=False)
    if facts is None or facts.sitting.state is not SittingState.CALLED or not _will_be_inquorate(tx, facts):
        return []
    officers = dict.fromkeys((presides_or_will(facts), *tx.officers(meeting.body, SECRETARIAT)))
    return [person for person in officers if person and _needs_warning(tx, facts, person)]


def _will_be_inquorate(tx: Transaction, facts: MeetingFacts) -> bool:
    apologies = load_attendance_list(tx, facts.meeting.id, facts.holders).apologies
    absent = {seat: arranged(tx, facts, seat) for seat in apologies if seat in facts.holders}
    return bool(absent) and forecast_quorum(tx, facts, absent).met is False


def _needs_warning(tx: Transaction, facts: MeetingFacts, person: str) -> bool:
    if sent_apologies(tx, facts, person) or tx.has_message(_build_warning_key(tx, facts, person)):
        return False
    if tx.has_message(f"chair-absent:{facts.meeting.id}:{person}") and not chair_is_covered(tx, facts):
        return False
    reminder = tx.parcel(f"{day_before(tx, facts)}:{person}")
    return reminder is None or not reminder.data.get("was_inquorate")


def _warn_officers(tx: Transaction, meeting: Meeting) -> int:
    """Send a new message, since the edit to their reminder notifies no one."""
    officers = list_unwarned_officers(tx, meeting)
    if officers and (facts := load_meeting(tx, meeting.id, lock=False)):
        for person in officers:
            _queue(tx, facts, person, _build_warning_key(tx, facts, person), is_warning=True)
    return len(officers)


def _build_warning_key(tx: Transaction, facts: MeetingFacts, person: str) -> str:
    return f"{day_before(tx, facts)}:quorum:{person}"


def _queue(tx: Transaction, facts: MeetingFacts, person: str, key: str, **data: bool) -> None:
    tx.post(
        "meeting-tomorrow",
        body=facts.body.id,
        to=person,
        key=key,
        data={"meeting": facts.meeting.id, **data},
        reminder=True,
        not_before=when_awake(tx, person, facts.terms, tx.now(), facts.meeting.held_at),
    )
