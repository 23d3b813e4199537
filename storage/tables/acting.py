"""Tables for mandates (alternates and proxies for more than one decision) and the votes of free proxies."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date, datetime

from sqlalchemy import Index, UniqueConstraint

from bot.rules.facts.record import Choice
from storage.columns import Document, Instant, Words
from storage.facts.acting import MandateKind, OfferState
from storage.tables.base import Row, column, flag, holds, number, owned, where


class Mandates(Row, table=True):
    number: int | None = number()
    team: str
    id: str
    body: str
    kind: MandateKind = column(Words(MandateKind))
    seat: str
    person: str
    given_by: str
    given_at: datetime = column(Instant())
    holder: str | None
    instruction: Choice | None = column(Words(Choice), nullable=True)
    authority: bool | None
    rank: int
    meeting: str | None
    begins_at: datetime | None = column(Instant(), nullable=True)
    ends_at: datetime | None = column(Instant(), nullable=True)
    state: OfferState = column(Words(OfferState))
    answered_at: datetime | None = column(Instant(), nullable=True)
    ended_at: datetime | None = column(Instant(), nullable=True)
    why: str
    return_asked_at: datetime | None = column(Instant(), nullable=True)
    return_agreed_by: str | None
    only_when_away: bool = flag(default=False)
    presumed: bool = flag(default=False)
    change_offered: bool = flag(default=False)
    recorded_by: str | None
    moved_seat: str | None
    moved_holder: str | None
    called_for: str | None
    item: str | None
    exceptions: str | None
    takes_over: bool | None
    by_members: bool | None
    keeps_votes: bool | None
    __table_args__ = (
        UniqueConstraint("team", "id"),
        owned("bodies", "body"),
        owned("meetings", "meeting"),
        Index(None, "team", "body", "kind"),
        Index(None, "team", "person"),
        holds("kind", "kind IN ('alternate', 'proxy')"),
        holds("holder", "(kind = 'proxy') = (holder IS NOT NULL) AND (holder IS NULL OR holder <> seat)"),
        holds(
            "instruction", "instruction IS NULL OR (kind = 'proxy' AND instruction IN ('for', 'against', 'abstain'))"
        ),
        holds("rank", "rank >= 1"),
        holds("scope", "meeting IS NULL OR (begins_at IS NULL AND ends_at IS NULL)"),
        holds("period", "ends_at IS NULL OR begins_at IS NULL OR begins_at < ends_at"),
        holds("state", "state IN ('offered', 'accepted', 'declined', 'ended')"),
        holds("answered", "state IN ('offered', 'ended') OR answered_at IS NOT NULL"),
        holds("ended", "(state = 'ended') = (ended_at IS NOT NULL) AND (state = 'ended') = (why <> '')"),
    )


class ProxyVotes(Row, table=True):
    number: int | None = number()
    team: str
    id: str
    decision: str
    proxy: str
    seat: str
    cast_by: str
    choice: Choice = column(Words(Choice))
    cast_at: datetime = column(Instant())
    action_ts: str
    live: bool
    ended: str
    __table_args__ = (
        UniqueConstraint("team", "decision", "id"),
        owned("decisions", "decision"),
        owned("proxies", "proxy"),
        holds("choice", "choice IN ('for', 'against', 'abstain')"),
        holds("live", "live = (ended = '')"),
        where("live", "uq_proxyvotes_live", "team", "proxy", unique=True),
        Index(None, "team", "decision"),
    )


class ProxyInstructions(Row, table=True):
    number: int | None = number()
    team: str
    id: str
    meeting: str
    mandate: str
    item: str
    person: str
    answer: str
    at: datetime = column(Instant())
    recorded_by: str | None
    received: str | None
    received_on: date | None
    needs_confirmation: bool
    titles: Mapping[str, str] | None = column(Document(), nullable=True)
    __table_args__ = (owned("meetings", "meeting"), UniqueConstraint("team", "id"), Index(None, "team", "meeting"))
