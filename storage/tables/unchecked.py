"""The table of committees from before 0.8.0 whose records have still to be looked over."""

from __future__ import annotations

from sqlmodel import Field

from storage.tables.base import Row, owned


class UncheckedBodies(Row, table=True):
    team: str = Field(primary_key=True)
    body: str = Field(primary_key=True)
    __table_args__ = (owned("bodies", "body"),)
