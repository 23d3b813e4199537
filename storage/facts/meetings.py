"""What is kept of meetings: how each stands, its agenda, who was there, what was put to it, its minutes and actions."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from enum import StrEnum


class SittingState(StrEnum):
    CALLED = "called"
    SITTING = "sitting"
    CLOSED = "closed"
    STOOD_DOWN = "stood-down"


class MinutesState(StrEnum):
    NONE = "none"
    DRAFT = "draft"
    """Sent to the members, who say whether they are accurate."""
    APPROVED = "approved"


class ItemState(StrEnum):
    """Where an agenda item stands. `proposed`: it came late, and waits for those whom the terms name."""

    PROPOSED = "proposed"
    ACCEPTED = "accepted"
    NOT_TAKEN = "not-taken"
    DONE = "done"
    DEFERRED = "deferred"
    REFERRED = "referred"


class ItemKind(StrEnum):
    """All but a `matter`, which is entered by somebody, come by themselves.

    `noting`: a decision taken by one person alone since the last meeting, which is told and needs no vote.
    """

    DECLARATIONS = "declarations"
    MINUTES = "minutes"
    RATIFICATION = "ratification"
    NOTING = "noting"
    MATTER = "matter"
    STANDING = "standing"


class StandingItem(StrEnum):
    """The items of kind `standing`, which are on every new agenda and take no motions."""

    WELCOME = "welcome"
    MATTERS_ARISING = "matters-arising"
    """Holds the place of the minutes until there are some to approve."""
    OTHER_BUSINESS = "other-business"


class PresenceState(StrEnum):
    """`present`: the holder of the seat is there; `acting`: an alternate is, in the seat; `attending`: without one.

    `expected`: they have said that they will be there; from the close on, that somebody neither came nor sent any.
    """

    PRESENT = "present"
    ACTING = "acting"
    ATTENDING = "attending"
    APOLOGIES = "apologies"
    EXPECTED = "expected"
    LEFT = "left"


class Consent(StrEnum):
    """To what two people agree."""

    AGENDA = "agenda"
    STAND_DOWN = "stand-down"


@dataclass(frozen=True, slots=True, kw_only=True)
class Sitting:
    """How a meeting stands. A meeting that was entered without being called has none yet."""

    team: str
    meeting: str
    body: str
    called_by: str
    called_at: datetime
    matters: str = ""
    """What the notice says is to be discussed."""
    place: str = ""
    """A room, or a link; of a meeting from before the body had Quorate: where its minutes are."""
    state: SittingState = SittingState.CALLED
    began_at: datetime | None = None
    closed_at: datetime | None = None
    presiding: str = ""
    """The seat of whoever presides now."""
    item: str = ""
    """The agenda item that is being taken."""
    agenda_agreed_at: datetime | None = None
    papers_sent_at: datetime | None = None
    """When somebody said that agenda and papers are out."""
    financial_log: str | None = None
    """As confirmed before the close; empty: nothing to record. None: not confirmed yet."""
    minutes: MinutesState = MinutesState.NONE
    minutes_approved_at: datetime | None = None
    minutes_sent_at: datetime | None = None
    """When the draft first went to the members."""
    released_at: datetime | None = None
    """When the approved minutes were made available to the members."""
    reason: str = ""
    """Why it was stood down."""
    lasts: int | None = None
    """For how many minutes it is called; None: nobody said."""
    agenda_posts: str | None = None
    """The times at which the agenda was posted, in ISO format and separated by spaces."""
    agenda_edited_at: datetime | None = None
    """When the agenda was last edited, if that change has not been sent to the members yet."""


@dataclass(frozen=True, slots=True, kw_only=True)
class AgendaItem:
    """`place` orders the agenda. `decision`: what is ratified or noted; decisions put under it stand in `Tabled`."""

    team: str
    id: str
    body: str
    meeting: str
    place: int
    kind: ItemKind
    title: str
    words: str
    papers: str
    """Links, one a line."""
    proposed_by: str
    proposed_at: datetime
    late: bool
    state: ItemState
    decision: str = ""
    note: str = ""
    """For the minutes."""
    settled_at: datetime | None = None
    notified_at: datetime | None = None
    """When it first stood on an agenda that went out."""
    left_off_by: str | None = None
    """Who left it off the agenda; of one that went to an earlier meeting, nobody."""
    confidential: str | None = None
    """Why it is kept among the members; None: it is not."""
    translated: Mapping[str, str] | None = None
    """By language, under which id the note stands in it; for storage alone."""
    matter: str = field(default="", compare=False)
    """The ID of the matter that it belongs to. If it is stored without one, it starts a matter under its own ID."""
    presenter: str = ""
    """The ID of the person who presents it."""
    minutes_allowed: int | None = None
    standing: str = ""
    """A `StandingItem` value if its kind is `standing`. Its title is then empty unless someone has renamed it."""
    former_titles: str | None = None
    """The titles that it had before it was renamed, one per line."""
    proposed_title: str | None = None
    """A new title that awaits the agreement of those who set the agenda."""
    renamed_at: datetime | None = None
    """When a new title was last typed."""
    progress: str = ""
    """How far "Run meeting" has got where no other fact says so: "discussion", "motion" or "hands"."""
    motion_text: str | None = None
    """A motion that is waiting for the choice of how to decide it. It is not part of the record until then."""
    motion_cost: str | None = None
    """That motion's cost, as typed."""

    @property
    def titles(self) -> tuple[str, ...]:
        """Its title, followed by any that it had before it was renamed."""
        return (self.title, *(self.former_titles or "").splitlines())


@dataclass(frozen=True, slots=True, kw_only=True)
class Agreement:
    """One of the two (or more) whose agreement is needed has given it."""

    team: str
    id: str
    meeting: str
    about: Consent
    seat: str
    person: str
    at: datetime


@dataclass(frozen=True, slots=True, kw_only=True)
class Presence:
    """Somebody came, left or sent apologies; the latest of a seat is how it is. Never changed, only added to."""

    team: str
    id: str
    meeting: str
    seat: str
    """A seat, or a place in attendance; for a guest invited to one item, empty."""
    person: str
    state: PresenceState
    recorded_by: str
    at: datetime


@dataclass(frozen=True, slots=True, kw_only=True)
class Invitation:
    """Somebody without a seat or a place in attendance is invited for one agenda item. Never changed, only added to."""

    team: str
    id: str
    meeting: str
    item: str
    person: str
    invited_by: str
    at: datetime
    access: bool | None = None
    """Whether they are let into the body's channel while the item is near; None: nobody was asked then."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Tabled:
    """A decision put to a meeting. `agreed`: by consensus, so nobody votes. `looked_at`: the information before it."""

    team: str
    decision: str
    meeting: str
    item: str
    agreed: bool
    presiding: str
    looked_at: str | None = None
    supported_by: str | None = None
    """Who proposed it and who seconded it, with commas between them."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ActionPoint:
    """Something that somebody is to do. `due`: a day (YYYY-MM-DD), or empty."""

    team: str
    id: str
    body: str
    meeting: str
    item: str
    words: str
    owner: str
    due: str
    entered_by: str
    entered_at: datetime
    done_at: datetime | None = None
    position: str | None = None
    """What an absent partner wrote beforehand, to which this keeps as its commitment; None: it is none of those."""
    earlier: str | None = None
    """The mark of its row, where it was recorded before the body had Quorate."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Correction:
    """What a member says is not accurate in draft minutes; or what was answered to it. Never changed, only added to."""

    team: str
    id: str
    meeting: str
    person: str
    words: str
    at: datetime
    answers: str | None = None
    """The correction to which this is the answer."""
    taken: bool | None = None
    """Whether it was put right; an answer says so."""
