"""Notes that someone is typing in "Run meeting"."""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True, slots=True, kw_only=True)
class NoteDraft:
    """`shown` is the field's text when it was rendered, and `typed` is its text at the Slack timestamp `stamp`."""

    team: str
    person: str
    meeting: str
    item: str
    """Empty for notes typed before the meeting starts, which belong to its first item."""
    stamp: str
    shown: str
    typed: str
