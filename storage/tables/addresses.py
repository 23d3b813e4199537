"""Tables for people who take part by email: addresses, signed-in browsers and one-time codes."""

from __future__ import annotations

from datetime import datetime

from sqlalchemy import Index, Text
from sqlmodel import Field

from storage.columns import Instant, Words
from storage.facts.addresses import CodePurpose
from storage.tables.base import Row, column, flag, where


class Addresses(Row, table=True):
    team: str = Field(primary_key=True)
    id: str = Field(primary_key=True)
    person: str
    email: str
    entered_by: str
    entered_at: datetime = column(Instant())
    both_languages: bool = flag(default=True)
    proven_at: datetime | None = column(Instant(), nullable=True)
    failing: bool = flag(default=False)
    ended_at: datetime | None = column(Instant(), nullable=True)
    sponsors: str | None = None
    check_from: datetime | None = column(Instant(), nullable=True)
    refused_by: str | None = None
    __table_args__ = (
        where("ended_at IS NULL", "uq_addresses_of_a_person", "team", "person", unique=True),
        where("ended_at IS NULL", "uq_addresses_of_an_email", "team", "email", unique=True),
    )


class Browsers(Row, table=True):
    team: str = Field(primary_key=True)
    id: str = Field(primary_key=True)
    person: str
    digest: str
    seal: str
    own_device: bool = flag(default=False)
    made_at: datetime = column(Instant())
    seen_at: datetime = column(Instant())
    ended_at: datetime | None = column(Instant(), nullable=True)
    __table_args__ = (Index(None, "team", "digest"), Index(None, "team", "person"))


class Codes(Row, table=True):
    team: str = Field(primary_key=True)
    id: str = Field(primary_key=True)
    person: str
    purpose: CodePurpose = column(Words(CodePurpose))
    lookup: str
    digest: str
    made_at: datetime = column(Instant())
    tries: int
    ended_at: datetime | None = column(Instant(), nullable=True)
    change: str | None = None
    __table_args__ = (Index(None, "team", "lookup"), Index(None, "team", "person"))


class AddressChanges(Row, table=True):
    team: str = Field(primary_key=True)
    id: str = Field(primary_key=True)
    person: str
    body: str
    email: str
    successor: str = column(Text())
    asked_by: str
    asked_at: datetime = column(Instant())
    asked: str
    agreed_by: str
    ended_at: datetime | None = column(Instant(), nullable=True)


class AccountLinks(Row, table=True):
    team: str = Field(primary_key=True)
    id: str = Field(primary_key=True)
    person: str
    account: str
    linked_at: datetime = column(Instant())
    ended_at: datetime | None = column(Instant(), nullable=True)
    __table_args__ = (
        where("ended_at IS NULL", "uq_accountlinks_of_a_person", "team", "person", unique=True),
        where("ended_at IS NULL", "uq_accountlinks_of_an_account", "team", "account", unique=True),
    )
