"""Keep the notice of a meeting's ratifications true when the meeting is moved, cancelled or due to start."""

from collections.abc import Iterator
from datetime import datetime

from bot.rules.facts.findings import Result, Waiting
from bot.services.results.denials import ratified_since
from bot.services.results.outcomes import ended
from bot.services.results.ratification_meetings import LOOKED_THROUGH
from bot.services.shared_writes.messages import refresh_result
from storage.facts import Decision, DecisionState, ItemKind, Meeting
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
            update_notice(tx, decision, notice, change=change)


def update_notice(tx: Transaction, decision: Decision, notice: StatusMessage, **changes: object) -> None:
    data = {**notice.data, **changes}
    if data != notice.data:
        tx.post(NOTICE, body=decision.body, to=notice.to, key=notice.key, decision=decision.id, data=data, share=True)


def list_current_notices(tx: Transaction, meeting: Meeting) -> Iterator[tuple[Decision, StatusMessage]]:
    """Yield each notice that was given for a meeting's present date, with the decision under which it is stored."""
    for item in tx.items(meeting.id):
        if item.kind is ItemKind.RATIFICATION and (decision := tx.decision(item.decision)):
            for notice in tx.status_messages(decision.id, NOTICE):
                if notice.data.get("meeting") == meeting.id and not find_meeting_change(tx, decision, notice):
                    yield decision, notice


def name_next_meeting(tx: Transaction, body: str) -> None:
    """Refresh each result that names the next meeting, after a meeting was called, moved, cancelled or closed."""
    for decision in tx.decisions(body=body, state=DecisionState.CLOSED, limit=LOOKED_THROUGH):
        outcome = ended(tx, decision)
        waits = outcome is not None and Waiting.RATIFICATION in outcome.waiting_for
        if waits and ratified_since(tx, decision) is None:
            refresh_result(tx, decision)
            retire_outdated_notices(tx, decision)
        elif outcome is not None and outcome.result is Result.INQUORATE:
            tx.changed(decision=decision.id)
