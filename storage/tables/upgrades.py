"""The table of the steps that data from an earlier release still needs."""

from __future__ import annotations

from sqlmodel import Field

from storage.tables.base import Row


class PendingUpgrades(Row, table=True):
    """A migration adds each row, and its step deletes it. `subject` is an ID, or "" for the whole workspace."""

    team: str = Field(primary_key=True)
    step: str = Field(primary_key=True)
    subject: str = Field(primary_key=True)
