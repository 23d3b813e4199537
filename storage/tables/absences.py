"""The tables of members' absences for a period, and of choices about cover."""

from __future__ import annotations

from datetime import datetime

from sqlalchemy import Index, Text, UniqueConstraint

from storage.columns import Instant, Words
from storage.facts.absences import CoverAnswer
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


class CoverChoices(Row, table=True):
    number: int | None = number()
    team: str
    id: str
    body: str
    member: str
    subject: str
    answer: CoverAnswer = column(Words(CoverAnswer))
    deputy: str | None
    authority: bool | None
    said_by: str
    at: datetime = column(Instant())
    __table_args__ = (UniqueConstraint("team", "id"), owned("bodies", "body"), Index(None, "team", "subject"))
