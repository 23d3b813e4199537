"""What people were last told that they may or must do about a closed decision."""

from sqlmodel import Field

from storage.facts.base import Fact, owned


class AnnouncedState(Fact):
    """The state is kept only to notice a change that needs a new message. It never says how a decision stands."""

    team: str = Field(primary_key=True)
    decision: str = Field(primary_key=True)
    version: int = 0
    """How many times it has been stored."""
    allows_spending: bool | None = None
    """None if spending has never been allowed, so that there is nothing to stop or to resume."""
    wants_signature: bool = False
    wants_casting_vote: bool = False
    wants_amount: bool = False
    """Whether the question of how much was already committed is open."""

    id_field = "decision"


class AnnouncedStates(AnnouncedState, table=True):
    __table_args__ = (owned("decisions", "decision"),)
