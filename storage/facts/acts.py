"""Records common to every service call: its origin, its outbox messages and its audit events."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from enum import IntEnum

UNKNOWN = "unknown"
"""The `sent_hash` of a message that is in Slack, when it is not known what it says."""
WITHHELD = "withheld"
"""The `sent_hash` of a message that was replaced when its subject was made confidential. It is never shown again."""
REPEATED = "is_repeated"
"""The key in a request's `data` that says that its reader has since been sent the same request again."""
TASKS, REPEATED_TASKS = "tasks", "repeated_tasks"
"""The keys in a digest's `data` for the tasks that it was posted with, and those that a later message asks for."""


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


class Redraw(IntEnum):
    """Why a message is waiting to be rendered. A lower value is delivered first."""

    NO = 0
    """A service posted it."""
    OWN = 1
    """Its subject changed, and it is in a channel or belongs to someone whom the change is about."""
    OTHERS = 2
    """Its subject changed, and it belongs to anyone else."""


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


@dataclass(frozen=True, slots=True, kw_only=True)
class AuditEvent:
    """An event in a body's audit log: its canonical bytes, and fields derived from them."""

    origin: str
    seq: int
    prev: str
    leaf: str
    type: str
    """`source:subject:action`. Event types are never renamed."""
    at: datetime
    bytes: bytes


@dataclass(frozen=True, slots=True, kw_only=True)
class Checkpoint:
    """A fingerprint of a body's audit log at one size. Anyone who knows its `words` can detect a later alteration."""

    team: str
    body: str
    size: int
    """The number of events covered."""
    root: str
    """The RFC 6962 Merkle root of the events' leaf hashes, in hex."""
    peaks: str
    """The roots of the complete subtrees, in hex and largest first. The next root is computed from them."""
    words: str
    """The verification code, such as `amber-kite-nine-road`."""
    at: datetime
    closes: str | None = None
    """The decision whose closing caused this checkpoint, if any."""
