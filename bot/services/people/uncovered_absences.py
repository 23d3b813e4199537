"""Find the absences that an officer recorded for a member who has no deputy.

There is no cover to store, so the member's message about the absence holds its dates and whether it has ended.
"""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime

from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class UncoveredAbsence:
    """`report` identifies the message about the absence, and `meetings` are those for which it sent apologies."""

    body: str
    report: str
    meetings: tuple[str, ...]
    ends_at: datetime


def list_uncovered_absences(tx: Transaction, member: str) -> list[UncoveredAbsence]:
    """Return a member's absences that include this moment, and that they can end by withdrawing their apologies."""
    return [
        UncoveredAbsence(
            body=report["body_id"],
            report=report["report"],
            meetings=tuple(report["meetings"].split(",")),
            ends_at=datetime.fromisoformat(report["ends_at"]),
        )
        for report in tx.absence_reports(member)
        if report.get("given_by") == member and report.get("meetings")
        if not (report.get("mandate") or report.get("has_ended"))
        if datetime.fromisoformat(report["begins_at"]) <= tx.now() < datetime.fromisoformat(report["ends_at"])
    ]
