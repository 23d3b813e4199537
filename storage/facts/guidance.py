"""A body's guidance documents, stored as links or as text."""

from datetime import datetime

from sqlalchemy import Index, Text, UniqueConstraint

from storage.columns import Instant
from storage.facts.base import Fact, Numbered, column, owned


class Guidance(Fact):
    """A piece of guidance, where `words` is a link or text.

    The newest row for a title applies, and empty `words` remove the guidance.
    """

    team: str
    id: str
    body: str
    title: str = column(Text())
    words: str = column(Text())
    entered_by: str
    entered_at: datetime = column(Instant())

    order_by = ("number",)


class Guidances(Guidance, Numbered, table=True):
    __table_args__ = (UniqueConstraint("team", "id"), owned("bodies", "body"), Index(None, "team", "body"))
