"""The question whether a new proposal or agenda item is the same business as an earlier one."""

from collections.abc import Mapping
from datetime import datetime

from sqlalchemy import Index
from sqlmodel import Field

from storage.columns import Document, Instant
from storage.facts.base import Fact, column, owned


class MatterQuestion(Fact):
    """A possible link between two matters that was not made when the second was typed."""

    team: str = Field(primary_key=True)
    id: str = Field(primary_key=True)
    body: str
    earlier: str
    """The ID of a decision or agenda item. A matter's own ID is not stored, because it changes when two are joined."""
    later: str
    """The ID of the new decision or agenda item. Empty for a chair's action that has not been taken."""
    typed_by: str
    typed_at: datetime = column(Instant())
    denied: bool
    """Whether the person who typed it said that it is a different matter. If not, they were not asked."""
    conflicted: bool
    """Whether it is a chair's action by someone who was ruled out of the earlier matter, or awaits a ruling on it."""
    asked: str
    """Who was asked, or shown the answer. Empty if there was no one to ask."""
    form: Mapping[str, object] | None = column(Document(), default=None)
    """The form of a chair's action that waits for the answer."""
    same: bool | None = None
    answered_by: str | None = None
    answered_at: datetime | None = column(Instant(), default=None)

    order_by = ("typed_at", "id")

    @property
    def interested_person(self) -> str:
        """The person who typed it, if they may not review it: it is their own "No", or their own chair's action."""
        return self.typed_by if self.denied or self.conflicted else ""


class MatterQuestions(MatterQuestion, table=True):
    __table_args__ = (owned("bodies", "body"), Index(None, "team", "body", "later"))
