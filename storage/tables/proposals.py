"""The table of decisions that members propose."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime

from sqlalchemy import Index, Text
from sqlmodel import Field

from storage.columns import Document, Instant
from storage.tables.base import Row, column, holds, owned, where


class Proposals(Row, table=True):
    team: str = Field(primary_key=True)
    id: str = Field(primary_key=True)
    body: str
    title: str = column(Text())
    text: str = column(Text())
    amount: str
    proposed_by: str
    proposed_at: datetime = column(Instant())
    decision: str | None
    reason: str = column(Text())
    answered_by: str | None
    answered_at: datetime | None = column(Instant(), nullable=True)
    uploads: str | None = None
    route: str | None = None
    budget: str | None = None
    form: Mapping[str, object] | None = column(Document(), nullable=True)
    __table_args__ = (
        owned("bodies", "body"),
        owned("decisions", "decision"),
        Index(None, "team", "decision"),
        where("answered_at IS NULL", "ix_proposals_open", "team", "body"),
        holds("answered", "(answered_at IS NULL) = (answered_by IS NULL)"),
    )
