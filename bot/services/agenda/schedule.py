"""List a committee's booked and expected meetings in order, with what each agenda can still take."""

from dataclasses import dataclass
from datetime import date, datetime
from zoneinfo import ZoneInfo

from bot.rules.calendar.frequency import expect_meetings
from bot.rules.days.dates import day_of
from bot.rules.terms.parts import Terms
from bot.services.agenda.items import is_limited_to_notice
from bot.services.participants.meeting_facts import TOGETHER
from storage.facts import Agreement, Body, Consent, Decision, Meeting, Sitting, SittingState
from storage.transaction import Transaction

_RECENT_MEETINGS = 2
"""Unfinished business is copied from agenda to agenda, so it is enough to look back over this many closed meetings."""

ORDINARY = "ordinary"


@dataclass(frozen=True, slots=True, kw_only=True)
class ScheduledMeeting:
    meeting: Meeting
    sitting: Sitting | None
    is_limited: bool
    """It takes only the business that its notice named, or had too little notice to take any."""
    ended_at: datetime | None
    """When it was closed or cancelled, or its time passed without anyone starting it. None if it is not over."""

    @property
    def state(self) -> SittingState:
        return self.sitting.state if self.sitting else SittingState.CALLED

    def could_hear_of(self, decision: Decision) -> bool:
        """Return whether a result was in Quorate by the time of this meeting, which may be written up much later."""
        return (decision.closed_at or decision.opened_at) <= self.meeting.held_at + TOGETHER


class Schedule:
    """All of a committee's meetings, earliest first.

    `revived` is the ID of a meeting to treat as not over although its time has passed, because it is entered late.
    """

    def __init__(self, tx: Transaction, body: Body, revived: str = "") -> None:
        standing, states = tx.meetings_with_sittings(body.id)
        terms, sittings = tx.terms(body.terms), {sitting.meeting: sitting for sitting in states}
        cancelled = (tx.meeting(key) for key, sitting in sittings.items() if sitting.state is SittingState.STOOD_DOWN)
        meetings = sorted((*standing, *filter(None, cancelled)), key=lambda meeting: meeting.held_at)
        self.body, self._tx = body, tx
        self.by_id = {
            meeting.id: ScheduledMeeting(
                meeting=meeting,
                sitting=(sitting := sittings.get(meeting.id)),
                is_limited=is_limited(terms, meeting, sitting),
                ended_at=_find_end(tx, meeting, sitting, is_revived=meeting.id == revived),
            )
            for meeting in meetings
        }

    def list_open(self) -> list[ScheduledMeeting]:
        """Return the meetings that are not over."""
        return [entry for entry in self.by_id.values() if entry.ended_at is None]

    def list_receiving(self, about: str = "") -> list[ScheduledMeeting]:
        """Return the meetings that business can go to automatically. `about` is as in `Sitting.not_taken`."""
        return [entry for entry in self.list_open() if not (entry.is_limited or is_not_taken(entry.sitting, about))]

    def list_recent(self) -> list[ScheduledMeeting]:
        """Return the meetings that are not over, and those that may have left business for them."""
        entries = self.by_id.values()
        closed = [entry for entry in entries if entry.state is SittingState.CLOSED and not entry.is_limited]
        if len(closed) < _RECENT_MEETINGS:
            return list(entries)
        since = closed[-_RECENT_MEETINGS].meeting.held_at
        # An item that is deferred to a later day is not copied to the agendas in between.
        deferred = (
            self._tx.items_deferred_beyond(self.body.id, since.date().isoformat())
            if len(closed) > _RECENT_MEETINGS
            else ()
        )
        waiting = {item.meeting for item in deferred}
        return [
            entry
            for entry in entries
            if entry.ended_at is None or entry.meeting.held_at >= since or entry.meeting.id in waiting
        ]


def _find_end(tx: Transaction, meeting: Meeting, sitting: Sitting | None, *, is_revived: bool) -> datetime | None:
    if sitting is None or sitting.state is SittingState.CALLED:
        edited_at = sitting.agenda_edited_at if sitting else None  # Business stays put while it is written up.
        missed_at = max(meeting.held_at, edited_at or meeting.held_at) + TOGETHER
        return missed_at if tx.now() > missed_at and not is_revived else None
    if sitting.state is SittingState.STOOD_DOWN:
        agreed = (
            agreement.at for agreement in tx.all(Agreement, meeting=meeting.id) if agreement.about is Consent.STAND_DOWN
        )
        return max(agreed, default=meeting.held_at)
    return None if sitting.state is SittingState.SITTING else sitting.closed_at or meeting.held_at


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


def is_not_taken(sitting: Sitting | None, about: str) -> bool:
    """Return whether a meeting's write-up left out this due business, which therefore goes to another meeting."""
    return sitting is not None and about in (sitting.not_taken or "").split()


def is_limited(terms: Terms, meeting: Meeting, sitting: Sitting | None) -> bool:
    """Return whether a meeting takes only the business that its notice named, or had too little notice to take any."""
    return sitting is not None and (sitting.lacks_notice or is_limited_to_notice(terms, meeting, sitting))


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
