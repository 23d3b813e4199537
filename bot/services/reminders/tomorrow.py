"""Remind members of a meeting's time, place and agenda on the working day before it, and warn of a lost quorum."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.days.dates import DAY
from bot.rules.days.hours import morning, working_day
from bot.services.meetings.apologies import arranged, load_absent, will_be_inquorate
from bot.services.people.at_meeting import days_off, load_meeting
from bot.services.people.attendance import load_attendance_list
from bot.services.people.clocks import when_awake
from bot.services.people.meeting_notices import name_day_before, noticed
from bot.services.reminders.lost_quorum import plan_warnings
from storage.facts import Act, SittingState
from storage.message_keys import make_key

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
