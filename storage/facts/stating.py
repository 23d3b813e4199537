"""What members say on a decision besides their ballots, the chair's steps on it, and votes taken down for somebody."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum

from bot.rules.facts.record import Capacity, Choice


class Said(StrEnum):
    """What a statement is. The first three answer the question of consensus; none of them is a vote."""

    AGREE = "agree"
    CONCERN = "concern"
    BLOCK = "block"
    LACKS_AUTHORITY = "lacks-authority"
    POSITION = "position"
    VIEW = "view"


class StepKind(StrEnum):
    """What is done about a decision once and for good.

    The chair moves on to the vote, breaks a tie, confirms how it was taken. What members say of money is a `MoneyWord`;
    a step only where it was said before there were those.
    """

    VOTE = "vote"
    CASTING = "casting"
    CONFIRMED = "confirmed"
    MONEY = "money"
    CASTING_DECLINED = "casting-declined"
    CASTING_LAPSED = "casting-lapsed"
    CASTING_NO_VOTER = "casting-no-voter"


class ReceivedBy(StrEnum):
    """How a vote reached the person who recorded it."""

    PHONE = "phone"
    EMAIL = "e-mail"
    LETTER = "letter"
    SHOW_OF_HANDS = "show-of-hands"


@dataclass(frozen=True, slots=True, kw_only=True)
class Statement:
    """What somebody said for a seat. It stands while `ended` is empty; a changed mind is a new statement."""

    team: str
    id: str
    decision: str
    seat: str
    person: str
    capacity: Capacity
    kind: Said
    words: str
    at: datetime
    choice: Choice | None = None
    """What the organisation intends, where this is its position."""
    organisation: str = ""
    """Whose position it is, where it is one."""
    ended: str = ""
    """Why it stands no more: `superseded`, `taken-back`, `recused`."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Step:
    team: str
    decision: str
    kind: StepKind
    seat: str
    """In which somebody presided, or spoke as a member; "" for the secretariat."""
    person: str
    at: datetime
    choice: Choice | None = None
    """What was chosen, where this is a casting vote."""
    words: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class MoneyWord:
    """What somebody says of whether a decision commits money. Never changed: the latest is how it is."""

    team: str
    id: str
    decision: str
    seat: str
    person: str
    commits: bool
    """False: whoever said so takes it back, or whoever presides rules that it commits none."""
    words: str
    at: datetime
    amount_pence: int | None = None
    """How much at the most; None where nobody knows."""
    budget: str | None = None
    """The ID of the budget that the member chose, "-" if they chose none, or None if they were not asked."""


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordedVote:
    """A vote that the secretary or Chair recorded for someone, how it was received, and any objection to it."""

    team: str
    decision: str
    ballot: str
    seat: str
    person: str
    recorded_by: str
    received: ReceivedBy
    evidence: str
    at: datetime
    objected_at: datetime | None = None
    objection: str = ""
    withdrawn_at: datetime | None = None
    """When the member took the objection back, which was a mistake."""
    proxy: str | None = None
    """The free proxy that `person` holds for `seat`. If it is set, `ballot` is the reference of a `ProxyVote`."""

    @property
    def by_show_of_hands(self) -> bool:
        return self.received is ReceivedBy.SHOW_OF_HANDS

    def can_be_disputed_by(self, person: str) -> bool:
        """Return whether this is the person's vote, and someone else recorded it."""
        return self.person == person != self.recorded_by

    @property
    def disowned(self) -> bool:
        """Whether the member's objection stands."""
        return self.objected_at is not None and self.withdrawn_at is None
