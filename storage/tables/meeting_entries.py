"""The table of a write-up's ratifications, approvals of minutes and appointments that need confirming."""

from __future__ import annotations

from datetime import datetime

from sqlalchemy import ForeignKeyConstraint, Index, Text, UniqueConstraint

from bot.rules.facts.record import MeetingVote
from storage.columns import Instant, Kept, Words
from storage.facts.meeting_entries import EntryKind
from storage.tables.base import Row, column, number


class MeetingEntries(Row, table=True):
    number: int | None = number()
    team: str
    id: str
    meeting: str
    kind: EntryKind = column(Words(EntryKind))
    about: str
    recorded_by: str
    at: datetime = column(Instant())
    note: str = column(Text())
    vote: MeetingVote | None = column(Kept(MeetingVote), nullable=True)
    is_correct: bool | None
    answered_by: str | None
    answered_at: datetime | None = column(Instant(), nullable=True)
    nominee: str | None = None
    deputy_seats: str | None = None
    __table_args__ = (
        UniqueConstraint("team", "id"),
        ForeignKeyConstraint(("team", "meeting"), ("meetings.team", "meetings.id")),
        Index(None, "team", "meeting"),
    )
