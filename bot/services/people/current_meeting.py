"""Tell a meeting that is taking place from an earlier one whose write-up is still open."""

from __future__ import annotations

from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.days.local_times import day_of
from bot.services.people.meeting_hours import TOGETHER
from storage.facts import SittingState

if TYPE_CHECKING:
    from datetime import datetime

    from storage.facts import Meeting, Sitting
    from storage.transaction import Transaction


def is_past(meeting: Meeting, now: datetime) -> bool:
    """Return whether a meeting was on an earlier day, and can't still be running past midnight."""
    zone = ZoneInfo(meeting.zone)
    return day_of(meeting.held_at, zone) < day_of(now, zone) and now > meeting.held_at + TOGETHER


def is_in_progress(meeting: Meeting, sitting: Sitting, now: datetime) -> bool:
    return sitting.state is SittingState.SITTING and not is_past(meeting, now)


def find_current_meeting(tx: Transaction, body: str) -> str | None:
    """Return the ID of the meeting in progress. Unlike `tx.sitting_now`, this is never an unfinished write-up."""
    ident = tx.sitting_now(body)
    meeting = tx.meeting(ident) if ident else None
    return None if meeting is None or is_past(meeting, tx.now()) else ident
