"""Items that a body keeps under review: risks, matters for attention, and sub-groups."""

from collections.abc import Mapping
from datetime import datetime
from enum import StrEnum

from sqlalchemy import Index, Text
from sqlmodel import Field

from storage.columns import Document, Instant, Words
from storage.facts.base import Fact, column, holds, owned


class Calls(StrEnum):
    """Whether a matter is marked as a risk or as needing attention."""

    RISK = "risk"
    ATTENTION = "attention"


class Marked(Fact):
    """A risk or matter for attention that is raised at every meeting until it is closed.

    `item` is the agenda item that it came from, if any. It needs the attention of `person` (in the workspace) or `whom`
    (others, by name), and both may be empty.
    """

    team: str = Field(primary_key=True)
    id: str = Field(primary_key=True)
    body: str
    item: str
    calls: Calls = column(Words(Calls))
    title: str = column(Text())
    person: str
    whom: str = column(Text())
    marked_by: str
    at: datetime = column(Instant())
    note: str = column(Text(), default="")
    """A note of the outcome."""
    closed_by: str | None = None
    closed_at: datetime | None = column(Instant(), default=None)


class Marks(Marked, table=True):
    __table_args__ = (
        owned("bodies", "body"),
        Index(None, "team", "body"),
        holds("calls", "calls IN ('risk', 'attention')"),
        holds("closed", "(closed_at IS NULL) = (closed_by IS NULL)"),
    )


class SubGroup(Fact):
    """A group that handles one task for the body until a set date. `members` has the form {"people": [ids]}."""

    team: str = Field(primary_key=True)
    id: str = Field(primary_key=True)
    body: str
    name: str = column(Text())
    purpose: str = column(Text())
    ends_on: str
    """An ISO date in the time zone of the body's terms."""
    set_up_by: str
    at: datetime = column(Instant())
    members: Mapping[str, object] = column(Document(), default_factory=dict)
    ended_by: str | None = None
    ended_at: datetime | None = column(Instant(), default=None)

    @property
    def people(self) -> tuple[str, ...]:
        """The IDs of the group's members."""
        people = self.members.get("people")
        return tuple(map(str, people)) if isinstance(people, list | tuple) else ()


class SubGroups(SubGroup, table=True):
    __table_args__ = (
        owned("bodies", "body"),
        Index(None, "team", "body"),
        holds("ended", "(ended_at IS NULL) = (ended_by IS NULL)"),
    )
