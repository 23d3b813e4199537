"""Members' joint requests (petitions), and the members who back them."""

from collections.abc import Mapping
from datetime import datetime
from enum import StrEnum

from sqlalchemy import Index, Text
from sqlmodel import Field

from storage.columns import Document, Instant, Words
from storage.facts.base import Fact, column, holds, owned, where


class Wanted(StrEnum):
    """The things that enough members can jointly demand."""

    MEETING = "meeting"
    VOTE = "vote"
    """Open a vote on a decision."""
    STOP = "stop"
    """Stop an open vote."""


class Petition(Fact):
    """A joint request by members.

    `decision` is the decision whose vote is to stop, and `form` is the proposer's form for a decision to be opened.
    `enough_at` is None until enough members back the request.
    """

    team: str = Field(primary_key=True)
    id: str = Field(primary_key=True)
    body: str
    wants: Wanted = column(Words(Wanted))
    title: str = column(Text())
    asked_by: str
    asked_at: datetime = column(Instant())
    decision: str | None = None
    form: Mapping[str, object] | None = column(Document(), default=None)
    enough_at: datetime | None = column(Instant(), default=None)
    answered_at: datetime | None = column(Instant(), default=None)
    became: str = ""
    """The ID of the meeting or decision that resulted."""

    order_by = ("asked_at", "id")


class Petitions(Petition, table=True):
    __table_args__ = (
        owned("bodies", "body"),
        owned("decisions", "decision"),
        Index(None, "team", "decision"),
        where("answered_at IS NULL", "ix_petitions_open", "team", "body"),
        holds("wants", "wants IN ('meeting', 'vote', 'stop')"),
    )


class Backing(Fact):
    """A member's support for a petition."""

    team: str = Field(primary_key=True)
    id: str = Field(primary_key=True)
    body: str
    petition: str
    seat: str
    person: str
    at: datetime = column(Instant())

    order_by = ("at", "id")


class Backings(Backing, table=True):
    __table_args__ = (
        owned("bodies", "body"),
        owned("petitions", "petition"),
        Index("ix_backings_once", "team", "petition", "seat", unique=True),
    )
