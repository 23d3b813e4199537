"""Links between bodies: each body's parent, the papers sent to the parent, and their outcomes."""

from datetime import datetime
from enum import StrEnum

from sqlalchemy import Index, Text, UniqueConstraint
from sqlmodel import Field

from storage.columns import Instant, Words
from storage.facts.base import Fact, Numbered, column, holds, owned


class Asks(StrEnum):
    """What the parent body is asked to do with a paper that was sent to it."""

    APPROVE = "approve"
    NOTE = "note"
    NOTHING = "nothing"
    REVIEW = "review"
    """The parent reviews the body's terms. This item is added automatically, and no one sends it."""


class Became(StrEnum):
    """The outcome of a paper at the parent body. `discussed` means that approval was sought but not decided."""

    APPROVED = "approved"
    NOT_APPROVED = "not-approved"
    NOTED = "noted"
    DISCUSSED = "discussed"
    REVIEWED = "reviewed"


class ParentNamed(Fact):
    """A record that sets a body's parent. Rows are append-only, and the latest applies."""

    team: str
    id: str
    body: str
    parent: str
    """The ID of a body in this workspace. Empty for an external parent, which is known by `name`."""
    name: str = column(Text())
    email: str = column(Text())
    """The address of a contact at the parent, or empty if none is known."""
    named_by: str
    at: datetime = column(Instant())


class Parents(ParentNamed, Numbered, table=True):
    __table_args__ = (
        owned("bodies", "body"),
        UniqueConstraint("team", "id"),
        Index(None, "team", "body"),
        holds("named", "parent <> '' OR name <> ''"),
    )


class SentUp(Fact):
    """A report, plan or set of minutes that a body sent to its parent."""

    team: str = Field(primary_key=True)
    id: str = Field(primary_key=True)
    body: str
    parent: str
    """Empty if the parent is outside the workspace."""
    title: str = column(Text())
    words: str = column(Text())
    """The full text that appears on the parent's agenda."""
    asks: Asks = column(Words(Asks))
    duty: str = column(Text())
    """The key of the duty that sending it completed, or empty."""
    sent_by: str
    at: datetime = column(Instant())
    item: str = ""
    """The ID of its item on the parent's agenda. Empty until it is on an agenda."""
    became: Became | None = column(Words(Became), default=None)
    became_at: datetime | None = column(Instant(), default=None)
    own: str | None = column(Text(), default=None)
    """The part of `words` that the sender wrote. None in older rows, which did not store it separately."""
    attention: str | None = column(Text(), default=None)
    """The sender's description of what needs the parent's attention."""
    concern: str | None = column(Text(), default=None)
    """The sender's concerns about money or progress, and what is being done about them."""

    order_by = ("at", "id")


class SentUps(SentUp, table=True):
    __table_args__ = (
        owned("bodies", "body"),
        Index(None, "team", "body"),
        Index(None, "team", "parent"),
        holds("asks", "asks IN ('approve', 'note', 'nothing', 'review')"),
        holds("became", "became IN ('approved', 'not-approved', 'noted', 'discussed', 'reviewed')"),
        holds("settled", "(became IS NULL) = (became_at IS NULL)"),
    )
