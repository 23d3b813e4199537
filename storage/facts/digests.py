"""Records of daily digests: the reminders in each, the text of their lines, and which lines are settled."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date, datetime
from enum import StrEnum

from sqlalchemy import Index, UniqueConstraint

from bot.rules.days.reminders import RungKind
from storage.columns import Document, Instant, Number, Words
from storage.facts.base import Fact, Numbered, column, flag, holds, owned


class Reminder(Fact):
    """A reminder that was added to a digest. Append-only, so that each rung of the ladder is added only once."""

    team: str
    person: str
    day: date
    """The day of the digest, in the recipient's time zone."""
    body: str
    duty: str
    """The key of the duty, unique in its body."""
    kind: RungKind = column(Words(RungKind))
    rung_on: date
    """The date of the rung on the reminder ladder, in the body's time zone."""
    at: datetime = column(Instant())
    """When the reminder was added."""


class Reminders(Reminder, Numbered, table=True):
    __table_args__ = (
        owned("bodies", "body"),
        UniqueConstraint("team", "body", "duty", "kind", "rung_on", "person", name="uq_reminders_once"),
        Index(None, "team", "person", "day"),
        holds("kind", "kind IN ('owner', 'chair', 'secretariat')"),
    )


class Shown(StrEnum):
    """The state of a line in a digest.

    A line whose duty ends is `settled` if the digest had been sent, or `dropped` if no one had seen it yet.
    """

    OWED = "owed"
    SETTLED = "settled"
    DROPPED = "dropped"


class ToldLine(Fact):
    """A duty's line in one person's digest for one day.

    The wording is stored because a duty can no longer be derived once it is settled.
    """

    team: str
    person: str
    day: date
    body: str
    duty: str
    """The key of the duty, unique in its body."""
    kind: RungKind = column(Words(RungKind))
    name: str
    title: str
    ref: str
    clause: str
    due: datetime = column(Instant())
    due_on: date
    held_at: datetime | None = column(Instant())
    zone: str
    words: Mapping[str, str] = column(Document(), default_factory=dict)
    shown: Shown = column(Words(Shown), default=Shown.OWED)
    late: bool = flag(default=True)
    """Whether the line presents the duty as overdue."""
    number: int | None = column(Number, default=None, primary_key=True)

    id_field = "number"


class ToldLines(ToldLine, table=True):
    __table_args__ = (
        owned("bodies", "body"),
        UniqueConstraint("team", "person", "day", "body", "duty", "kind", name="uq_toldlines_once"),
        Index(None, "team", "body", "day"),
        holds("shown", "shown IN ('owed', 'settled', 'dropped')"),
    )


@dataclass(frozen=True, slots=True, kw_only=True)
class Standing:
    """The delivery status of a digest: whether it has been sent, and whether it is being sent or refreshed now."""

    sent: bool
    busy: bool
    is_tried: bool = False
    """An attempt has begun and has not been recorded as sent, although it may have reached Slack."""
