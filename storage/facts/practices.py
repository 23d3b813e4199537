"""A practice vote, which is stored only while it lasts."""

from collections.abc import Mapping
from datetime import datetime

from sqlalchemy import UniqueConstraint
from sqlmodel import Field

from storage.columns import Document, Instant
from storage.facts.base import Fact, column, owned


class Practice(Fact):
    """A practice vote in a body's channel. A body has at most one at a time."""

    team: str = Field(primary_key=True)
    id: str = Field(primary_key=True)
    body: str
    begun_by: str
    ends_at: datetime = column(Instant())
    answers: Mapping[str, object] = column(Document(), default_factory=dict)
    """Each person's latest choice."""


class Practices(Practice, table=True):
    __table_args__ = (owned("bodies", "body"), UniqueConstraint("team", "body"))
