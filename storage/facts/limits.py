"""The use of Slack's rate limits that all processes share."""

from dataclasses import dataclass, field
from datetime import datetime

from sqlmodel import Field

from storage.columns import Instant, Kept
from storage.facts.base import Row, column, holds


@dataclass(frozen=True, slots=True, kw_only=True)
class RecentEdits:
    """A workspace's latest edits of messages. Times are in seconds since 1970."""

    made_at: tuple[float, ...] = ()
    edited_at: dict[str, float] = field(default_factory=dict)
    """The messages that were edited in the last few seconds, by ID."""
    urgent_at: float = 0.0
    channel_at: float = 0.0
    paused_at: float = 0.0
    paused_until: float = 0.0


@dataclass(frozen=True, slots=True, kw_only=True)
class TokenBucket:
    """The limit on a claim. Each message that is no redraw takes a token."""

    per_second: float
    size: float
    owed: int = 0
    """The tokens that the caller has used since its last claim, less those that it gave back."""


class EditCounts(Row, table=True):
    """One row for each workspace in which a message was ever edited."""

    team: str = Field(primary_key=True)
    recent: RecentEdits = column(Kept(RecentEdits))


class SendRate(Row, table=True):
    """The token bucket for sending messages, as the time when it will be full again. It has at most one row."""

    id: int = Field(primary_key=True)
    full_at: datetime = column(Instant())
    __table_args__ = (holds("single", "id = 1"),)
