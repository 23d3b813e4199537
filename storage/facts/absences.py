"""A member's absence for a period, and what has been entered about the cover for an absence."""

from datetime import datetime, timedelta
from enum import StrEnum
from typing import TYPE_CHECKING

from sqlalchemy import Index, Text, UniqueConstraint

from storage.columns import Instant, Words
from storage.facts.base import Fact, Numbered, column, owned

if TYPE_CHECKING:
    from storage.facts import Meeting


class Absence(Fact):
    team: str
    id: str
    body: str
    person: str
    begins_at: datetime = column(Instant())
    ends_at: datetime | None = column(Instant(), default=None)
    """The exclusive end of the period. Without one, it lasts until the member is back."""
    recorded_by: str
    """The member, or the officer who recorded it for them."""
    reason: str = column(Text(), default="")
    cover: str | None = None
    """The ID of the mandate that the member arranged with it. The absence outlasts its cover."""
    meetings: str = ""
    """The IDs of the meetings for which it sent apologies, separated by commas."""
    ended_at: datetime | None = column(Instant(), default=None)
    """When the member came back or left, if that cut it short."""
    first_day: str | None = None
    """The ISO date that was entered, if any. It can be before `begins_at`, because cover never starts in the past."""

    @property
    def meeting_ids(self) -> tuple[str, ...]:
        return tuple(filter(None, self.meetings.split(",")))

    @property
    def is_one_day(self) -> bool:
        """A day has 25 hours when the clocks go back."""
        return self.ends_at is not None and self.ends_at - self.begins_at <= timedelta(hours=25)

    def includes(self, at: datetime) -> bool:
        return self.begins_at <= at and not self.is_over(at)

    def is_over(self, at: datetime) -> bool:
        return any(end is not None and end <= at for end in (self.ends_at, self.ended_at))

    def keeps_from(self, meeting: Meeting) -> bool:
        """Return whether it includes a meeting for which it sent no apologies. Any that it sent can be withdrawn."""
        return self.includes(meeting.held_at) and meeting.id not in self.meeting_ids


class Absences(Absence, Numbered, table=True):
    __table_args__ = (UniqueConstraint("team", "id"), owned("bodies", "body"), Index(None, "team", "body"))


class CoverAnswer(StrEnum):
    AWAY = "away"
    """The absence, apologies or ruling was entered, so a named deputy may be called."""
    DEPUTY = "deputy"
    """The member chose one of their named deputies."""
    NO_ONE = "no-one"
    """The member chose no deputy although they had one, or they or an officer ended the cover."""
    DECLINED = "declined"
    """A deputy declined, gave up the cover or left."""
    ATTENDING = "attending"
    """The member will attend a meeting after all."""
    PROPOSED = "proposed"
    """The secretary asked the members to name this deputy for the Chair. The rest are about that request."""
    AGREED = "agreed"
    NOT_AGREED = "not-agreed"
    CLOSED = "closed"


class CoverChoice(Fact):
    """One entry about a member's cover. `subject` is the ID of an absence, meeting, vote, interest or committee."""

    team: str
    id: str
    body: str
    member: str
    subject: str
    answer: CoverAnswer = column(Words(CoverAnswer))
    deputy: str | None = None
    authority: bool | None = None
    said_by: str
    at: datetime = column(Instant())


class CoverChoices(CoverChoice, Numbered, table=True):
    __table_args__ = (UniqueConstraint("team", "id"), owned("bodies", "body"), Index(None, "team", "subject"))
