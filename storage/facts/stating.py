"""Members' statements on a decision, the chair's procedural steps, and votes recorded for other people."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum

from bot.rules.facts.record import Capacity, Choice, UnnamedCount


class Said(StrEnum):
    """The type of a statement. The first three respond to a call for consensus, and none is a vote."""

    AGREE = "agree"
    CONCERN = "concern"
    BLOCK = "block"
    LACKS_AUTHORITY = "lacks-authority"
    POSITION = "position"
    VIEW = "view"


CONSENSUS_ANSWERS = frozenset({Said.AGREE, Said.CONCERN, Said.BLOCK})
"""The possible answers at the consensus stage."""


class StepKind(StrEnum):
    """A one-off procedural step on a decision.

    The chair moves to a vote, breaks a tie, or confirms how the decision was taken. `money` appears only in older rows:
    a statement about money is a `MoneyWord`.
    """

    VOTE = "vote"
    CASTING = "casting"
    CONFIRMED = "confirmed"
    MONEY = "money"
    CASTING_DECLINED = "casting-declined"
    CASTING_LAPSED = "casting-lapsed"
    CASTING_NO_VOTER = "casting-no-voter"
    AGREED = "agreed"
    """A motion that was put to a show of hands was agreed by consensus instead."""
    TO_CONFIRM = "to-confirm"
    """The step's person recorded the result, and a second person has to confirm it."""
    CASTING_RECORDED = "casting-recorded"
    """The step's person recorded a casting vote for its seat. It is given only when that seat's holder confirms it."""
    ENTRY_CONFIRMED = "entry-confirmed"
    ENTRY_REFUSED = "entry-refused"


class ReceivedBy(StrEnum):
    """How a vote reached the person who recorded it."""

    PHONE = "phone"
    EMAIL = "e-mail"
    LETTER = "letter"
    SHOW_OF_HANDS = "show-of-hands"


@dataclass(frozen=True, slots=True, kw_only=True)
class Statement:
    """A statement made for a seat. It applies while `ended` is empty, and a change of mind is a new statement."""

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
    """For a position, how the organisation intends to vote."""
    organisation: str = ""
    """For a position, the organisation that holds it."""
    ended: str = ""
    """Why the statement no longer applies: `superseded`, `taken-back` or `recused`."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Comment:
    """A member's comment on a vote. Unlike a statement, it has no effect on the result, and rows are append-only."""

    team: str
    id: str
    decision: str
    seat: str
    person: str
    words: str
    is_confidential: bool
    """Its author was told that it was confidential. It stays so, even if the vote is made public."""
    at: datetime


@dataclass(frozen=True, slots=True, kw_only=True)
class Step:
    team: str
    decision: str
    kind: StepKind
    seat: str
    """The seat in which the person chaired or spoke as a member. Empty for the secretariat."""
    person: str
    at: datetime
    choice: Choice | None = None
    """For a casting vote, the choice that was made."""
    words: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class MoneyWord:
    """A statement about whether a decision commits money. Rows are append-only, and the latest applies."""

    team: str
    id: str
    decision: str
    seat: str
    person: str
    commits: bool
    """False if the member withdraws their statement, or the chair rules that the decision commits no money."""
    words: str
    at: datetime
    amount_pence: int | None = None
    """The maximum amount, or None if it is unknown."""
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
    """When the member withdrew the objection as mistaken."""
    proxy: str | None = None
    """The free proxy that `person` holds for `seat`. If it is set, `ballot` is the reference of a `ProxyVote`."""
    claim: str | None = None
    """What the member says was true: a `Choice`, or "none" if they did not vote. None if they did not say."""
    overruled_by: str | None = None
    """The ID of the meeting that ended the objection by keeping the record. `withdrawn_at` is then set too."""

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


@dataclass(frozen=True, slots=True, kw_only=True)
class StoredCount:
    """A motion's votes as three numbers. Its latest row applies, and three zeros say that it has no count."""

    team: str
    id: str
    decision: str
    recorded_by: str
    at: datetime
    votes_for: int
    votes_against: int
    abstentions: int
    seats: str
    """The seats that could vote when it was entered, separated by commas."""

    @property
    def count(self) -> UnnamedCount | None:
        count = UnnamedCount(votes_for=self.votes_for, votes_against=self.votes_against, abstentions=self.abstentions)
        return count if count.total else None


class Verdict(StrEnum):
    MET = "met"
    NOT_APPLICABLE = "not-applicable"
    NOT_MET = "not-met"


@dataclass(frozen=True, slots=True, kw_only=True)
class RuleAnswer:
    """Someone's answer on a rule that Quorate can't check. Rows are append-only."""

    team: str
    id: str
    decision: str
    rule: str
    verdict: Verdict
    amount_pence: int | None
    """The cost that they were shown. If a correction changes it, they are asked again."""
    reason: str
    person: str
    at: datetime
