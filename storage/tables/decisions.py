"""Tables for decisions and their translations, electorates, ballots, conflicts, nominations and proxies."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime

from sqlalchemy import Column, ForeignKeyConstraint, Index, Integer, Text, UniqueConstraint
from sqlmodel import Field

from bot.rules.facts.findings import Outcome
from bot.rules.facts.record import Capacity, Channel, Choice, Ruling
from storage.columns import Document, Instant, Kept, Number, Words
from storage.facts import DecisionState, OfferState
from storage.facts.departures import Departure
from storage.facts.interests import InError
from storage.facts.record_corrections import Hold
from storage.tables.base import Row, column, flag, holds, number, owned, where


class Decisions(Row, table=True):
    team: str = Field(primary_key=True)
    id: str = Field(primary_key=True)
    ref: str
    body: str
    title: str = column(Text())
    text: str = column(Text())
    decision_class: str
    channel: Channel = column(Words(Channel))
    opened_by: str
    opened_at: datetime = column(Instant())
    terms: str
    text_sha: str
    electorate_sha: str
    amount_pence: int | None = column(Number, nullable=True)
    reason: str = column(Text())
    plan_line: str = column(Text())
    attempt: int
    again_of: str | None = None
    closes_at: datetime | None = column(Instant(), nullable=True)
    closes_as_entered: str
    zone: str
    state: DecisionState = column(Words(DecisionState))
    closed_at: datetime | None = column(Instant(), nullable=True)
    processed_at: datetime | None = column(Instant(), nullable=True)
    outcome: Outcome | None = column(Kept(Outcome), nullable=True)
    card_ts: str
    result_ts: str
    money_class: str | None
    confidential: str | None = column(Text(), nullable=True)
    consulted: str | None = column(Text(), nullable=True)
    papers: str | None = column(Text(), nullable=True)
    uploads: str | None = None
    reminded_at: datetime | None = column(Instant(), nullable=True)
    corrected_as: str | None
    extended_at: datetime | None = column(Instant(), nullable=True)
    votes_from: datetime | None = column(Instant(), nullable=True)
    asked_at: datetime | None = column(Instant(), nullable=True)
    veto_until: datetime | None = column(Instant(), nullable=True)
    unopposed_at: datetime | None = column(Instant(), nullable=True)
    title_history: str | None = column(Text(), nullable=True)
    edition: int = Field(sa_column=Column(Integer, nullable=False, server_default="1"))
    """Decisions that opened before editions were introduced have edition 1."""
    translated: Mapping[str, Mapping[str, str]] | None = column(Document(), nullable=True)
    matter: str | None = None
    committed_pence: int | None = column(Number, nullable=True)
    committed_at: datetime | None = column(Instant(), nullable=True)
    casting_until: datetime | None = column(Instant(), nullable=True)
    downtime_seconds: int | None = None
    correction: str | None = None
    agreed: bool | None = None
    hold: Hold | None = column(Words(Hold), nullable=True)
    rescinds: bool | None = None
    withdrawn_at: datetime | None = column(Instant(), nullable=True)
    withdrawn_by: str | None = None
    chair_extended_by: str | None = None
    chair_extended_at: datetime | None = column(Instant(), nullable=True)
    withdrawn_reason: str | None = column(Text(), nullable=True)
    replaced_pence: int | None = column(Number, nullable=True)
    reported_pence: int | None = column(Number, nullable=True)
    named_pence: int | None = column(Number, nullable=True)
    cost_confirmed_by: str | None = None
    lacks_cost: bool | None = None
    was_asked: bool | None = None
    has_changed_papers: bool | None = None
    had_slip: bool | None = None
    is_removed: bool | None = None
    stand_in: str | None = None
    stand_in_seat: str | None = None
    departures: tuple[Departure, ...] | None = column(Kept(tuple[Departure, ...]), nullable=True)
    new_officers: Mapping[str, str] | None = column(Document(), nullable=True)
    unsettled: bool = flag(default=True)
    """Whether the decision may need follow-up. A check clears this, and later activity sets it again."""
    __table_args__ = (
        UniqueConstraint("team", "ref"),
        owned("bodies", "body"),
        ForeignKeyConstraint(("team", "terms"), ("terms.team", "terms.sha")),
        holds("state", "state IN ('open', 'closed', 'withdrawn')"),
        holds("channel", "channel IN ('meeting', 'remote', 'urgent')"),
        holds("amount", "amount_pence >= 0"),
        holds("attempt", "attempt >= 1"),
        holds("closed", "(state = 'closed') = (outcome IS NOT NULL) AND (state <> 'closed' OR closed_at IS NOT NULL)"),
        holds("not_yet_closed", "state <> 'open' OR (closed_at IS NULL AND processed_at IS NULL)"),
        where("state = 'open'", "ix_decisions_due", "closes_at"),
        where("unsettled", "ix_decisions_unsettled", "team", "body"),
        Index(None, "team", "body", "opened_at"),
        Index(None, "team", "again_of"),
        Index(None, "team", "matter"),
        Index("ix_decisions_newest", "team", "body", "state", "opened_at", "id"),
    )


class Translations(Row, table=True):
    """Translations of typed text, keyed to the source text (`source` is its SHA-256) and not to where it is used.

    A different translation of the same text gets a new row, so existing references keep their translation.
    """

    team: str = Field(primary_key=True)
    id: str = Field(primary_key=True)
    source: str
    language: str
    words: str = column(Text())


class Electors(Row, table=True):
    team: str = Field(primary_key=True)
    decision: str = Field(primary_key=True)
    seat: str = Field(primary_key=True)
    person: str | None
    __table_args__ = (owned("decisions", "decision"), Index(None, "team", "decision", "person"))


class Counters(Row, table=True):
    """The last number given to a decision of a body in a year."""

    team: str = Field(primary_key=True)
    body: str = Field(primary_key=True)
    year: int = Field(primary_key=True)
    last: int
    __table_args__ = (owned("bodies", "body"),)


class Ballots(Row, table=True):
    number: int | None = number()
    team: str
    id: str
    decision: str
    seat: str
    cast_by: str
    capacity: Capacity = column(Words(Capacity))
    choice: Choice = column(Words(Choice))
    cast_at: datetime = column(Instant())
    action_ts: str
    live: bool
    ended: str
    second: bool = flag(default=False)
    """Whether this was a person's second counted ballot on a decision that ended before that was forbidden."""
    reason: str | None = column(Text(), nullable=True)
    on_web: bool = flag(default=False)
    __table_args__ = (
        UniqueConstraint("team", "decision", "id"),
        ForeignKeyConstraint(("team", "decision", "seat"), ("electors.team", "electors.decision", "electors.seat")),
        holds("capacity", "capacity IN ('self', 'alternate')"),
        holds("choice", "choice IN ('for', 'against', 'abstain')"),
        holds("live", "live = (ended = '')"),
        Index(None, "team", "cast_by"),
        where("live", "uq_ballots_live", "team", "decision", "seat", unique=True),
        where("live AND NOT second", "uq_ballots_person", "team", "decision", "cast_by", unique=True),
    )


class Conflicts(Row, table=True):
    number: int | None = number()
    team: str
    id: str
    decision: str
    seat: str
    declared_by: str
    kind: str
    nature: str = column(Text())
    declared_at: datetime = column(Instant())
    ruling: Ruling | None = column(Words(Ruling), nullable=True)
    ruled_by: str | None
    ruled_at: datetime | None = column(Instant(), nullable=True)
    bars_seat: bool = flag(default=True)
    bars_person: bool = flag(default=True)
    asked: str | None
    raised_by: str | None
    interest: str | None
    in_error: InError | None = column(Words(InError), nullable=True)
    part: str | None = None
    recorded_by: str | None = None
    is_later: bool | None = None
    __table_args__ = (
        UniqueConstraint("team", "id"),
        owned("decisions", "decision"),
        Index(None, "team", "decision"),
        holds("ruling", "ruling IN ('take-part', 'speak', 'withdraw', 'send-alternate')"),
        holds("ruled", "(ruling IS NULL) = (ruled_at IS NULL) AND (ruling IS NULL) = (ruled_by IS NULL)"),
    )


class Nominations(Row, table=True):
    number: int | None = number()
    team: str
    id: str
    body: str
    decision: str | None
    seat: str
    person: str
    nominated_by: str
    nominated_at: datetime = column(Instant())
    state: OfferState = column(Words(OfferState))
    answered_at: datetime | None = column(Instant(), nullable=True)
    mandate: str | None
    authority: bool | None
    standing: bool | None
    had_voted: bool | None
    left_out: bool | None
    __table_args__ = (
        UniqueConstraint("team", "id"),
        owned("bodies", "body"),
        owned("decisions", "decision"),
        Index(None, "team", "decision"),
        Index(None, "team", "person"),
        holds("state", "state IN ('offered', 'accepted', 'declined', 'ended')"),
        holds("answered", "state IN ('offered', 'ended') OR answered_at IS NOT NULL"),
    )


class Proxies(Row, table=True):
    number: int | None = number()
    team: str
    id: str
    decision: str
    grantor: str
    holder: str
    holder_person: str
    instruction: Choice | None = column(Words(Choice), nullable=True)
    lodged_by: str
    lodged_at: datetime = column(Instant())
    state: OfferState = column(Words(OfferState))
    answered_at: datetime | None = column(Instant(), nullable=True)
    mandate: str | None
    set_aside_by: str | None = None
    unconfirmed_from: str | None = None
    is_binding: bool | None = None
    __table_args__ = (
        UniqueConstraint("team", "id"),
        owned("decisions", "decision"),
        Index(None, "team", "decision"),
        Index(None, "team", "lodged_by"),
        where("state = 'accepted'", "uq_proxies_accepted", "team", "decision", "grantor", unique=True),
        holds("holder", "grantor <> holder"),
        holds("instruction", "instruction IN ('for', 'against', 'abstain')"),
        holds("state", "state IN ('offered', 'accepted', 'declined', 'ended')"),
        holds("answered", "state IN ('offered', 'ended') OR answered_at IS NOT NULL"),
    )
