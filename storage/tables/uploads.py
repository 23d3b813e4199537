"""Tables for uploaded papers and their bytes."""

from __future__ import annotations

from datetime import datetime

from sqlalchemy import Index, LargeBinary, Text
from sqlmodel import Field

from storage.columns import Instant
from storage.tables.base import Row, column, owned


class Uploads(Row, table=True):
    team: str = Field(primary_key=True)
    id: str = Field(primary_key=True)
    body: str
    meeting: str
    item: str
    title: str = column(Text())
    mark: str
    ending: str
    size: int
    pages: int
    added_at: datetime = column(Instant())
    decision: str | None = None
    __table_args__ = (owned("bodies", "body"), Index(None, "team", "body"))


class UploadFiles(Row, table=True):
    team: str = Field(primary_key=True)
    id: str = Field(primary_key=True)
    data: bytes = column(LargeBinary())
