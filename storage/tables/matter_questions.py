"""The table of questions about whether two matters are the same."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime

from sqlalchemy import Index
from sqlmodel import Field

from storage.columns import Document, Instant
from storage.tables.base import Row, column, owned


class MatterQuestions(Row, table=True):
    team: str = Field(primary_key=True)
    id: str = Field(primary_key=True)
    body: str
    earlier: str
    later: str
    typed_by: str
    typed_at: datetime = column(Instant())
    denied: bool
    conflicted: bool
    asked: str
    form: Mapping[str, object] | None = column(Document(), nullable=True)
    same: bool | None
    answered_by: str | None
    answered_at: datetime | None = column(Instant(), nullable=True)
    __table_args__ = (owned("bodies", "body"), Index(None, "team", "body", "later"))
