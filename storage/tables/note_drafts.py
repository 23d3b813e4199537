"""The table of notes that are being typed, and are not yet part of the record."""

from __future__ import annotations

from sqlalchemy import Text
from sqlmodel import Field

from storage.tables.base import Row, column


class NoteDrafts(Row, table=True):
    team: str = Field(primary_key=True)
    person: str = Field(primary_key=True)
    meeting: str = Field(primary_key=True)
    item: str = Field(primary_key=True)
    stamp: str
    shown: str = column(Text())
    typed: str = column(Text())
    saved: str | None = column(Text(), nullable=True)
    motion_text: str | None = column(Text(), nullable=True)
    motion_cost: str | None = column(Text(), nullable=True)
    hands: str | None = column(Text(), nullable=True)
