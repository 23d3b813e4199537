"""A member's or secretary's proposal for a vote or a meeting, addressed to those who may start or call one."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime

BY_URGENT_VOTE, BY_MEETING = "urgent-vote", "meeting"
PART_TWO, PUBLIC = "part_two", "public"
"""The question about which lines of an agenda are confidential, and the answer that none is."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Proposal:
    """A proposed decision. `answered_at` is None while it awaits a response."""

    team: str
    id: str
    body: str
    title: str
    text: str
    amount: str
    """The amount as it was typed. It is parsed later, with the form that opens the decision."""
    proposed_by: str
    proposed_at: datetime
    decision: str | None = None
    """The decision that was opened for it."""
    reason: str = ""
    """Why it was declined."""
    answered_by: str | None = None
    answered_at: datetime | None = None
    uploads: str | None = None
    """The IDs of its uploaded papers, as in `Decision`."""
    route: str | None = None
    """How the member wants it decided: `BY_URGENT_VOTE`, `BY_MEETING`, or None for an ordinary vote."""
    budget: str | None = None
    """The ID of the budget that the member chose, "-" if they chose none, or None if they were not asked."""
    form: Mapping[str, object] | None = None
    """The other answers needed to start the vote or call the meeting, by field name. None if it has none."""

    @property
    def has_confidential_lines(self) -> bool:
        """Whether it drafts a meeting whose agenda has a Part II."""
        return self.get_answer(PART_TWO) not in ("", PUBLIC)

    def get_answer(self, name: str) -> str:
        return str((self.form or {}).get(name, ""))

    @property
    def is_withdrawn(self) -> bool:
        """Whether its sender ended it without a vote. Callers check first that no meeting was called for it."""
        return self.answered_by == self.proposed_by and self.decision is None
