"""The table of members' absences for a period."""

from __future__ import annotations

from datetime import datetime

from sqlalchemy import Index, Text, UniqueConstraint

from storage.columns import Instant
from storage.tables.base import Row, column, number, owned


class Absences(Row, table=True):
    number: int | None = number()
    team: str
    id: str
    body: str
    person: str
    begins_at: datetime = column(Instant())
    ends_at: datetime | None = column(Instant(), nullable=True)
    recorded_by: str
    reason: str = column(Text())
    cover: str | None
    meetings: str
    ended_at: datetime | None = column(Instant(), nullable=True)
    __table_args__ = (UniqueConstraint("team", "id"), owned("bodies", "body"), Index(None, "team", "body"))
