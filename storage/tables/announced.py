"""The table of what people were last told that they may or must do about each closed decision."""

from __future__ import annotations

from sqlmodel import Field

from storage.tables.base import Row, owned


class AnnouncedStates(Row, table=True):
    team: str = Field(primary_key=True)
    decision: str = Field(primary_key=True)
    version: int
    allows_spending: bool | None
    wants_signature: bool
    wants_casting_vote: bool
    wants_amount: bool
    __table_args__ = (owned("decisions", "decision"),)
