"""Records common to every service call: its origin, its outbox messages and its audit events."""

import builtins
from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from enum import IntEnum

from sqlalchemy import (
    BigInteger,
    Column,
    ForeignKeyConstraint,
    Index,
    Integer,
    PrimaryKeyConstraint,
    String,
    Text,
    UniqueConstraint,
    text,
)
from sqlmodel import Field

from storage.columns import Instant, Number, Told
from storage.facts.base import Fact, Numbered, Row, column, holds, owned, where

UNKNOWN = "unknown"
"""The `sent_hash` of a message that is in Slack, when it is not known what it says."""
WITHHELD = "withheld"
"""The `sent_hash` of a message that was replaced when its subject was made confidential. It is never shown again."""
REPEATED = "is_repeated"
"""The key in a request's `data` that says that its reader has since been sent the same request again."""
TASKS, REPEATED_TASKS = "tasks", "repeated_tasks"
"""The keys in a digest's `data` for the tasks that it was posted with, and those that a later message asks for."""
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


def omit_repeated(data: Mapping[str, object]) -> dict[str, object]:
    return {name: value for name, value in data.items() if name != REPEATED}


@dataclass(frozen=True, slots=True, kw_only=True)
class Act:
    """The origin of a command: the tenant (`team`), the user and the request. Every command carries one.

    `request` is the idempotency key. A duplicate within a tenant gets the first result. If it is empty, the command is
    not deduplicated.
    """

    team: str
    person: str
    request: str = ""
    via: str = ""
    """The source of the command, such as `form`, `sweep` or `cli`."""
    action_ts: str = ""
    payload_sha: str = ""
    on_page: bool = False
    """Whether the page that the user clicked on shows the result, so that no message needs to repeat it."""
    browser: str = ""
    """The ID of the signed-in browser, if the request came from the web page and not from Slack."""
    paused: frozenset[str] = frozenset()
    """The bodies that are on hold after a restore and don't admit this person. A read lists none of them."""
    is_restoring: bool = False
    """Whether this is a step of a restore, which works on a record that may be incomplete."""


class Redraw(IntEnum):
    """Why a message is waiting to be rendered. A lower value is delivered first."""

    NO = 0
    """A service posted it."""
    OWN = 1
    """Its subject changed, and it is in a channel or belongs to someone whom the change is about."""
    OTHERS = 2
    """Its subject changed, and it belongs to anyone else."""


class Turn(IntEnum):
    """Whether a message's next redraw hides words. A lower value is delivered first, whatever its `Redraw`."""

    HIDES_FROM_OUTSIDER = 0
    """Someone who may not read the words can see them now."""
    HIDES_FROM_READER = 1
    ORDINARY = 2


@dataclass(frozen=True, slots=True, kw_only=True)
class OutboxMessage:
    """A message in the outbox. `kind` names its view, which is rendered when the message is sent."""

    team: str
    id: str
    key: str
    """The deduplication key: one row per event and recipient. Refreshed kinds (`card`, `home`) reuse their key."""
    kind: str
    body: str
    to: str
    """A channel ID (C..., G...), or a person's ID (U..., W..., X...) for a private message."""
    decision: str | None = None
    data: Mapping[str, object] = field(default_factory=dict)
    reminder: bool = False
    """A reminder is sent only while its reader can act on it, and is not posted again if they delete it."""
    attempts: int = 0
    tried_at: datetime | None = None
    """The time of the first earlier attempt whose outcome is unknown, or None if there is none."""
    sent_channel: str = ""
    sent_ts: str = ""
    version: int = 0
    """Incremented by each refresh. A message stays pending if its version changed while it was being sent."""
    taken: int = 0
    """A fencing token, incremented by each claim. Only the latest claimant can update the message."""
    sent_hash: str = ""
    """The hash of what Slack shows, or empty if the message has never been sent."""
    redraw: int = Redraw.NO
    turn: int = Turn.ORDINARY


class AuditEvent(Fact):
    """An event in a body's audit log: its canonical bytes, and fields derived from them."""

    origin: str = Field(primary_key=True)
    seq: int = column(Number, primary_key=True)
    prev: str
    leaf: str
    type: str
    """`source:subject:action`. Event types are never renamed."""
    at: datetime = column(Instant())
    bytes: builtins.bytes


class Events(AuditEvent, table=True):
    team: str = Field(primary_key=True)
    decision: str | None
    __table_args__ = (
        PrimaryKeyConstraint("team", "origin", "seq"),
        UniqueConstraint("team", "origin", "prev"),
        ForeignKeyConstraint(("team", "origin"), ("heads.team", "heads.origin")),
        holds("seq", "seq >= 0"),
        where(STORES_MINUTES, "ix_events_minutes_stored", "team", "origin", "type", "seq"),
    )


class Checkpoint(Fact):
    """A fingerprint of a body's audit log at one size. Anyone who knows its `words` can detect a later alteration."""

    team: str = Field(primary_key=True)
    body: str = Field(primary_key=True)
    size: int = column(Number, primary_key=True)
    """The number of events covered."""
    root: str
    """The RFC 6962 Merkle root of the events' leaf hashes, in hex."""
    peaks: str = column(Text())
    """The roots of the complete subtrees, in hex and largest first. The next root is computed from them."""
    words: str
    """The verification code, such as `amber-kite-nine-road`."""
    at: datetime = column(Instant())
    closes: str | None = None
    """The decision whose closing caused this checkpoint, if any."""

    order_by = ("size",)


class Checkpoints(Checkpoint, table=True):
    """The Merkle roots and verification codes of audit logs at particular sizes."""

    __table_args__ = (
        owned("bodies", "body"),
        owned("decisions", "closes"),
        Index(None, "team", "closes"),
        holds("size", "size >= 1"),
    )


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


class Outbox(Numbered, table=True):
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
    turn: int = Field(sa_column=Column(Integer, nullable=False, server_default="2"))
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
        where("state = 'pending' AND redraw > 0", "ix_outbox_redraws", "turn", "redraw", "ready_at", "number"),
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
    restored_at: datetime | None = column(Instant(), nullable=True)
    """When `quorate restore` last finished."""
    compared_until: datetime | None = column(Instant(), nullable=True)
    """The time of the last event in the database that it replaced. None if it could not tell what was lost."""
    is_outdated: bool | None = None
    """Whether the database has proved to lack an event since then. See `storage/bookmarks.py`."""
    backed_up_at: datetime | None = column(Instant(), nullable=True)
    """When the last backup that `quorate backup` finished was begun."""
    demo_offset: int | None = column(BigInteger(), nullable=True)
    """The seconds by which the demo's clock is ahead. Only the demo reads it."""
    __table_args__ = (holds("single", "id = 1"),)
