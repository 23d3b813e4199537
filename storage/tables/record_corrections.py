"""The table of corrections to meetings' records."""

from __future__ import annotations

from datetime import datetime

from sqlalchemy import Index, Text, UniqueConstraint

from storage.columns import Instant, Kept, Words
from storage.facts.record_corrections import Change, CorrectionState, Preview
from storage.tables.base import Row, column, holds, number, owned


class RecordCorrections(Row, table=True):
    number: int | None = number()
    team: str
    id: str
    body: str
    meeting: str
    author: str
    change: Change = column(Kept(Change))
    state: CorrectionState = column(Words(CorrectionState))
    at: datetime = column(Instant())
    reason: str = column(Text())
    preview: Preview | None = column(Kept(Preview), nullable=True)
    agreed_by: str
    settled_by: str | None
    settled_at: datetime | None = column(Instant(), nullable=True)
    is_slip: bool | None = None
    __table_args__ = (
        owned("bodies", "body"),
        owned("meetings", "meeting"),
        UniqueConstraint("team", "id"),
        Index(None, "team", "meeting"),
        holds("state", "state IN ('draft', 'waiting', 'applying', 'applied', 'refused', 'withdrawn')"),
    )
