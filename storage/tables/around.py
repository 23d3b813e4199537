"""Tables for meetings' changes of date, deputies, chairs, guests, nil returns, views and copies of minutes."""

from __future__ import annotations

from datetime import datetime

from sqlalchemy import ForeignKeyConstraint, Index, Text, UniqueConstraint
from sqlmodel import Field

from storage.columns import Instant, Words
from storage.facts.around_meetings import CopyWay, Denies, InvitationState, PassState
from storage.tables.base import Row, column, flag, holds, number, owned


def _reference_meeting() -> ForeignKeyConstraint:
    return ForeignKeyConstraint(("team", "meeting"), ("meetings.team", "meetings.id"))


class Movings(Row, table=True):
    number: int | None = number()
    team: str
    id: str
    meeting: str
    was: datetime = column(Instant())
    held: datetime = column(Instant())
    moved_by: str
    reason: str = column(Text())
    at: datetime = column(Instant())
    __table_args__ = (_reference_meeting(), UniqueConstraint("team", "id"), Index(None, "team", "meeting"))


class Sendings(Row, table=True):
    number: int | None = number()
    team: str
    id: str
    meeting: str
    seat: str
    member: str
    person: str
    said_by: str
    sent: bool | None
    at: datetime = column(Instant())
    attends: bool = flag(default=False)
    stand_in: str | None = None
    is_withdrawn: bool | None = None
    __table_args__ = (_reference_meeting(), UniqueConstraint("team", "id"), Index(None, "team", "meeting"))


class Denials(Row, table=True):
    number: int | None = number()
    team: str
    id: str
    meeting: str
    decision: str
    seat: str
    person: str
    said: Denies = column(Words(Denies))
    words: str = column(Text())
    at: datetime = column(Instant())
    recorded_by: str | None = None
    settled_by: str | None = None
    of_proxy: bool | None = None
    claim: str | None = None
    __table_args__ = (
        _reference_meeting(),
        owned("decisions", "decision"),
        UniqueConstraint("team", "id"),
        Index(None, "team", "decision"),
        holds("said", "said IN ('absent', 'agreeing', 'nothing')"),
    )


class Chairings(Row, table=True):
    number: int | None = number()
    team: str
    id: str
    meeting: str
    seat: str
    said_by: str
    at: datetime = column(Instant())
    item: str | None = None
    __table_args__ = (_reference_meeting(), UniqueConstraint("team", "id"), Index(None, "team", "meeting"))


class InvitationChanges(Row, table=True):
    number: int | None = number()
    team: str
    id: str
    meeting: str
    invitation: str
    state: InvitationState = column(Words(InvitationState))
    person: str
    at: datetime = column(Instant())
    __table_args__ = (
        _reference_meeting(),
        owned("invitations", "invitation"),
        UniqueConstraint("team", "id"),
        Index(None, "team", "meeting"),
        holds("state", "state IN ('taken-back', 'renewed')"),
    )


class Passes(Row, table=True):
    team: str = Field(primary_key=True)
    id: str = Field(primary_key=True)
    body: str
    meeting: str
    person: str
    channel: str
    wanted: bool
    state: PassState = column(Words(PassState))
    why: str
    turn: int
    changed_at: datetime = column(Instant())
    __table_args__ = (
        _reference_meeting(),
        owned("bodies", "body"),
        UniqueConstraint("team", "meeting", "person"),
        Index(None, "team", "body", "wanted"),
        holds(
            "state",
            "state IN ('asked', 'entering', 'inside', 'there-before', 'barred', 'outside', 'stuck')",
        ),
    )


class NilReturns(Row, table=True):
    number: int | None = number()
    team: str
    id: str
    meeting: str
    seat: str
    person: str
    at: datetime = column(Instant())
    __table_args__ = (_reference_meeting(), UniqueConstraint("team", "id"), Index(None, "team", "meeting"))


class ViewsShared(Row, table=True):
    number: int | None = number()
    team: str
    id: str
    meeting: str
    item: str
    seat: str
    person: str
    words: str = column(Text())
    at: datetime = column(Instant())
    __table_args__ = (_reference_meeting(), UniqueConstraint("team", "id"), Index(None, "team", "meeting"))


class MinutesCopies(Row, table=True):
    number: int | None = number()
    team: str
    id: str
    meeting: str
    recipient: str = column(Text())
    way: CopyWay = column(Words(CopyWay))
    copied_by: str
    at: datetime = column(Instant())
    __table_args__ = (
        _reference_meeting(),
        UniqueConstraint("team", "id"),
        Index(None, "team", "meeting"),
        holds("way", "way IN ('email', 'post', 'hand')"),
    )
