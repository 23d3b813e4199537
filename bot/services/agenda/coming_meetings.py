"""A committee's coming meetings: those that are booked, and the regular ones that are expected. Read-only."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.calendar.frequency import expect_meetings
from bot.rules.days.local_times import day_of
from storage.facts import SittingState

if TYPE_CHECKING:
    from datetime import date

    from bot.rules.terms.parts import Terms
    from bot.services.agenda.schedule import Schedule, ScheduledMeeting
    from storage.transaction import Transaction

ORDINARY = "ordinary"


@dataclass(frozen=True, slots=True, kw_only=True)
class ComingMeeting:
    on: date
    """Its local day or, if it is not booked, the last day on which it is likely to be held."""
    booked: ScheduledMeeting | None = None
    is_regular: bool = True

    @property
    def id(self) -> str:
        """Empty unless it is booked."""
        return self.booked.meeting.id if self.booked else ""

    @property
    def takes_business(self) -> bool:
        return self.booked is None or not self.booked.is_limited


def find_regular_kind(terms: Terms) -> str:
    """Return the kind of meeting that takes yearly business, or "" if the terms have no meetings."""
    rhythm, kinds = terms.meetings.rhythm, terms.meetings.kinds
    return rhythm.kind if rhythm else ORDINARY if ORDINARY in kinds else next(iter(kinds), "")


def list_coming_meetings(tx: Transaction, schedule: Schedule, last: date) -> list[ComingMeeting]:
    """Return, in order, every booked meeting that has yet to start, and those that are expected by `last`."""
    terms, now = tx.terms(schedule.body.terms), tx.now()
    zone, rhythm, kind = ZoneInfo(terms.time_zone), terms.meetings.rhythm, find_regular_kind(terms)
    meetings = [
        ComingMeeting(on=day_of(entry.meeting.held_at, zone), booked=entry, is_regular=entry.meeting.kind == kind)
        for entry in schedule.by_id.values()
    ]
    # A meeting that was cancelled keeps its place in the cycle, so that no other is expected instead of it.
    days = sorted({meeting.on for meeting in meetings if meeting.is_regular})
    expected = expect_meetings(rhythm, days, day_of(tx.adopted_at(schedule.body.id) or now, zone), last)
    coming = [ComingMeeting(on=day) for day in expected if kind and day > day_of(now, zone)]
    coming += [
        meeting
        for meeting in meetings
        if meeting.booked and meeting.booked.state is SittingState.CALLED and meeting.booked.meeting.held_at > now
    ]
    return sorted(coming, key=lambda meeting: meeting.on)
