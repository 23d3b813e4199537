"""Corrections to what a meeting's record says happened, and what they would do to its results."""

from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum
from typing import Literal

from sqlalchemy import Index, Text, UniqueConstraint

from bot.rules.facts.findings import Outcome
from bot.rules.facts.record import CastingReply, Choice, Ruling
from storage.columns import Instant, Kept, Words
from storage.facts.base import Fact, Numbered, column, holds, owned
from storage.facts.departures import Departure
from storage.facts.meetings import ItemState, PresenceState


class CorrectionState(StrEnum):
    DRAFT = "draft"
    """Only its author sees it, with a preview."""
    WAITING = "waiting"
    APPLYING = "applying"
    """Never committed. While a transaction has such a row, the database lets it change that meeting's motions."""
    APPLIED = "applied"
    REFUSED = "refused"
    WITHDRAWN = "withdrawn"


class Hold(StrEnum):
    """Why a closed decision is to be confirmed because of a correction or a restore."""

    CORRECTION = "correction"
    """A correction that would change it is waiting."""
    RELIED = "relied"
    """It followed from a result that a correction has changed."""
    REFUSED = "refused"
    """It followed from such a result, and a meeting did not confirm it."""
    RESTORED = "restored"
    """It changed after the backup from which it was restored, and an officer has yet to confirm it."""


class HowDecided(StrEnum):
    AGREED = "agreed"
    COUNTED = "counted"
    REFUSED = "refused"
    """A ratification was refused, with no figures."""
    NOT_PUT = "not-put"
    """The motion was never put, or the ratification was not reached."""
    DEFERRED = "deferred"
    """The meeting reached a ratification, and deferred it."""

    @property
    def is_answer(self) -> bool:
        return self not in (HowDecided.NOT_PUT, HowDecided.DEFERRED)


@dataclass(frozen=True, slots=True, kw_only=True)
class AttendanceChange:
    """`seat` is a seat, an attendee's place, or empty for a guest. `missed` lists the items that they were away for."""

    kind: Literal["attendance"] = "attendance"
    seat: str
    person: str
    state: PresenceState
    missed: tuple[str, ...] = ()
    has_left: bool | None = None
    """In a meeting that is still open, whether they have gone. If None, they have if they missed the latest item."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ChairChange:
    """`seat` chaired these items or, if there are none, the meeting."""

    kind: Literal["chair"] = "chair"
    seat: str
    items: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class InterestChange:
    """An interest as it was declared and ruled on in the room. With no `ruling`, none was declared."""

    kind: Literal["interest"] = "interest"
    item: str
    person: str
    ruling: Ruling | None
    interest_kind: str = ""
    nature: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class SeatVote:
    """How a seat voted on a motion or a ratification. `choice` is None if it did not vote."""

    decision: str
    seat: str
    choice: Choice | None
    answer: int = 0
    """Which answer, counting from 1, if a meeting answered a ratification more than once. 0 is the one in force."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ResultChange:
    """How a motion or a ratification was decided. Seats that are not in `votes` keep theirs."""

    kind: Literal["result"] = "result"
    decision: str
    how: HowDecided
    votes: tuple[SeatVote, ...] = ()
    numbers: tuple[int, int, int] | None = None
    """The votes for, against and abstaining, if they were counted without names."""
    casting: CastingReply | None = None
    """How the casting vote was used, if a ratification is tied. None keeps what is on record."""


@dataclass(frozen=True, slots=True, kw_only=True)
class VotesChange:
    """Some people's votes, such as those of someone whom another change makes present."""

    kind: Literal["votes"] = "votes"
    votes: tuple[SeatVote, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class WordingChange:
    kind: Literal["wording"] = "wording"
    decision: str
    title: str
    text: str
    decision_class: str
    amount_pence: int | None
    budget: str = ""
    cost_confirmed_by: str | None = None
    named_pence: int | None = None
    lacks_cost: bool | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class SupportChange:
    """Who proposed a motion ("" if that was not recorded), and then who seconded it."""

    kind: Literal["support"] = "support"
    decision: str
    people: tuple[str, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordedChange:
    """Whether a motion's vote was a recorded vote, which names its voters to everyone who may read it."""

    kind: Literal["recorded"] = "recorded"
    decision: str
    is_recorded: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class ItemChange:
    """The outcome of an item that had no motion. It replaces any record that a member lacked authority."""

    kind: Literal["item"] = "item"
    item: str
    state: ItemState


@dataclass(frozen=True, slots=True, kw_only=True)
class OrderChange:
    """`item` was taken straight after `after`, or first if that is empty."""

    kind: Literal["order"] = "order"
    item: str
    after: str


@dataclass(frozen=True, slots=True, kw_only=True)
class ProxyChange:
    """The proxy votes that are now lodged for `person` apply to what was already decided under these items."""

    kind: Literal["proxy"] = "proxy"
    person: str
    mandate: str
    items: tuple[str, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class DepartureChange:
    """The people who had left before the meeting, although that was entered after it began. It replaces any earlier."""

    kind: Literal["departure"] = "departure"
    departures: tuple[Departure, ...] = ()
    removed: tuple[AttendanceChange, ...] = ()
    """The attendance that they and their deputies had, which is put back if a departure is undone."""
    removed_votes: tuple[SeatVote, ...] = ()
    """The same for their votes on ratifications, which have no ballots."""
    added: tuple[AttendanceChange, ...] = ()
    added_votes: tuple[SeatVote, ...] = ()
    returned: tuple[str, ...] = ()
    """The people whose departures it undoes."""


Change = (
    AttendanceChange
    | ChairChange
    | InterestChange
    | ResultChange
    | VotesChange
    | WordingChange
    | SupportChange
    | RecordedChange
    | ItemChange
    | OrderChange
    | ProxyChange
    | DepartureChange
)


@dataclass(frozen=True, slots=True, kw_only=True)
class Standing:
    """How a decision stands before or after a correction. `outcome` is None for a motion that was never put."""

    outcome: Outcome | None
    """Without its findings. The figures of a ratification are the meeting's."""
    pence: int | None = None
    is_agreed: bool = False
    is_disputed: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Effect:
    """What a set of corrections does to one decision."""

    decision: str
    before: Standing
    after: Standing
    changes_result: bool
    """It changes the result, what the result waits for, or the cost."""
    earlier_text: str | None = None
    """The wording that it replaces, if any."""
    is_secret: bool = False
    """It sets aside a secret vote, which the figures would reveal."""
    is_in_doubt: bool = False
    """It sets aside a member's own vote, and the result may change if another part of the set is refused."""
    revoted: tuple[str, ...] = ()
    """The people who are now recorded as having voted differently."""
    givers: tuple[str, ...] = ()
    """Those of `Preview.givers` who are asked because of this decision."""
    took_part: tuple[tuple[str, bool], ...] = ()
    """Each person whom the corrected record counts, and whether that is through a deputy."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ApprovalEffect:
    """A set of corrections takes away, or gives back, the quorum for an approval of minutes."""

    minutes: str
    """The ID of the meeting that the minutes record."""
    is_quorate: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class MissingVote:
    """Someone who can vote because of a correction, and whose vote has not been given."""

    decision: str
    seat: str
    person: str
    is_proxy: bool = False
    answer: int = 0
    """As for `SeatVote`."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Preview:
    """What a set of corrections would do, and whose word it needs."""

    effects: tuple[Effect, ...] = ()
    missing: tuple[MissingVote, ...] = ()
    unchaired: tuple[str, ...] = ()
    """The items whose motions would have no one in the chair."""
    set_aside: tuple[str, ...] = ()
    """The people whose own votes would no longer count. Each of them has to agree."""
    givers: tuple[str, ...] = ()
    """Those of them who are asked because a result would rest on someone else's account of their proxy vote."""
    later: tuple[str, ...] = ()
    """The later decisions that followed from a result that would change."""
    needs_second_person: bool = False
    lifting: tuple[str, ...] = ()
    """The corrections that would lift a bar on which their author may not rule. Someone who may has to agree."""
    put_back: tuple[tuple[str, str], ...] = ()
    """Each seat, with a person who has it again because the entry that displaced them is corrected."""
    approvals: tuple[ApprovalEffect, ...] = ()


class RecordCorrection(Fact):
    """One change to a meeting's record. An author's drafts form a set, and so do all those that are waiting."""

    team: str
    id: str
    body: str
    meeting: str
    author: str
    change: Change = column(Kept(Change))
    state: CorrectionState = column(Words(CorrectionState))
    at: datetime = column(Instant())
    reason: str = column(Text(), default="")
    preview: Preview | None = column(Kept(Preview), default=None)
    """The preview of its set. Once it is applied, what that set did."""
    agreed_by: str = ""
    """The people who have confirmed or agreed to its set as it now stands, separated by spaces."""
    settled_by: str | None = None
    """The person who confirmed, refused or withdrew it."""
    settled_at: datetime | None = column(Instant(), default=None)
    is_slip: bool | None = None
    """True if it put its author's own slip right. It then has no reason and no preview."""


class RecordCorrections(RecordCorrection, Numbered, table=True):
    __table_args__ = (
        owned("bodies", "body"),
        owned("meetings", "meeting"),
        UniqueConstraint("team", "id"),
        Index(None, "team", "meeting"),
        holds("state", "state IN ('draft', 'waiting', 'applying', 'applied', 'refused', 'withdrawn')"),
    )
