"""The input of the rules engine: who holds each seat, who was present, how they voted and who may not vote."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from enum import StrEnum

EDITION = 5
"""The version of the counting rules for decisions that open now. A decision keeps the edition it opened under."""
FOURTH_EDITION = 4
"""Up to this edition, someone with two roles could count in one although the other cast an organisation's vote."""
THIRD_EDITION = 3
"""The counting rules of the release fab34837. The changelog lists the results to check."""
SECOND_EDITION = 2
"""Up to this edition, a casting vote could complete a supermajority or a turnout.

Also, terms under which a tie is carried let it carry any decision, whatever majority was required.
"""
FIRST_EDITION = 1
"""The counting rules of the first releases.

A tie was an equal vote across the whole body, whatever the rule counted. A rule that named no weight counted one per
voter. Silence was assent in every channel. Findings included unmet conditions that the result did not need.
"""


class Choice(StrEnum):
    FOR = "for"
    AGAINST = "against"
    ABSTAIN = "abstain"


class CastingReply(StrEnum):
    """What the recorder of a tied ratification says about the casting vote."""

    FOR = "for"
    AGAINST = "against"
    NOT_USED = "none"
    UNANSWERED = "unanswered"


class CastingEnd(StrEnum):
    """Why a tie ended without a casting vote. `no-voter` means that no one was left who could give it."""

    DECLINED = "declined"
    LAPSED = "lapsed"
    NO_VOTER = "no-voter"
    CORRECTED = "corrected"
    """A correction of the record revealed the tie, so nothing is decided."""


class Entry(StrEnum):
    """Why the votes that were recorded at a meeting do not give a result."""

    UNCONFIRMED = "unconfirmed"
    """One person recorded them, and a second has to confirm that."""
    REFUSED = "refused"
    """The second person said that it is wrong, or its author withdrew it."""
    WITHOUT_NOTICE = "without-notice"
    """The meeting was held without the notice that the terms require, so it could decide nothing."""


class Channel(StrEnum):
    """How a decision is taken. `urgent` means by the chair alone, under the urgent clause of the terms."""

    MEETING = "meeting"
    REMOTE = "remote"
    URGENT = "urgent"


class Capacity(StrEnum):
    """Whether a ballot was cast by the seat's holder or by an alternate."""

    SELF = "self"
    ALTERNATE = "alternate"


class Ruling(StrEnum):
    """The chair's ruling on a declared conflict. Every ruling except `take-part` bars the member's vote.

    With `send-alternate`, the member withdraws and an alternate who is free of the conflict may act in the seat.
    """

    TAKE_PART = "take-part"
    SPEAK = "speak"
    WITHDRAW = "withdraw"
    SEND_ALTERNATE = "send-alternate"

    @property
    def recuses(self) -> bool:
        """Whether the member loses their vote on the decision."""
        return self is not Ruling.TAKE_PART


class Weighed(StrEnum):
    """How missing answers were handled when a decision closed, so that a replay gives the announced outcome.

    - `all`: they were weighed however many there were.
    - `few`: if there were many, no result was claimed.
    - `apart`: like `few`, but missing rulings and unconfirmed alternates were counted separately against the limit.
    """

    ALL = "all"
    FEW = "few"
    APART = "apart"


@dataclass(frozen=True, slots=True, kw_only=True)
class Ballot:
    """A ballot cast for a seat. A record holds at most one per seat."""

    seat: str
    choice: Choice
    capacity: Capacity = Capacity.SELF
    cast_at: datetime | None = None
    unruled: bool = False
    """It was cast by a former member whose interest has no ruling yet. A ruling would bar it, but not the seat."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Proxy:
    """A vote lodged in advance for a member who is absent. A record lists them in the order they were lodged."""

    grantor: str
    holder: str
    """Empty if the vote is `binding` and no one holds the proxy."""
    instruction: Choice | None
    """None if the holder is free to choose and has not chosen, in which case the proxy is not a vote."""
    unruled: bool = False
    """The person who gave the proxy, or chose its vote, has declared an interest that has no ruling yet."""
    recused: bool = False
    """The person who gave the proxy, or chose its vote, is barred by their own interest, so it does not count."""
    binding: bool = False
    """The member chose the vote, so it needs no holder and counts instead of an alternate's. False before 0.8.0."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Alternate:
    """Someone who acts in a seat instead of its holder."""

    seat: str
    notified: bool = True
    cleared: bool = False
    """The chair has ruled that this alternate is free of the seat's conflict."""
    unruled: bool = False
    """The alternate has declared an interest of their own that has no ruling yet."""
    recused: bool = False
    """The alternate is barred by their own interest. The seat itself is not."""
    unconfirmed: bool = False
    """Only the person who ran the meeting says that the member sent this alternate."""
    attends: bool = False
    """The member sent the alternate to attend but not to vote."""


@dataclass(frozen=True, slots=True, kw_only=True)
class UnnamedCount:
    """A vote at a meeting that was recorded as numbers of hands. It leaves out ballots and instructed proxies."""

    votes_for: int = 0
    votes_against: int = 0
    abstentions: int = 0
    set_aside: frozenset[str] = frozenset()
    """Seats that could vote when the hands were counted, and whose vote no longer counts. Any hand may be theirs."""

    @property
    def figures(self) -> tuple[int, int, int]:
        return self.votes_for, self.votes_against, self.abstentions

    @property
    def total(self) -> int:
        return sum(self.figures)


@dataclass(frozen=True, slots=True, kw_only=True)
class Record:
    """Everything that `decide` knows about one decision. Seats are identified by the IDs that the terms define.

    `ballots` may include one from a non-seat, such as an attendee. That ballot is refused.
    """

    decision_class: str
    opened_as: str = ""
    """The original decision class, if a member has since said that the decision commits money. Otherwise empty."""
    channel: Channel = Channel.MEETING
    attempt: int = 1
    decided_by: str | None = None
    """Who took an urgent decision: a seat, `role:secretariat`, or `role:secretariat:SEAT` for a secretary with one."""
    vacant: frozenset[str] = frozenset()
    doubled: frozenset[str] = frozenset()
    """Seats treated as vacant because their holder also has another seat and counts there."""
    lapsed: Mapping[str, str] = field(default_factory=dict)
    """Seats treated as vacant because their holder missed too many meetings or votes, each with its clause."""
    seconds: frozenset[str] = frozenset()
    """Seats that would be doubled, and so vacant, if an alternate were not acting in them."""
    present: frozenset[str] = frozenset()
    vouched: frozenset[str] = frozenset()
    """Seats marked present only by someone else. Their ballot overrides their proxy, but their presence does not."""
    unsure: frozenset[str] = frozenset()
    """Seats marked present only by someone else, which gave a proxy and did not vote. Their presence is in doubt."""
    alternates: tuple[Alternate, ...] = ()
    presiding: str | None = None
    stands_in: bool = False
    """The person presiding was named by the chair to stand in."""
    recused: frozenset[str] = frozenset()
    unruled: frozenset[str] = frozenset()
    """Seats whose holder has declared an interest that has no ruling yet, so their right to vote is in doubt."""
    proxies: tuple[Proxy, ...] = ()
    positions: Mapping[str, Choice] = field(default_factory=dict)
    lacks_authority: frozenset[str] = frozenset()
    unreasoned: frozenset[str] = frozenset()
    """Seats that gave no reason for a vote against, or a block, that requires one."""
    had_quorum: bool = False
    """The meeting has already been quorate, so a lower quorum to continue may apply."""
    objections: frozenset[str] | None = None
    """The objecting seats (possibly none) if the decision was taken at the consensus stage. None if a vote was held."""
    ballots: tuple[Ballot, ...] = ()
    casting: Choice | None = None
    signed: bool | None = None
    """True if the signatory signed, False if they declined, and None if they have not answered."""
    unopposed: bool = False
    """The veto period has passed."""
    ratified: bool | None = None
    opened_at: datetime | None = None
    closes_at: datetime | None = None
    weighed: Weighed = Weighed.ALL
    edition: int = EDITION
    """The version of the counting rules to apply (see `EDITION`)."""
    rescinds: bool = False
    """It rescinds a decision of this class. It then needs the group's own answer, and no signature."""
    vote_called: bool = False
    """A vote was called on a proposal that the plan had already agreed."""
    casting_ended: CastingEnd | None = None
    """Why no casting vote is awaited any more. A tie is then not carried."""
    entry: Entry | None = None
    """None if the record needs no confirmation, or has had it."""
    unnamed: UnnamedCount | None = None
    """The votes of those present who have no ballot, if they were counted without names."""
    cost_pence: int | None = None
    """The cost that chooses the rule, if the terms have bands. None if there is none, or no one has named it."""
    rules_met: frozenset[str] = frozenset()
    """The IDs of the unchecked rules that someone has confirmed as met, or as not applying."""
    rules_not_met: frozenset[str] = frozenset()
    stand_in_unconfirmed: bool = False
    """`stands_in` rests on someone else's word, and the chair has not yet confirmed it."""
    lacks_cost: bool = False
    """It is spending whose cost was not stated. It can be carried, but authorises nothing, so nothing is signed."""
    chair_away: bool = False
    """The Chair was away, or the office was vacant, when the Vice Chair took chair's action."""
    officer_seats: tuple[tuple[str, str], ...] = ()
    """Each doubled seat whose office a rule counts, with the seat in which its holder counts instead."""
    unruled_seconds: tuple[tuple[str, str], ...] = ()
    """Each second seat in which a deputy acts, with its member's unruled seat. Barring both leaves it vacant."""
    quorum_stand_in: str | None = None
    """Between meetings, the seat of the member whom the chair named to meet the quorum's condition in their place."""
    is_out_of_order: bool = False
    """It was reported as spending, and lacked something that such spending needs in order to start, such as notice."""


@dataclass(frozen=True, slots=True, kw_only=True)
class CastingVote:
    """Who had the casting vote on a tied ratification. `choice` is None if they did not use it."""

    seat: str
    person: str
    choice: Choice | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class MeetingVote:
    """The seats present when a meeting was asked to ratify, and how they voted.

    A present seat is in favour unless it is listed otherwise.
    """

    present: tuple[str, ...]
    acting: tuple[str, ...] = ()
    """The present seats that were represented by an alternate."""
    against: tuple[str, ...] = ()
    abstained: tuple[str, ...] = ()
    vacant: tuple[str, ...] = ()
    doubled: tuple[str, ...] = ()
    """The vacant seats whose holder counts in another seat."""
    recused: tuple[str, ...] = ()
    """Seats that a ruling on the matter bars, whenever it was given."""
    unruled: tuple[str, ...] = ()
    """Seats with a declared interest that has no ruling yet, and could still bar them."""
    presiding: str = ""
    stands_in: bool = False
    """The person presiding was named by the chair to stand in."""
    terms: str = ""
    """The SHA-256 of the terms in force at the meeting, if they differ from the decision's own."""
    proxies: tuple[Proxy, ...] = ()
    """The proxies held at the meeting. A free one has its holder's choice as its instruction."""
    alternates: tuple[Alternate, ...] = ()
    """Details of those alternates in `acting` who are affected by an interest, or may only attend."""
    voted: bool = False
    """A vote was taken. This is False for a consensus, and for a refusal that was recorded without a count."""
    not_voting: tuple[str, ...] = ()
    """The present seats that did not vote."""
    needs_majority: bool = False
    """The votes were counted, so they are not a consensus even if all are in favour.

    Releases up to 0.2.0 took such a count for a consensus, and their answers lack this mark. The decision's edition
    cannot tell them apart, because a decision that opened before an upgrade can be ratified after it.
    """
    had_quorum: bool = False
    """The meeting had already been quorate, so a lower quorum to continue may apply."""
    lapsed: tuple[tuple[str, str], ...] = ()
    """Each (seat, clause) among the vacant seats whose holder had missed too many meetings or votes."""
    officer_seats: tuple[tuple[str, str], ...] = ()
    """As in `Record`."""
    unruled_seconds: tuple[tuple[str, str], ...] = ()
    """As in `Record`."""
    casting: CastingVote | None = None
    """Set only on a tie."""

    @property
    def barred(self) -> tuple[str, ...]:
        """The seats that are recused, or whose alternate is."""
        return (*self.recused, *(alternate.seat for alternate in self.alternates if alternate.recused))

    @property
    def counted(self) -> tuple[str, ...]:
        """The seats in which someone was present who is not recused."""
        return tuple(seat for seat in self.present if seat not in self.barred)

    @property
    def is_counted(self) -> bool:
        """Whether each seat's vote is on record. Early releases did not set `voted`."""
        return self.voted or bool(self.against or self.abstained)

    @property
    def in_doubt(self) -> tuple[str, ...]:
        """The seats whose member, alternate or proxy a missing ruling could still bar."""
        alternates = (alternate.seat for alternate in self.alternates if alternate.unruled)
        proxies = (proxy.grantor for proxy in self.proxies if proxy.unruled)
        return tuple(dict.fromkeys((*self.unruled, *alternates, *proxies)))

    def get_choice(self, seat: str) -> Choice:
        """Return how a present seat voted."""
        return Choice.AGAINST if seat in self.against else Choice.ABSTAIN if seat in self.abstained else Choice.FOR
