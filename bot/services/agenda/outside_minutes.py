"""Put on an agenda the minutes of a meeting that Quorate does not have. Only that meeting's date is stored."""

from __future__ import annotations

from datetime import UTC, date, datetime, time
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.days.local_times import day_of
from bot.rules.facts.findings import Finding
from bot.services.agenda.coming import drop_minutes_items, takes_other_business
from storage.facts import Meeting, MinutesState, Sitting, SittingState

if TYPE_CHECKING:
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import AgendaItem
    from storage.transaction import Transaction

_MARK = "typed:"
"""Begins `Meeting.earlier`, which otherwise identifies an imported row."""
_FIRST_DAY = date(1900, 1, 1)


def is_typed_minutes(meeting: Meeting | None) -> bool:
    """Return whether a meeting is known only because someone put its minutes on an agenda."""
    return meeting is not None and (meeting.earlier or "").startswith(_MARK)


def check_minutes_date(tx: Transaction, meeting: MeetingFacts, typed: str) -> Finding | None:
    """Return why the minutes of a meeting on this day can't be added to the agenda, or None."""
    zone, body = ZoneInfo(meeting.meeting.zone), meeting.body.id
    try:
        day = date.fromisoformat(typed)
    except ValueError:
        return _build_error("minutes-date-late")
    if not takes_other_business(meeting):
        return _build_error("minutes-not-here")
    if not _FIRST_DAY <= day < day_of(meeting.meeting.held_at, zone) or day > day_of(tx.now(), zone):
        return _build_error("minutes-date-late")
    for other in (*tx.meetings(body), *tx.earlier_meetings(body)):
        sitting = tx.sitting(other.id) if day_of(other.held_at, zone) == day else None
        if sitting is not None and (sitting.began_at is not None or sitting.minutes is not MinutesState.NONE):
            return _build_error("minutes-known")
    return None


def add_outside_minutes(tx: Transaction, meeting: MeetingFacts, typed: str) -> str:
    """Store an earlier meeting whose minutes await approval, like one that was imported. Return its ID."""
    body, zone, ident = meeting.body, meeting.meeting.zone, tx.new_id()
    held_at = min(datetime.combine(date.fromisoformat(typed), time(12), ZoneInfo(zone)).astimezone(UTC), tx.now())
    kind = next(iter(meeting.terms.meetings.kinds))
    tx.add(
        Meeting(team=body.team, id=ident, body=body.id, kind=kind, held_at=held_at, zone=zone, earlier=_MARK + ident)
    )
    tx.add(
        Sitting(
            team=body.team,
            meeting=ident,
            body=body.id,
            called_by="",
            called_at=held_at,
            state=SittingState.CLOSED,
            closed_at=held_at,
            minutes=MinutesState.DRAFT,
            minutes_sent_at=tx.now(),
        )
    )
    tx.log(body.id, "slack:minutes:listed", {"meeting": ident, "day": typed})
    return ident


def remove_outside_minutes(tx: Transaction, meeting: MeetingFacts, item: AgendaItem) -> None:
    """Undo `add_outside_minutes`, as when the date was wrong."""
    tx.update(Sitting, item.decision, minutes=MinutesState.NONE, minutes_sent_at=None)
    tx.log(meeting.body.id, "slack:minutes:unlisted", {"meeting": item.decision})
    drop_minutes_items(tx, meeting.body, item.decision)


def _build_error(code: str) -> Finding:
    return Finding(code=code, met=False, reading="entry")
