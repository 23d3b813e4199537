"""What people were last told that they may or must do about a closed decision."""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True, slots=True, kw_only=True)
class AnnouncedState:
    """The state is kept only to notice a change that needs a new message. It never says how a decision stands."""

    team: str
    decision: str
    version: int = 0
    """How many times it has been stored."""
    allows_spending: bool | None = None
    """None if spending has never been allowed, so that there is nothing to stop or to resume."""
    wants_signature: bool = False
    wants_casting_vote: bool = False
    wants_amount: bool = False
    """Whether the question of how much was already committed is open."""
