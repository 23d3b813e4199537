"""What a member has been told, and has chosen, about the publication of an interest."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum


class DisclosureKind(StrEnum):
    NOTIFIED = "notified"
    WITHHELD = "withheld"
    ALLOWED = "allowed"
    """The member no longer asks for the details to be withheld."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Disclosure:
    """One step towards or away from publishing an interest. Rows are only added."""

    team: str
    id: str
    body: str
    interest: str
    """The ID of a registered interest, or of the declaration of an interest in a matter."""
    kind: DisclosureKind
    at: datetime
    message: str = ""
    """The outbox key of the notice."""
