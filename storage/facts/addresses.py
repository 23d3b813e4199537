"""Facts about people who take part by email: their addresses, their signed-in browsers and their one-time codes."""

from datetime import datetime, timedelta
from enum import StrEnum

from sqlalchemy import Boolean, Index, Text, false
from sqlmodel import Field

from storage.columns import Instant, Words
from storage.facts.base import Fact, column, flag, where

OUTSIDE_PREFIX = "X"
"""Starts the ID of a person who was entered by email address. Slack's own IDs start with U or W."""
OWN_DEVICE_LIFETIME, OWN_DEVICE_UNUSED = timedelta(days=365), timedelta(days=120)
SHARED_DEVICE_LIFETIME = timedelta(hours=12)


class Address(Fact):
    """A person's email address. A change ends the row and adds another, so one is in force at a time."""

    team: str = Field(primary_key=True)
    id: str = Field(primary_key=True)
    person: str
    email: str
    """In lower case, so that one mailbox cannot belong to two people."""
    entered_by: str
    entered_at: datetime = column(Instant())
    both_languages: bool = flag(default=True)
    """Whether emails are in Welsh and English, as they are until the person chooses a language."""
    proven_at: datetime | None = column(Instant(), default=None)
    """When a code that was sent here was first used."""
    failing: bool = flag(default=False)
    """Whether the mail server refused the latest email."""
    ended_at: datetime | None = column(Instant(), default=None)
    sponsors: str | None = None
    """The space-separated IDs of who entered it, who entered them, and so on. None once a second person approves."""
    check_from: datetime | None = column(Instant(), default=None)
    """Since when a deputy needs that approval for confidential business: its entry, or the upgrade if that is later."""
    refused_by: str | None = None
    """The officer who last declined to confirm it."""


class Addresses(Address, table=True):
    __table_args__ = (
        where("ended_at IS NULL", "uq_addresses_of_a_person", "team", "person", unique=True),
        where("ended_at IS NULL", "uq_addresses_of_an_email", "team", "email", unique=True),
    )


class Browser(Fact):
    """A signed-in browser. Only a hash of its cookie is stored."""

    team: str = Field(primary_key=True)
    id: str = Field(primary_key=True)
    person: str
    digest: str
    seal: str
    """The key that encrypts the pages sent to this browser. It never leaves the server."""
    own_device: bool = column(Boolean, server_default=false())
    made_at: datetime = column(Instant())
    """When its code was used. Using another code replaces the row."""
    seen_at: datetime = column(Instant())
    ended_at: datetime | None = column(Instant(), default=None)

    order_by = ("made_at", "id")


class Browsers(Browser, table=True):
    __table_args__ = (Index(None, "team", "digest"), Index(None, "team", "person"))


class CodePurpose(StrEnum):
    EMAIL = "email"
    """Sent by email, to sign in the browser that asked for it."""
    SLACK = "slack"
    """Shown in Slack, to sign in any browser."""
    LINK = "link"
    """Shown on the web page, to link a Slack account."""


class Code(Fact):
    """A one-time code. `lookup` finds the row, and `digest` checks the code. Both are hashes."""

    team: str = Field(primary_key=True)
    id: str = Field(primary_key=True)
    person: str
    purpose: CodePurpose = column(Words(CodePurpose))
    lookup: str
    digest: str
    made_at: datetime = column(Instant())
    tries: int = 0
    ended_at: datetime | None = column(Instant(), default=None)
    change: str | None = None
    """The change of address that using this code completes."""


class Codes(Code, table=True):
    __table_args__ = (Index(None, "team", "lookup"), Index(None, "team", "person"))


class AddressChange(Fact):
    """A request to change a person's address. It is open until `ended_at`."""

    team: str = Field(primary_key=True)
    id: str = Field(primary_key=True)
    person: str
    body: str
    """The body whose officer asked, or "" if the person did."""
    email: str
    successor: str = column(Text())
    """The name of the new person to whom the address passes, or "" if the person stays the same."""
    asked_by: str
    asked_at: datetime = column(Instant())
    asked: str
    """The IDs of those who were sent the request, separated by spaces."""
    agreed_by: str
    """The IDs of those who have agreed, including the person who asked."""
    ended_at: datetime | None = column(Instant(), default=None)

    @property
    def is_own(self) -> bool:
        return self.asked_by == self.person


class AddressChanges(AddressChange, table=True):
    """Requests to change an address."""


class AccountLink(Fact):
    """A Slack account that stands for a person who already had another ID."""

    team: str = Field(primary_key=True)
    id: str = Field(primary_key=True)
    person: str
    account: str
    linked_at: datetime = column(Instant())
    ended_at: datetime | None = column(Instant(), default=None)


class AccountLinks(AccountLink, table=True):
    __table_args__ = (
        where("ended_at IS NULL", "uq_accountlinks_of_a_person", "team", "person", unique=True),
        where("ended_at IS NULL", "uq_accountlinks_of_an_account", "team", "account", unique=True),
    )
