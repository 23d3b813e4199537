"""Records of duties that were marked as done. The duties themselves are derived, and never stored."""

from datetime import date, datetime

from sqlalchemy import Index, Text, UniqueConstraint

from storage.columns import Instant
from storage.facts.base import Fact, Numbered, column, flag, holds, owned, where


class DutyDone(Fact):
    """A statement that a duty is done or is not needed. It applies until it is undone."""

    team: str
    id: str
    body: str
    key: str = column(Text())
    """The key of the derived duty. It is unique in the body among records that have not been undone."""
    name: str
    title: str = column(Text())
    """The title of the duty's subject at the time."""
    due_on: date
    person: str
    """The person who marked it."""
    note: str = column(Text())
    """A description of or link to what was done, or the reason that it is not needed."""
    at: datetime = column(Instant())
    needed: bool = flag(default=True)
    """False if the duty was marked as not needed, instead of done."""
    undone_by: str | None = None
    undone_at: datetime | None = column(Instant(), default=None)


class DutiesDone(DutyDone, Numbered, table=True):
    __table_args__ = (
        owned("bodies", "body"),
        UniqueConstraint("team", "id"),
        Index(None, "team", "body", "due_on"),
        where("undone_at IS NULL", "uq_dutiesdone_standing", "team", "body", "key", unique=True),
        holds("undone", "(undone_at IS NULL) = (undone_by IS NULL)"),
    )
