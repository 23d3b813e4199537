"""The table of notices and choices about the publication of interests."""

from __future__ import annotations

from datetime import datetime

from sqlalchemy import Index, UniqueConstraint

from storage.columns import Instant, Words
from storage.facts.disclosures import DisclosureKind
from storage.tables.base import Row, column, holds, number, owned


class Disclosures(Row, table=True):
    number: int | None = number()
    team: str
    id: str
    body: str
    interest: str
    kind: DisclosureKind = column(Words(DisclosureKind))
    at: datetime = column(Instant())
    message: str
    __table_args__ = (
        UniqueConstraint("team", "id"),
        owned("bodies", "body"),
        Index(None, "team", "body"),
        Index(None, "team", "interest"),
        holds("kind", "kind IN ('notified', 'withheld', 'allowed')"),
    )
