"""The facts of one decision: who sits where, who was present, how they voted, who may not vote."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from enum import StrEnum

EDITION = 3
"""The rules of counting that hold for what opens today. What opened before keeps those of its day."""
SECOND_EDITION = 2
"""Up to these a casting vote could make up a larger share or a turnout, and a tie that is carried carried anything."""
FIRST_EDITION = 1
"""The rules of counting of the first releases.

There a tie was as many votes for as against in the body, whatever the rule counted; a rule that named no weight counted
one each; silence was assent in every channel; and findings held against a result what it did not need.
"""


class Choice(StrEnum):
    FOR = "for"
    AGAINST = "against"
    ABSTAIN = "abstain"


class Channel(StrEnum):
    """Where a decision is taken. `urgent`: the chair alone, under the terms' urgent clause."""

    MEETING = "meeting"
    REMOTE = "remote"
    URGENT = "urgent"


class Capacity(StrEnum):
    """In what right a ballot was handed in for a seat."""

    SELF = "self"
    ALTERNATE = "alternate"


class Ruling(StrEnum):
    """The chair's ruling on a declared conflict. All but `take-part` recuse: they bar the vote.

    `send-alternate`: the member withdraws, and an alternate who is free of the conflict may act in the seat.
    """

    TAKE_PART = "take-part"
    SPEAK = "speak"
    WITHDRAW = "withdraw"
    SEND_ALTERNATE = "send-alternate"

    @property
    def recuses(self) -> bool:
        """Whether the member has no vote on the decision."""
        return self is not Ruling.TAKE_PART


class Weighed(StrEnum):
    """How missing answers were weighed when a decision closed, so that a replay gives what was announced.

    `all`: however many there were. `few`: where there were many, nothing was claimed. `apart`: nor was it then, but
    missing rulings were counted apart from members' words on whom they sent.
    """

    ALL = "all"
    FEW = "few"
    APART = "apart"


@dataclass(frozen=True, slots=True, kw_only=True)
class Ballot:
    """One ballot handed in for a seat; at most one live ballot a seat stands in a record."""

    seat: str
    choice: Choice
    capacity: Capacity = Capacity.SELF
    cast_at: datetime | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Proxy:
    """A vote lodged beforehand for a seat that nobody attends for; listed in the order in which they were lodged."""

    grantor: str
    holder: str
    instruction: Choice | None
    """None: the holder is free; without a choice of the holder's it is no vote."""
    unruled: bool = False
    """Whoever gave it, or chose how it votes, has declared an interest, and nobody ruled on it."""
    recused: bool = False
    """Whoever gave it, or chose how it votes, is barred by an interest of their own: the proxy is no vote."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Alternate:
    """Somebody who acts in a seat instead of its holder."""

    seat: str
    notified: bool = True
    cleared: bool = False
    """The chair has ruled that this alternate is free of the seat's conflict."""
    unruled: bool = False
    """The alternate has declared an interest of their own, and nobody ruled on it."""
    recused: bool = False
    """An interest of the alternate's own bars the alternate, and not the seat."""
    unconfirmed: bool = False
    """Only whoever ran the meeting says that the member sent them."""
    attends: bool = False
    """The member sent them to attend, and not to vote."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Record:
    """Everything that `decide` may know of one decision. Seats are the ids that the terms define.

    A ballot for a name that is no seat of the terms (somebody in attendance) may stand in `ballots`: it is refused.
    """

    decision_class: str
    opened_as: str = ""
    """The class under which it was opened, where a member has said since that it commits money; else ""."""
    channel: Channel = Channel.MEETING
    attempt: int = 1
    decided_by: str | None = None
    vacant: frozenset[str] = frozenset()
    doubled: frozenset[str] = frozenset()
    """Vacant seats whose holder sits in another seat too, and counts there."""
    lapsed: Mapping[str, str] = field(default_factory=dict)
    """Vacant seats that are held, by members who have missed so much that the terms leave them out: by which clause."""
    seconds: frozenset[str] = frozenset()
    """Seats in which an alternate acts, and which would be vacant otherwise: their holder counts in another."""
    present: frozenset[str] = frozenset()
    vouched: frozenset[str] = frozenset()
    """Present seats of which only somebody else says so: a proxy that they gave gives way to their ballot alone."""
    unsure: frozenset[str] = frozenset()
    """Present seats of which only somebody else says so, and which gave a proxy and have not voted: were they there?"""
    alternates: tuple[Alternate, ...] = ()
    presiding: str | None = None
    stands_in: bool = False
    """The chair has put whoever presides in the chair."""
    recused: frozenset[str] = frozenset()
    unruled: frozenset[str] = frozenset()
    """Seats whose holder has declared an interest, and nobody ruled on it: whether they have a vote is not known."""
    proxies: tuple[Proxy, ...] = ()
    positions: Mapping[str, Choice] = field(default_factory=dict)
    lacks_authority: frozenset[str] = frozenset()
    unreasoned: frozenset[str] = frozenset()
    """Seats that gave no reason for a vote or a block that needs one."""
    had_quorum: bool = False
    """The meeting has had its quorum: what keeps it able to decide may be less."""
    objections: frozenset[str] | None = None
    """Given, even empty: the consensus stage was held; None: a vote was held."""
    ballots: tuple[Ballot, ...] = ()
    casting: Choice | None = None
    signed: bool | None = None
    """True: the signatory signed; False: declined; None: not yet."""
    unopposed: bool = False
    """The days in which it could be vetoed have passed."""
    ratified: bool | None = None
    opened_at: datetime | None = None
    closes_at: datetime | None = None
    weighed: Weighed = Weighed.ALL
    edition: int = EDITION
    """By which rules of counting it is judged (see `EDITION`)."""


@dataclass(frozen=True, slots=True, kw_only=True)
class MeetingVote:
    """Who was there when a meeting was asked to ratify, and how it voted: seats. Whoever is not named agreed."""

    present: tuple[str, ...]
    acting: tuple[str, ...] = ()
    """The present seats in which an alternate was there."""
    against: tuple[str, ...] = ()
    abstained: tuple[str, ...] = ()
    vacant: tuple[str, ...] = ()
    doubled: tuple[str, ...] = ()
    """The vacant seats whose holder counts in another."""
    recused: tuple[str, ...] = ()
    """Whoever was recused when it was decided stays so."""
    unruled: tuple[str, ...] = ()
    """Seats that a ruling could still bar: an interest was declared, and nobody ruled on it."""
    presiding: str = ""
    stands_in: bool = False
    """The chair has put whoever presides in the chair."""
    terms: str = ""
    """The terms of the meeting's day (SHA-256), where they are others than the decision's own."""

    @property
    def counted(self) -> tuple[str, ...]:
        """The seats that were there and are not recused."""
        return tuple(seat for seat in self.present if seat not in self.recused)
