"""Find which draft a waiting approval of minutes would make final. It can be amended until that is confirmed."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.services.record.draft_updates import list_draft_updates
from bot.services.record.meeting_entries import find_entry
from storage.facts.meeting_entries import EntryKind

if TYPE_CHECKING:
    from storage.facts import Meeting
    from storage.facts.meeting_entries import MeetingEntry
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class DraftToApprove:
    number: int
    amendment: str = ""
    """Names the text, if it has changed since the approval was recorded. A confirmation must then include this name."""


def find_draft_to_approve(tx: Transaction, entry: MeetingEntry) -> DraftToApprove | None:
    """Return None unless the entry approves a draft that was written in Quorate."""
    meeting = tx.meeting(entry.about) if entry.kind is EntryKind.MINUTES else None
    if meeting is None or meeting.earlier or (sitting := tx.sitting(meeting.id)) is None:
        return None
    accepted = [correction.at for correction in tx.corrections(meeting.id) if correction.taken]
    changed_at = max(filter(None, (*accepted, sitting.reopened_at, sitting.minutes_sent_at)), default=entry.at)
    number = len(accepted) + 1
    amendment = f"{entry.id}:{number}:{changed_at.timestamp():.0f}" if changed_at > entry.at else ""
    return DraftToApprove(number=number + len(list_draft_updates(tx, sitting)), amendment=amendment)


def refresh_approval_requests(tx: Transaction, amended: Meeting) -> None:
    """Update any request to confirm the approval of these minutes. It belongs to the meeting that approved them."""
    for later in tx.meetings(amended.body, after=amended.held_at):
        if find_entry(tx, later, amended.id) is not None:
            tx.changed(meeting=later.id)
