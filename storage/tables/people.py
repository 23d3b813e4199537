"""Tables for people, bodies and their terms, and for who holds each seat, attendee's place and office."""

from __future__ import annotations

from datetime import datetime

from sqlalchemy import Column, ForeignKeyConstraint, Index, Text, UniqueConstraint
from sqlmodel import Field

from storage.columns import Instant, Words
from storage.facts import Notices, PersonKind
from storage.tables.base import Row, column, flag, owned


class People(Row, table=True):
    team: str = Field(primary_key=True)
    id: str = Field(primary_key=True)
    name: str
    zone: str
    language: str
    kind: PersonKind = column(Words(PersonKind))
    notices: Notices = Field(sa_column=Column(Words(Notices), nullable=False, server_default="all"))
    has_chosen_notices: bool = flag(default=False)


class FormerNames(Row, table=True):
    """People's former names, each with the time until which it was used."""

    team: str = Field(primary_key=True)
    person: str = Field(primary_key=True)
    until: datetime = Field(sa_column=Column(Instant(), primary_key=True))
    name: str


class Terms(Row, table=True):
    """Terms of reference, keyed by content hash. Identical terms in a workspace share one immutable row."""

    team: str = Field(primary_key=True)
    sha: str = Field(primary_key=True)
    words: str = column(Text())


class Bodies(Row, table=True):
    team: str = Field(primary_key=True)
    id: str = Field(primary_key=True)
    key: str
    name: str
    channel: str
    terms: str
    language: str
    missed_since: datetime | None = column(Instant(), nullable=True)
    public: bool = flag(default=False)
    __table_args__ = (
        UniqueConstraint("team", "key"),
        ForeignKeyConstraint(("team", "terms"), ("terms.team", "terms.sha")),
        Index(None, "team", "channel"),
    )


class Seats(Row, table=True):
    team: str = Field(primary_key=True)
    body: str = Field(primary_key=True)
    seat: str = Field(primary_key=True)
    person: str | None
    __table_args__ = (owned("bodies", "body"), Index(None, "team", "person"))


class Attendances(Row, table=True):
    team: str = Field(primary_key=True)
    body: str = Field(primary_key=True)
    attendee: str = Field(primary_key=True)
    person: str
    __table_args__ = (owned("bodies", "body"),)


class Offices(Row, table=True):
    team: str = Field(primary_key=True)
    body: str = Field(primary_key=True)
    office: str = Field(primary_key=True)
    person: str = Field(primary_key=True)
    __table_args__ = (owned("bodies", "body"), Index(None, "team", "person"))
