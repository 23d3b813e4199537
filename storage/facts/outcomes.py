"""Records that follow a decision: the signatory's response, the body's meetings, and ratifications."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime

from bot.rules.facts.record import MeetingVote


@dataclass(frozen=True, slots=True, kw_only=True)
class Signature:
    team: str
    decision: str
    person: str
    signed: bool
    reason: str
    at: datetime
    voided_by: str | None = None
    """If set, this row is no answer. It marks the correction after which the earlier answers no longer count."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Meeting:
    team: str
    id: str
    body: str
    kind: str
    """ordinary, additional or extraordinary."""
    held_at: datetime
    zone: str = "Europe/London"
    earlier: str | None = None
    """The import marker for the date of a meeting held before the body used Quorate. None for other meetings."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Ratification:
    team: str
    decision: str
    meeting: str
    ratified: bool
    recorded_by: str
    note: str
    at: datetime
    vote: MeetingVote | None = None
    """None in older rows, which did not record who was present."""
    waits: bool = False
    """Whether the result depends on a pending ruling on an interest. The final result is stored as a new row."""
    voided_by: str | None = None
    """If set, this row is no answer. It marks the correction that voided the meeting's earlier answers.

    If it has a `vote`, it is an answer that is set aside: the meeting gave it at `at`, but it decides nothing on the
    corrected record. A later row with the same time replaces it, and a row with no `vote` straight after removes it.
    """
