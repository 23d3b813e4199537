"""Records that follow a decision: the signatory's response, the body's meetings, and ratifications."""

from datetime import datetime

from sqlalchemy import ForeignKeyConstraint, Index, Text, UniqueConstraint
from sqlmodel import Field

from bot.rules.facts.record import MeetingVote
from storage.columns import Instant, Kept
from storage.facts.base import Fact, Numbered, column, flag, owned


class Signature(Fact):
    team: str
    decision: str
    person: str
    signed: bool
    reason: str = column(Text())
    at: datetime = column(Instant())
    voided_by: str | None = None
    """If set, this row is no answer. It marks the correction after which the earlier answers no longer count."""


class Signatures(Signature, Numbered, table=True):
    __table_args__ = (owned("decisions", "decision"), Index(None, "team", "decision"))


class Meeting(Fact):
    team: str = Field(primary_key=True)
    id: str = Field(primary_key=True)
    body: str
    kind: str
    """ordinary, additional or extraordinary."""
    held_at: datetime = column(Instant())
    zone: str = "Europe/London"
    earlier: str | None = None
    """The import marker for the date of a meeting held before the body used Quorate. None for other meetings."""


class Meetings(Meeting, table=True):
    __table_args__ = (
        owned("bodies", "body"),
        UniqueConstraint("team", "body", "id"),
        Index(None, "team", "body", "held_at"),
    )


class Ratification(Fact):
    team: str
    decision: str
    meeting: str
    ratified: bool
    recorded_by: str
    note: str = column(Text())
    at: datetime = column(Instant())
    vote: MeetingVote | None = column(Kept(MeetingVote), default=None)
    """None in older rows, which did not record who was present."""
    waits: bool = flag(default=False)
    """Whether the result depends on a pending ruling on an interest. The final result is stored as a new row."""
    voided_by: str | None = None
    """If set, this row is no answer. It marks the correction that voided the meeting's earlier answers.

    If it has a `vote`, it is an answer that is set aside: the meeting gave it at `at`, but it decides nothing on the
    corrected record. A later row with the same time replaces it, and a row with no `vote` straight after removes it.
    """


class Ratifications(Ratification, Numbered, table=True):
    __table_args__ = (
        owned("decisions", "decision"),
        ForeignKeyConstraint(("team", "meeting"), ("meetings.team", "meetings.id")),
        Index(None, "team", "decision"),
    )
