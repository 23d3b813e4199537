"""Decisions that a body made before it used Quorate. They are stored as written and never recounted."""

from datetime import date, datetime

from sqlalchemy import Index, Text
from sqlmodel import Field

from storage.columns import Instant, Number
from storage.facts.base import Fact, column, owned


class EarlierDecision(Fact):
    """An imported decision.

    `ref` is the body's own reference, if any, and `result` is in the body's own words. `earlier` identifies the
    imported row.
    """

    team: str = Field(primary_key=True)
    id: str = Field(primary_key=True)
    body: str
    ref: str = column(Text())
    title: str = column(Text())
    decided_on: date
    result: str = column(Text())
    amount_pence: int | None = column(Number)
    earlier: str
    entered_by: str
    entered_at: datetime = column(Instant())


class EarlierDecisions(EarlierDecision, table=True):
    __table_args__ = (owned("bodies", "body"), Index(None, "team", "body"))
