"""The use of Slack's rate limits that all processes share."""

from __future__ import annotations

from dataclasses import dataclass, field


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
