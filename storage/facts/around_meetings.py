"""Supporting records for meetings: changes of date, guests, nil declarations, views and copies of minutes."""

from datetime import datetime
from enum import StrEnum

from sqlalchemy import Index, Text, UniqueConstraint
from sqlmodel import Field

from storage.columns import Instant, Words
from storage.facts.base import Fact, Numbered, column, flag, holds, owned


class InvitationState(StrEnum):
    """Whether an invitation has been withdrawn or renewed."""

    TAKEN_BACK = "taken-back"
    RENEWED = "renewed"


class PassState(StrEnum):
    """The progress of adding a guest to the body's channel and removing them afterwards."""

    ASKED = "asked"
    ENTERING = "entering"
    """The guest was not in the channel. Slack has been asked to add them, and may have done so."""
    INSIDE = "inside"
    THERE_BEFORE = "there-before"
    """The guest was already in the channel, so they are never removed."""
    BARRED = "barred"
    """Slack did not let Quorate add the guest, so someone was asked to add them manually."""
    OUTSIDE = "outside"
    STUCK = "stuck"
    """Slack did not let Quorate remove the guest, so someone was asked to remove them manually."""


class CopyWay(StrEnum):
    """How a copy of the minutes was delivered."""

    EMAIL = "email"
    POST = "post"
    HAND = "hand"


class Moving(Fact):
    """A change to the date of a meeting or, if `was` equals `held`, only to its venue. Append-only."""

    team: str
    id: str
    meeting: str
    was: datetime = column(Instant())
    held: datetime = column(Instant())
    moved_by: str
    reason: str = column(Text())
    at: datetime = column(Instant())

    @property
    def is_new_date(self) -> bool:
        return self.was != self.held


class Movings(Moving, Numbered, table=True):
    __table_args__ = (owned("meetings", "meeting"), UniqueConstraint("team", "id"), Index(None, "team", "meeting"))


class Sending(Fact):
    """A statement of whether a member sent a deputy whom they had not nominated. Append-only."""

    team: str
    id: str
    meeting: str
    seat: str
    member: str
    person: str
    said_by: str
    sent: bool | None
    """The member's answer, or None if only the person running the meeting says that the deputy was sent."""
    at: datetime = column(Instant())
    attends: bool = flag(default=False)
    """Whether the deputy was sent only to attend, and not to vote."""
    stand_in: str | None = None
    """The person's own seat, if they are a member whom the Chair nominated. They then chair, and keep that seat."""
    is_withdrawn: bool | None = None
    """The nomination was recorded by mistake, and another took its place before the Chair had answered."""

    has_own_methods = True


class Sendings(Sending, Numbered, table=True):
    __table_args__ = (owned("meetings", "meeting"), UniqueConstraint("team", "id"), Index(None, "team", "meeting"))


class Denies(StrEnum):
    """A member's objection to being counted as present and agreeing. `nothing` withdraws the objection."""

    ABSENT = "absent"
    AGREEING = "agreeing"
    NOTHING = "nothing"


class Claim(StrEnum):
    """What a member who was present says was true."""

    FOR = "for"
    AGAINST = "against"
    ABSTAIN = "abstain"
    NONE = "none"
    """They did not vote."""
    OTHER = "other"
    """They voted, but not as recorded. The ballot is secret, so they are not asked how."""
    COUNT = "count"
    """The numbers in a count without names are wrong."""
    PRESENT = "present"
    """They had not left. This follows from their objection on another decision, and says nothing of their vote."""


VOTE_CLAIMS = (Claim.FOR, Claim.AGAINST, Claim.ABSTAIN, Claim.NONE)


class Denial(Fact):
    """A member's objection to how they were counted on a decision at a meeting. The latest row applies."""

    team: str
    id: str
    meeting: str
    decision: str
    seat: str
    person: str
    said: Denies = column(Words(Denies))
    words: str = column(Text())
    at: datetime = column(Instant())
    recorded_by: str | None = None
    """The officer who said that the person was never there. None if it is the person's own word."""
    settled_by: str | None = None
    """If set, this row ends the seat's earlier ones: the ID of the correction or the meeting that settled them."""
    of_proxy: bool | None = None
    """The member was absent, and this is about their proxy vote. `nothing` then also confirms that vote."""
    claim: str | None = None
    """A `Claim`, if `said` is `agreeing`. Without one, the member did not agree with the recorded answer."""

    @property
    def kind(self) -> str:
        """What the member objects to, as messages name it, or "corrected" if an officer said that they were absent."""
        if self.of_proxy and self.said is not Denies.NOTHING:
            return "proxy"
        if self.claim:  # Messages say that a vote is disputed, and never which way.
            return self.claim if self.claim in (Claim.COUNT, Claim.PRESENT) else "vote"
        return "corrected" if self.recorded_by else self.said.value


class Denials(Denial, Numbered, table=True):
    __table_args__ = (
        owned("meetings", "meeting"),
        owned("decisions", "decision"),
        UniqueConstraint("team", "id"),
        Index(None, "team", "decision"),
        holds("said", "said IN ('absent', 'agreeing', 'nothing')"),
    )


class Chairing(Fact):
    """The seat whose occupant chairs a meeting from a given time. Append-only."""

    team: str
    id: str
    meeting: str
    seat: str
    said_by: str
    at: datetime = column(Instant())
    item: str | None = None
    """The one agenda item for which the chair was handed over, or None if it is for the whole meeting."""


class Chairings(Chairing, Numbered, table=True):
    __table_args__ = (owned("meetings", "meeting"), UniqueConstraint("team", "id"), Index(None, "team", "meeting"))


class InvitationChange(Fact):
    """The withdrawal or renewal of an invitation. The latest row applies."""

    team: str
    id: str
    meeting: str
    invitation: str
    state: InvitationState = column(Words(InvitationState))
    person: str
    """The person who made the change."""
    at: datetime = column(Instant())


class InvitationChanges(InvitationChange, Numbered, table=True):
    __table_args__ = (
        owned("meetings", "meeting"),
        owned("invitations", "invitation"),
        UniqueConstraint("team", "id"),
        Index(None, "team", "meeting"),
        holds("state", "state IN ('taken-back', 'renewed')"),
    )


class Pass(Fact):
    """A guest's temporary access to a channel around the time of their agenda items.

    `wanted` is whether the guest should be in the channel now.
    """

    team: str = Field(primary_key=True)
    id: str = Field(primary_key=True)
    body: str
    meeting: str
    person: str
    channel: str
    wanted: bool
    state: PassState = column(Words(PassState))
    why: str
    """Slack's error code if the change failed, otherwise empty."""
    turn: int
    """The number of requests to add or remove the guest, so that each request gets its own outbox message."""
    changed_at: datetime = column(Instant())


class Passes(Pass, table=True):
    __table_args__ = (
        owned("meetings", "meeting"),
        owned("bodies", "body"),
        UniqueConstraint("team", "meeting", "person"),
        Index(None, "team", "body", "wanted"),
        holds(
            "state",
            "state IN ('asked', 'entering', 'inside', 'there-before', 'barred', 'outside', 'stuck')",
        ),
    )


class NothingDeclared(Fact):
    """A member's statement that they have no interests to declare at one meeting."""

    team: str
    id: str
    meeting: str
    seat: str
    person: str
    at: datetime = column(Instant())

    order_by = ("number",)


class NilReturns(NothingDeclared, Numbered, table=True):
    __table_args__ = (owned("meetings", "meeting"), UniqueConstraint("team", "id"), Index(None, "team", "meeting"))


class ViewShared(Fact):
    """A view that an absent member wants a meeting to hear. An empty `item` means the whole agenda."""

    team: str
    id: str
    meeting: str
    item: str
    seat: str
    person: str
    words: str = column(Text())
    at: datetime = column(Instant())

    order_by = ("number",)


class ViewsShared(ViewShared, Numbered, table=True):
    __table_args__ = (owned("meetings", "meeting"), UniqueConstraint("team", "id"), Index(None, "team", "meeting"))


class MinutesCopy(Fact):
    """A record that a meeting's minutes were copied to a recipient, as the terms require."""

    team: str
    id: str
    meeting: str
    recipient: str = column(Text())
    """A person in the workspace, or the stored name or address of an external contact."""
    way: CopyWay = column(Words(CopyWay))
    copied_by: str
    at: datetime = column(Instant())

    order_by = ("number",)


class MinutesCopies(MinutesCopy, Numbered, table=True):
    __table_args__ = (
        owned("meetings", "meeting"),
        UniqueConstraint("team", "id"),
        Index(None, "team", "meeting"),
        holds("way", "way IN ('email', 'post', 'hand')"),
    )
