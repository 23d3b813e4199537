"""The tables in which all processes count their use of Slack's rate limits."""

from __future__ import annotations

from datetime import datetime

from sqlmodel import Field

from storage.columns import Instant, Kept
from storage.facts.limits import RecentEdits
from storage.tables.base import Row, column, holds


class EditCounts(Row, table=True):
    """One row for each workspace in which a message was ever edited."""

    team: str = Field(primary_key=True)
    recent: RecentEdits = column(Kept(RecentEdits))


class SendRate(Row, table=True):
    """The token bucket for sending messages, as the time when it will be full again. It has at most one row."""

    id: int = Field(primary_key=True)
    full_at: datetime = column(Instant())
    __table_args__ = (holds("single", "id = 1"),)
