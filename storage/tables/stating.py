"""Tables for members' statements, the chair's steps, statements about money, and recorded votes."""

from __future__ import annotations

from datetime import datetime

from sqlalchemy import BigInteger, ForeignKeyConstraint, Index, Text, UniqueConstraint
from sqlmodel import Field

from bot.rules.facts.record import Capacity, Choice
from storage.columns import Instant, Number, Words
from storage.facts.stating import ReceivedBy, Said, StepKind, Verdict
from storage.tables.base import Row, column, holds, number, owned, where


class Statements(Row, table=True):
    number: int | None = number()
    team: str
    id: str
    decision: str
    seat: str
    person: str
    capacity: Capacity = column(Words(Capacity))
    kind: Said = column(Words(Said))
    words: str = column(Text())
    at: datetime = column(Instant())
    choice: Choice | None = column(Words(Choice), nullable=True)
    organisation: str
    ended: str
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


class Comments(Row, table=True):
    number: int | None = number()
    team: str
    id: str
    decision: str
    seat: str
    person: str
    words: str = column(Text())
    is_confidential: bool
    at: datetime = column(Instant())
    __table_args__ = (owned("decisions", "decision"), UniqueConstraint("team", "id"), Index(None, "team", "decision"))


class Steps(Row, table=True):
    team: str = Field(primary_key=True)
    decision: str = Field(primary_key=True)
    kind: StepKind = column(Words(StepKind), primary_key=True)
    seat: str
    person: str
    at: datetime = column(Instant())
    choice: Choice | None = column(Words(Choice), nullable=True)
    words: str = column(Text())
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


class MoneyWords(Row, table=True):
    __tablename__ = "money_words"
    number: int | None = number()
    team: str
    id: str
    decision: str
    seat: str
    person: str
    commits: bool
    amount_pence: int | None = column(Number, nullable=True)
    words: str = column(Text())
    at: datetime = column(Instant())
    budget: str | None = None
    __table_args__ = (
        owned("decisions", "decision"),
        UniqueConstraint("team", "id"),
        Index(None, "team", "decision"),
        holds("amount", "amount_pence > 0"),
    )


class RecordedVotes(Row, table=True):
    __tablename__ = "recorded_votes"
    team: str = Field(primary_key=True)
    decision: str = Field(primary_key=True)
    ballot: str = Field(primary_key=True)
    seat: str
    person: str
    recorded_by: str
    received: ReceivedBy = column(Words(ReceivedBy))
    evidence: str = column(Text())
    at: datetime = column(Instant())
    objected_at: datetime | None = column(Instant(), nullable=True)
    objection: str = column(Text())
    withdrawn_at: datetime | None = column(Instant(), nullable=True)
    proxy: str | None = None
    claim: str | None = None
    overruled_by: str | None = None
    __table_args__ = (
        owned("decisions", "decision"),
        owned("proxies", "proxy"),
        holds("received", "received IN ('phone', 'e-mail', 'letter', 'show-of-hands')"),
        holds("objection", "objection = '' OR objected_at IS NOT NULL"),
        holds("another", "recorded_by <> person OR received = 'show-of-hands'"),
    )


class UnnamedCounts(Row, table=True):
    __tablename__ = "unnamed_counts"
    number: int | None = number()
    team: str
    id: str
    decision: str
    recorded_by: str
    at: datetime = column(Instant())
    votes_for: int = column(Number)
    votes_against: int = column(Number)
    abstentions: int = column(Number)
    seats: str = column(Text())
    __table_args__ = (
        owned("decisions", "decision"),
        UniqueConstraint("team", "id"),
        Index(None, "team", "decision"),
        holds("figures", "votes_for >= 0 AND votes_against >= 0 AND abstentions >= 0"),
    )


class RuleAnswers(Row, table=True):
    number: int | None = number()
    team: str
    id: str
    decision: str
    rule: str
    verdict: Verdict = column(Words(Verdict))
    amount_pence: int | None = column(BigInteger(), nullable=True)
    reason: str = column(Text())
    person: str
    at: datetime = column(Instant())
    __table_args__ = (owned("decisions", "decision"), UniqueConstraint("team", "id"), Index(None, "team", "decision"))
