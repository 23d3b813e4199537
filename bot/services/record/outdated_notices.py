"""Take back the notice of a ratification when its meeting is moved or cancelled."""

from __future__ import annotations

from datetime import datetime
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from storage.facts import Decision
    from storage.queries.outbox import StatusMessage
    from storage.transaction import Transaction

NOTICE = "ratification-notice"


def find_meeting_change(tx: Transaction, decision: Decision, notice: StatusMessage) -> str:
    """Return "moved" or "cancelled" if that has happened to a notice's meeting, or else ""."""
    if "change" in notice.data or "held_at" not in notice.data:
        return str(notice.data.get("change", ""))
    meeting = next((meeting for meeting in tx.meetings(decision.body) if meeting.id == notice.data["meeting"]), None)
    if meeting is None:
        return "cancelled"
    return "" if meeting.held_at == datetime.fromisoformat(str(notice.data["held_at"])) else "moved"


def retire_outdated_notices(tx: Transaction, decision: Decision) -> None:
    """Mark each notice whose meeting has changed. It stays marked even if the meeting is moved back."""
    for notice in tx.status_messages(decision.id, NOTICE):
        if "change" not in notice.data and (change := find_meeting_change(tx, decision, notice)):
            data = {**notice.data, "change": change}
            tx.post(
                NOTICE, body=decision.body, to=notice.to, key=notice.key, decision=decision.id, data=data, share=True
            )
