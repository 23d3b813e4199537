"""Private calendar feeds. The secret in a feed's URL is never stored."""

from datetime import datetime

from sqlalchemy import UniqueConstraint
from sqlmodel import Field

from storage.columns import Instant
from storage.facts.base import Fact, column, owned, where


class Feed(Fact):
    """One person's private calendar feed. If `body` is None, it covers all the bodies that they belong to."""

    team: str = Field(primary_key=True)
    id: str = Field(primary_key=True)
    """Appears in the URL, and reveals nothing by itself."""
    person: str
    body: str | None
    digest: str
    """The SHA-256 (hex) of the secret in the URL."""
    made_at: datetime = column(Instant())
    ended_at: datetime | None = column(Instant(), default=None)
    """When the feed was revoked."""

    order_by = ("made_at", "id")


class Feeds(Feed, table=True):
    __table_args__ = (
        owned("bodies", "body"),
        UniqueConstraint("id"),
        where("ended_at IS NULL AND body IS NOT NULL", "uq_feeds_of_a_body", *("team", "person", "body"), unique=True),
        where("ended_at IS NULL AND body IS NULL", "uq_feeds_of_all", "team", "person", unique=True),
    )
