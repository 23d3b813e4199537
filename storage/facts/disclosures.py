"""What a member has been told, and has chosen, about the publication of an interest."""

from datetime import datetime
from enum import StrEnum

from sqlalchemy import Index, UniqueConstraint

from storage.columns import Instant, Words
from storage.facts.base import Fact, Numbered, column, holds, owned


class DisclosureKind(StrEnum):
    NOTIFIED = "notified"
    WITHHELD = "withheld"
    ALLOWED = "allowed"
    """The member no longer asks for the details to be withheld."""
    LAPSED = "lapsed"
    """A restore may have lost the member's answer to the notice, so they must be sent another."""


class Disclosure(Fact):
    """One step towards or away from publishing an interest. Rows are only added."""

    team: str
    id: str
    body: str
    interest: str
    """The ID of a registered interest, or of the declaration of an interest in a matter."""
    kind: DisclosureKind = column(Words(DisclosureKind))
    at: datetime = column(Instant())
    message: str = ""
    """The outbox key of the notice."""

    order_by = ("number",)


class Disclosures(Disclosure, Numbered, table=True):
    __table_args__ = (
        UniqueConstraint("team", "id"),
        owned("bodies", "body"),
        Index(None, "team", "body"),
        Index(None, "team", "interest"),
        holds("kind", "kind IN ('notified', 'withheld', 'allowed', 'lapsed')"),
    )
