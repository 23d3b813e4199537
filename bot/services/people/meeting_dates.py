"""Date what happened at a meeting by the meeting, whenever it was entered.

Stored times are times of entry. The audit log, the order of events and any period for a response use those. Documents,
registers and budgets use these functions.
"""

from __future__ import annotations

from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.days.local_times import day_of
from bot.rules.facts.record import Channel

if TYPE_CHECKING:
    from collections.abc import Iterable
    from datetime import datetime

    from storage.facts import Decision, Meeting, Ratification
    from storage.transaction import Transaction


def date_at_meeting(meeting: Meeting | None, entered_at: datetime) -> datetime:
    """Return the time of entry or, if that is not on the day of the meeting, the meeting's start."""
    if meeting is None:
        return entered_at
    zone = ZoneInfo(meeting.zone)
    return entered_at if day_of(entered_at, zone) == day_of(meeting.held_at, zone) else meeting.held_at


def date_decision(tx: Transaction, decision: Decision, entered_at: datetime | None = None) -> datetime:
    """Return when a decision was taken or, if it has not closed, opened. `entered_at` dates another step of it."""
    tabled = tx.tabled(decision.id) if decision.channel is Channel.MEETING else None
    meeting = tx.meeting(tabled.meeting) if tabled else None
    return date_at_meeting(meeting, entered_at or decision.closed_at or decision.opened_at)


def read_dates(tx: Transaction, decisions: Iterable[Decision]) -> None:
    """Batch the reads that `date_decision` needs for these decisions."""
    motions = [decision.id for decision in decisions if decision.channel is Channel.MEETING]
    tx.together("decisions", motions)
    tx.together("meetings", [tabled.meeting for tabled in map(tx.tabled, motions) if tabled is not None])


def date_ratification(tx: Transaction, answer: Ratification) -> datetime:
    return date_at_meeting(tx.meeting(answer.meeting), answer.at)
