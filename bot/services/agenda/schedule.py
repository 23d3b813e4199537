"""A committee's meetings in order, with what each agenda can still take."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.services.agenda.items import is_limited_to_notice
from bot.services.people.meeting_hours import TOGETHER
from storage.facts import Agreement, Consent, SittingState

if TYPE_CHECKING:
    from datetime import datetime

    from storage.facts import Body, Decision, Meeting, Sitting
    from storage.transaction import Transaction

_RECENT_MEETINGS = 2
"""Unfinished business is copied from agenda to agenda, so it is enough to look back over this many closed meetings."""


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
        terms, sittings = tx.terms(body.terms), {sitting.meeting: sitting for sitting in tx.sittings(body.id)}
        cancelled = (tx.meeting(key) for key, sitting in sittings.items() if sitting.state is SittingState.STOOD_DOWN)
        meetings = sorted((*tx.meetings(body.id), *filter(None, cancelled)), key=lambda meeting: meeting.held_at)
        self.body, self._tx = body, tx
        self.by_id = {
            meeting.id: ScheduledMeeting(
                meeting=meeting,
                sitting=(sitting := sittings.get(meeting.id)),
                is_limited=sitting is not None
                and (sitting.lacks_notice or is_limited_to_notice(terms, meeting, sitting)),
                ended_at=_find_end(tx, meeting, sitting, is_revived=meeting.id == revived),
            )
            for meeting in meetings
        }

    def list_open(self) -> list[ScheduledMeeting]:
        """Return the meetings that are not over."""
        return [entry for entry in self.by_id.values() if entry.ended_at is None]

    def list_receiving(self) -> list[ScheduledMeeting]:
        """Return the meetings that business can go to automatically."""
        return [entry for entry in self.list_open() if not entry.is_limited]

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
