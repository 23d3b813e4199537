"""Members' statements on a decision, the chair's procedural steps, and votes recorded for other people."""

from datetime import datetime
from enum import StrEnum

from sqlalchemy import BigInteger, ForeignKeyConstraint, Index, Text, UniqueConstraint
from sqlmodel import Field

from bot.rules.facts.record import Capacity, Choice, UnnamedCount
from storage.columns import Instant, Number, Words
from storage.facts.base import Fact, Numbered, column, holds, owned, where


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


class Statement(Fact):
    """A statement made for a seat. It applies while `ended` is empty, and a change of mind is a new statement."""

    team: str
    id: str
    decision: str
    seat: str
    person: str
    capacity: Capacity = column(Words(Capacity))
    kind: Said = column(Words(Said))
    words: str = column(Text())
    at: datetime = column(Instant())
    choice: Choice | None = column(Words(Choice), default=None)
    """For a position, how the organisation intends to vote."""
    organisation: str = ""
    """For a position, the organisation that holds it."""
    ended: str = ""
    """Why the statement no longer applies: `superseded`, `taken-back` or `recused`."""


class Statements(Statement, Numbered, table=True):
    __table_args__ = (
        UniqueConstraint("team", "id"),
        ForeignKeyConstraint(("team", "decision", "seat"), ("electors.team", "electors.decision", "electors.seat")),
        Index(None, "team", "decision"),
        where("ended = ''", "uq_statements_live", "team", "decision", "seat", "kind", "organisation", unique=True),
        holds("capacity", "capacity IN ('self', 'alternate')"),
        holds("kind", "kind IN ('agree', 'concern', 'block', 'lacks-authority', 'position', 'view')"),
        holds("choice", "choice IN ('for', 'against', 'abstain')"),
        holds("position", "(kind = 'position') = (choice IS NOT NULL) AND (kind = 'position') = (organisation <> '')"),
    )


class Comment(Fact):
    """A member's comment on a vote. Unlike a statement, it has no effect on the result, and rows are append-only."""

    team: str
    id: str
    decision: str
    seat: str
    person: str
    words: str = column(Text())
    is_confidential: bool
    """Its author was told that it was confidential. It stays so, even if the vote is made public."""
    at: datetime = column(Instant())

    order_by = ("number",)


class Comments(Comment, Numbered, table=True):
    __table_args__ = (owned("decisions", "decision"), UniqueConstraint("team", "id"), Index(None, "team", "decision"))


class Step(Fact):
    team: str = Field(primary_key=True)
    decision: str = Field(primary_key=True)
    kind: StepKind = column(Words(StepKind), primary_key=True)
    seat: str
    """The seat in which the person chaired or spoke as a member. Empty for the secretariat."""
    person: str
    at: datetime = column(Instant())
    choice: Choice | None = column(Words(Choice), default=None)
    """For a casting vote, the choice that was made."""
    words: str = column(Text(), default="")

    order_by = ("at",)


class Steps(Step, table=True):
    __table_args__ = (
        owned("decisions", "decision"),
        holds(
            "kind",
            "kind IN ('vote', 'casting', 'confirmed', 'money',"
            " 'casting-declined', 'casting-lapsed', 'casting-no-voter', 'agreed',"
            " 'to-confirm', 'casting-recorded', 'entry-confirmed', 'entry-refused')",
        ),
        holds("choice", "choice IN ('for', 'against')"),
        holds("casting", "(kind IN ('casting', 'casting-recorded')) = (choice IS NOT NULL)"),
    )


class MoneyWord(Fact):
    """A statement about whether a decision commits money. Rows are append-only, and the latest applies."""

    team: str
    id: str
    decision: str
    seat: str
    person: str
    commits: bool
    """False if the member withdraws their statement, or the chair rules that the decision commits no money."""
    words: str = column(Text())
    at: datetime = column(Instant())
    amount_pence: int | None = column(Number, default=None)
    """The maximum amount, or None if it is unknown."""
    budget: str | None = None
    """The ID of the budget that the member chose, "-" if they chose none, or None if they were not asked."""

    order_by = ("number",)


class MoneyWords(MoneyWord, Numbered, table=True):
    __tablename__ = "money_words"
    __table_args__ = (
        owned("decisions", "decision"),
        UniqueConstraint("team", "id"),
        Index(None, "team", "decision"),
        holds("amount", "amount_pence > 0"),
    )


class RecordedVote(Fact):
    """A vote that the secretary or Chair recorded for someone, how it was received, and any objection to it."""

    team: str = Field(primary_key=True)
    decision: str = Field(primary_key=True)
    ballot: str = Field(primary_key=True)
    seat: str
    person: str
    recorded_by: str
    received: ReceivedBy = column(Words(ReceivedBy))
    evidence: str = column(Text())
    at: datetime = column(Instant())
    objected_at: datetime | None = column(Instant(), default=None)
    objection: str = column(Text(), default="")
    withdrawn_at: datetime | None = column(Instant(), default=None)
    """When the member withdrew the objection as mistaken."""
    proxy: str | None = None
    """The free proxy that `person` holds for `seat`. If it is set, `ballot` is the reference of a `ProxyVote`."""
    claim: str | None = None
    """What the member says was true: a `Choice`, or "none" if they did not vote. None if they did not say."""
    overruled_by: str | None = None
    """The ID of the meeting that ended the objection by keeping the record. `withdrawn_at` is then set too."""

    order_by = ("at", "ballot")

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


class RecordedVotes(RecordedVote, table=True):
    __tablename__ = "recorded_votes"
    __table_args__ = (
        owned("decisions", "decision"),
        owned("proxies", "proxy"),
        holds("received", "received IN ('phone', 'e-mail', 'letter', 'show-of-hands')"),
        holds("objection", "objection = '' OR objected_at IS NOT NULL"),
        holds("another", "recorded_by <> person OR received = 'show-of-hands'"),
    )


class StoredCount(Fact):
    """A motion's votes as three numbers. Its latest row applies, and three zeros say that it has no count."""

    team: str
    id: str
    decision: str
    recorded_by: str
    at: datetime = column(Instant())
    votes_for: int = column(Number)
    votes_against: int = column(Number)
    abstentions: int = column(Number)
    seats: str = column(Text())
    """The seats that could vote when it was entered, separated by commas."""

    order_by = ("number",)

    @property
    def count(self) -> UnnamedCount | None:
        count = UnnamedCount(votes_for=self.votes_for, votes_against=self.votes_against, abstentions=self.abstentions)
        return count if count.total else None


class UnnamedCounts(StoredCount, Numbered, table=True):
    __tablename__ = "unnamed_counts"
    __table_args__ = (
        owned("decisions", "decision"),
        UniqueConstraint("team", "id"),
        Index(None, "team", "decision"),
        holds("figures", "votes_for >= 0 AND votes_against >= 0 AND abstentions >= 0"),
    )


class Verdict(StrEnum):
    MET = "met"
    NOT_APPLICABLE = "not-applicable"
    NOT_MET = "not-met"


class RuleAnswer(Fact):
    """Someone's answer on a rule that Quorate can't check. Rows are append-only."""

    team: str
    id: str
    decision: str
    rule: str
    verdict: Verdict = column(Words(Verdict))
    amount_pence: int | None = column(BigInteger())
    """The cost that they were shown. If a correction changes it, they are asked again."""
    reason: str = column(Text())
    person: str
    at: datetime = column(Instant())

    order_by = ("number",)


class RuleAnswers(RuleAnswer, Numbered, table=True):
    __table_args__ = (owned("decisions", "decision"), UniqueConstraint("team", "id"), Index(None, "team", "decision"))
