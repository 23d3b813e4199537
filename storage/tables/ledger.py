"""Tables that every service call writes to: the audit log, the inbox and the outbox."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime

from sqlalchemy import (
    BigInteger,
    Column,
    ForeignKeyConstraint,
    Index,
    Integer,
    LargeBinary,
    String,
    Text,
    UniqueConstraint,
    text,
)
from sqlmodel import Field

from storage.columns import Instant, Number, Told
from storage.tables.base import Row, column, holds, number, owned, where

ASKING = (
    "kind IN ('reminder', 'vote-asked', 'nudge', 'interest-suggestion', 'card-direct', 'consensus-receipt',"
    " 'concern-raised', 'statement-receipt', 'proxy-reminder', 'rule-changed')"
)
"""Matches the requests about a decision, which the receipt for an answer can replace."""
MINUTES_STORED = "record:minutes:stored"
"""The type of the event that lists the hashes of a meeting's stored minutes."""
STORES_MINUTES = f"type = '{MINUTES_STORED}'"
REQUESTS = "kind IN ('signature-request', 'casting-request', 'confirmation-request')"
"""The messages whose first sending starts a deadline."""
RULING_REQUESTS = "kind IN ('conflict-ruling', 'item-ruling')"


class Heads(Row, table=True):
    """The size and last hash of each audit log. Appending to a log locks its row.

    For a body's log, the row also has the log's size and the time at the last periodic check, and the time of the next.
    """

    team: str = Field(primary_key=True)
    origin: str = Field(primary_key=True)
    body: str | None
    size: int = column(Number)
    leaf: str
    at: datetime = column(Instant())
    seen_size: int = Field(sa_column=Column(Number, nullable=False, server_default="-1"))
    seen_at: datetime | None = column(Instant(), nullable=True)
    look_at: datetime | None = column(Instant(), nullable=True)
    lost_since: datetime | None = column(Instant(), nullable=True)
    upgraded_at: datetime | None = Field(default=None, sa_column=Column(Instant(), nullable=True))
    """When the body was last seen before revision 0095. None if it was set up since."""
    __table_args__ = (
        owned("bodies", "body"),
        where("body IS NOT NULL", "ix_heads_look_at", "look_at"),
        where("body IS NOT NULL AND size > seen_size", "ix_heads_moved", "seen_at"),
    )


class Events(Row, table=True):
    team: str = Field(primary_key=True)
    origin: str = Field(primary_key=True)
    seq: int = column(Number, primary_key=True)
    decision: str | None
    prev: str
    leaf: str
    type: str
    at: datetime = column(Instant())
    canonical: bytes = Field(sa_column=Column("bytes", LargeBinary, nullable=False))
    __table_args__ = (
        UniqueConstraint("team", "origin", "prev"),
        ForeignKeyConstraint(("team", "origin"), ("heads.team", "heads.origin")),
        holds("seq", "seq >= 0"),
        where(STORES_MINUTES, "ix_events_minutes_stored", "team", "origin", "type", "seq"),
    )


class Checkpoints(Row, table=True):
    """The Merkle roots and verification codes of audit logs at particular sizes."""

    team: str = Field(primary_key=True)
    body: str = Field(primary_key=True)
    size: int = column(Number, primary_key=True)
    root: str
    peaks: str = column(Text())
    words: str
    at: datetime = column(Instant())
    closes: str | None
    __table_args__ = (
        owned("bodies", "body"),
        owned("decisions", "closes"),
        Index(None, "team", "closes"),
        holds("size", "size >= 1"),
    )


class Witnesses(Row, table=True):
    """The people who have noted a checkpoint's verification code."""

    team: str = Field(primary_key=True)
    body: str = Field(primary_key=True)
    size: int = column(Number, primary_key=True)
    person: str = Field(primary_key=True)
    at: datetime = column(Instant())
    __table_args__ = (
        ForeignKeyConstraint(("team", "body", "size"), ("checkpoints.team", "checkpoints.body", "checkpoints.size")),
    )


class Texts(Row, table=True):
    """Free text that the log refers to only by a salted hash, so that erasing it leaves the log verifiable."""

    team: str = Field(primary_key=True)
    commitment: str = Field(primary_key=True)
    salt: str
    words: str = column(Text())


class Fingerprints(Row, table=True):
    """The salt and current fingerprint of each covered row. `source` is its table, and `key` its primary key."""

    team: str = Field(primary_key=True)
    source: str = Field(primary_key=True)
    key: str = Field(primary_key=True)
    salt: str
    digest: str
    __table_args__ = (where("source = ''", "ix_fingerprints_backlog", "team"),)


class Erasing(Row, table=True):
    """A table that has a row only while a transaction erases free text. Triggers then allow frozen text to change."""

    team: str = Field(primary_key=True)


class Inbox(Row, table=True):
    """The results of handled requests. A duplicate request gets the stored result and has no effect."""

    team: str = Field(primary_key=True)
    request: str = Field(primary_key=True)
    person: str
    via: str
    answer_type: str
    answer: str = column(Text())
    day: int = Field(sa_column=Column(Integer, nullable=False, server_default="0"))
    """The day on which the request was handled, in days since 1970."""
    __table_args__ = (Index("ix_inbox_day", "day"),)


class Outbox(Row, table=True):
    number: int | None = number()
    team: str
    id: str
    key: str
    kind: str
    body: str | None
    to: str
    decision: str | None
    data: Mapping[str, object] = column(Told())
    reminder: bool
    state: str
    ready_at: datetime = column(Instant())
    leased_until: datetime | None = column(Instant(), nullable=True)
    taken: int
    attempts: int
    tried_at: datetime | None = column(Instant(), nullable=True)
    version: int
    sent_channel: str
    sent_ts: str
    why: str = column(Text())
    delivered_at: datetime | None = column(Instant(), nullable=True)
    meeting: str | None = None
    sent_hash: str = Field(sa_column=Column(String, nullable=False, server_default=text("''")))
    redraw: int = Field(sa_column=Column(Integer, nullable=False, server_default="0"))
    asked_at: datetime | None = column(Instant(), nullable=True)
    downtime_seconds: int | None = None
    __table_args__ = (
        UniqueConstraint("team", "key"),
        owned("bodies", "body"),
        owned("decisions", "decision"),
        holds("state", "state IN ('pending', 'taken', 'sent', 'buried')"),
        where("state = 'pending'", "ix_outbox_pending", "ready_at", "number"),
        where("state = 'pending'", "ix_outbox_queue", "team", "to", "ready_at", "number"),
        where("leased_until IS NOT NULL", "ix_outbox_leased", "team", "to", "leased_until"),
        where("kind = 'card'", "ix_outbox_cards", "team", "sent_channel", "sent_ts"),
        # Without `team`, so that SQLite still prefers the narrower indexes when a vote looks for a person's requests.
        Index("ix_outbox_recipient", "to", "id"),
        where("decision IS NOT NULL", "ix_outbox_decision", "team", "decision", "to", "kind"),
        where("meeting IS NOT NULL", "ix_outbox_meeting", "team", "meeting", "to"),
        where("state = 'pending' AND redraw > 0", "ix_outbox_redraws", "redraw", "ready_at", "number"),
        where(REQUESTS, "ix_outbox_requests", "team", "decision"),
        where(RULING_REQUESTS, "ix_outbox_rulings", "team", "body"),
    )


class Instance(Row, table=True):
    """The database's single row of identity: the UUID used in log names, and the latest time seen.

    The clock never goes back beyond that time.
    """

    id: int = Field(primary_key=True)
    uuid: str
    clock: datetime | None = column(Instant(), nullable=True)
    heartbeat_at: datetime | None = column(Instant(), nullable=True)
    """When a server was last known to be running. Command-line tools move `clock`, but not this."""
    disconnected_at: datetime | None = column(Instant(), nullable=True)
    """Since when every heartbeat has come from a server that could not hear Slack. None if the last one could."""
    location: str | None = None
    """On PostgreSQL, where the database was last in use. See `storage/database/reloading.py`."""
    backed_up_at: datetime | None = column(Instant(), nullable=True)
    """When the last backup that `quorate backup` finished was begun."""
    demo_offset: int | None = column(BigInteger(), nullable=True)
    """The seconds by which the demo's clock is ahead. Only the demo reads it."""
    __table_args__ = (holds("single", "id = 1"),)
