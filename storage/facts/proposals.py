"""A member's or secretary's proposal for a vote or a meeting, addressed to those who may start or call one."""

from collections.abc import Mapping
from datetime import datetime

from sqlalchemy import Index, Text
from sqlmodel import Field

from storage.columns import Document, Instant
from storage.facts.base import Fact, column, holds, owned, where

BY_URGENT_VOTE, BY_MEETING = "urgent-vote", "meeting"
PART_TWO, PUBLIC = "part_two", "public"
"""The question about which lines of an agenda are confidential, and the answer that none is."""
PUBLIC_LINES, MATCHED = "public_lines", "matched"
"""In a drafted meeting: the public lines of an agenda that has others, and the matters that its lines stand for."""


class Proposal(Fact):
    """A proposed decision. `answered_at` is None while it awaits a response."""

    team: str = Field(primary_key=True)
    id: str = Field(primary_key=True)
    body: str
    title: str = column(Text())
    text: str = column(Text())
    amount: str
    """The amount as it was typed. It is parsed later, with the form that opens the decision."""
    proposed_by: str
    proposed_at: datetime = column(Instant())
    decision: str | None = None
    """The decision that was opened for it."""
    reason: str = column(Text(), default="")
    """Why it was declined."""
    answered_by: str | None = None
    answered_at: datetime | None = column(Instant(), default=None)
    uploads: str | None = None
    """The IDs of its uploaded papers, as in `Decision`."""
    route: str | None = None
    """How the member wants it decided: `BY_URGENT_VOTE`, `BY_MEETING`, or None for an ordinary vote."""
    budget: str | None = None
    """The ID of the budget that the member chose, "-" if they chose none, or None if they were not asked."""
    form: Mapping[str, object] | None = column(Document(), default=None)
    """The other answers needed to start the vote or call the meeting, by field name. None if it has none."""

    order_by = ("proposed_at", "id")

    @property
    def has_confidential_lines(self) -> bool:
        """Whether it drafts a meeting whose agenda has a Part II."""
        return self.get_answer(PART_TWO) not in ("", PUBLIC) or PUBLIC_LINES in (self.form or {})

    def get_answer(self, name: str) -> str:
        return str((self.form or {}).get(name, ""))

    @property
    def is_withdrawn(self) -> bool:
        """Whether its sender ended it without a vote. Callers check first that no meeting was called for it."""
        return self.answered_by == self.proposed_by and self.decision is None


class Proposals(Proposal, table=True):
    __table_args__ = (
        owned("bodies", "body"),
        owned("decisions", "decision"),
        Index(None, "team", "decision"),
        where("answered_at IS NULL", "ix_proposals_open", "team", "body"),
        holds("answered", "(answered_at IS NULL) = (answered_by IS NULL)"),
    )
