"""A member's absence for a period, whether or not anyone covers it."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime


@dataclass(frozen=True, slots=True, kw_only=True)
class Absence:
    team: str
    id: str
    body: str
    person: str
    begins_at: datetime
    ends_at: datetime | None = None
    """The exclusive end of the period. Without one, it lasts until the member is back."""
    recorded_by: str
    """The member, or the officer who recorded it for them."""
    reason: str = ""
    cover: str | None = None
    """The ID of the mandate that was arranged with it. The absence outlasts cover that someone else ends."""
    meetings: str = ""
    """The IDs of the meetings for which it sent apologies, separated by commas."""
    ended_at: datetime | None = None
    """When the member came back or left, if that cut it short."""

    @property
    def meeting_ids(self) -> tuple[str, ...]:
        return tuple(filter(None, self.meetings.split(",")))

    def includes(self, at: datetime) -> bool:
        return self.begins_at <= at and not self.is_over(at)

    def is_over(self, at: datetime) -> bool:
        return any(end is not None and end <= at for end in (self.ends_at, self.ended_at))
