"""Reopen a meeting that was closed too early."""

from dataclasses import dataclass

from bot.rules.facts.findings import Finding, Refusal
from bot.services.agenda.sub_items import store_headings
from bot.services.checks.fields import FieldErrors, check_words, clean_text
from bot.services.checks.permissions import not_met
from bot.services.corrections.confirming import list_waiting
from bot.services.corrections.drafts import load_for_correction
from bot.services.minutes.corrections import WORDS_LIMIT
from bot.services.minutes.write_ups import reopen_refused_items
from bot.services.participants.meeting_facts import MeetingFacts, list_held
from bot.services.participants.meeting_roles import unsettled
from bot.services.shared_writes.meeting_messages import announce_at
from bot.services.shared_writes.refusals import refuse_at
from bot.services.shared_writes.sittings import change
from storage.facts import Act, MinutesState, SittingState
from storage.facts.record_corrections import CorrectionState
from storage.queries.inbox import service_result
from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class ReopenMeeting:
    act: Act
    meeting: str
    reason: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class MeetingReopened:
    meeting: str


def check_reopening(tx: Transaction, meeting: MeetingFacts) -> Finding | None:
    """Return why a closed meeting can't be reopened, or None. A later meeting has taken up what it left."""
    held = meeting.meeting
    current = tx.meeting(tx.sitting_now(held.body) or "")
    later = current or next((other for other in list_held(tx, held.body) if other.held_at > held.held_at), None)
    if later is not None:
        return not_met(meeting.terms, "reopening-overtaken", "meeting", held_at=later.held_at.isoformat())
    return not_met(meeting.terms, "corrections-waiting", "minutes") if list_waiting(tx, held.id) else None


def reopen_meeting(tx: Transaction, command: ReopenMeeting) -> MeetingReopened | Refusal | FieldErrors:
    """Put a meeting in progress again. Its results stand, no casting vote comes back, and a sent draft is recalled."""
    meeting = load_for_correction(tx, command.meeting)
    if isinstance(meeting, Refusal):
        return meeting
    if (finding := check_reopening(tx, meeting)) is not None:
        return refuse_at(tx, "minutes-noting", finding, meeting)
    reason = clean_text(command.reason, lines=True)
    if (error := check_words(reason, name="reason", limit=WORDS_LIMIT)) is not None:
        return FieldErrors(errors={"reason": error})
    for draft in tx.record_corrections(command.meeting, CorrectionState.DRAFT):
        tx.delete_draft_correction(draft.id)
    reopen_refused_items(tx, meeting.meeting)
    left = unsettled(tx.items(command.meeting))
    opened = {"state": SittingState.SITTING, "closed_at": None, "reopened_at": tx.now(), "financial_log": None}
    meeting = change(tx, meeting, **opened, minutes=MinutesState.NONE, item=left[0].id if left else "")
    tx.log(meeting.body.id, "slack:meeting:reopened", {"meeting": command.meeting, "reason": tx.text(reason)})
    store_headings(tx, command.meeting)  # It may have closed before headings were stored.
    announce_at(tx, "meeting-reopened", meeting, tx.new_id(), by=tx.act.person)
    return MeetingReopened(meeting=command.meeting)
