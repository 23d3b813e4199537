"""Follow a correction that takes away, or gives back, the quorum of a meeting's approval of earlier minutes.

Their text stays fixed, but they go to the next meeting to be approved again.
"""

from dataclasses import replace
from datetime import datetime

from bot.services.agenda.automatic_items import return_minutes_to_agenda
from bot.services.corrections.meeting_record import load_timeline
from bot.services.meetings.quorum import quorum_at
from bot.services.minutes.minutes import date_by_valid_approval, mark_approval, record_approval
from bot.services.minutes.stored import StoreCopies
from bot.services.participants.meeting_facts import MeetingFacts
from bot.services.participants.meeting_roles import load_meeting
from bot.services.results.meeting_records import find_approval, find_entry
from bot.services.results.roll import load_as_held, take_roll
from storage.facts import ItemKind, Meeting
from storage.facts.record_corrections import ApprovalEffect
from storage.transaction import Transaction


def list_changed_approvals(tx: Transaction, held: Meeting) -> tuple[ApprovalEffect, ...]:
    """Count the quorum again for each approval of minutes, and return those that are on record the other way."""
    items = (item for item in tx.items(held.id) if item.kind is ItemKind.MINUTES)
    approved = {item.id: tx.sitting(item.decision) for item in items if find_approval(tx, item) is not None}
    moments = load_timeline(tx, load_as_held(tx, held)).moments if approved else ()
    effects = []
    for item, at in {item: at for at, item in moments}.items():
        if (earlier := approved.get(item)) is not None:
            is_quorate = _was_quorate(tx, held, at)
            if is_quorate == earlier.is_approval_void(held.id):
                effects.append(ApprovalEffect(minutes=earlier.meeting, is_quorate=is_quorate))
    return tuple(effects)


def _was_quorate(tx: Transaction, held: Meeting, at: datetime) -> bool:
    """A nominee who has yet to be confirmed counts, because an approval that depends on them waits."""
    meeting = replace(load_as_held(tx, held, at), nominee_answers=(True, None))
    return quorum_at(meeting.terms, meeting, record=take_roll(tx, meeting).to_record()).met is not False


def follow_approval(
    tx: Transaction, approving: MeetingFacts, effect: ApprovalEffect, store_copies: StoreCopies | None
) -> None:
    earlier, ident = load_meeting(tx, effect.minutes), approving.meeting.id
    items = (item for item in tx.items(ident) if (item.kind, item.decision) == (ItemKind.MINUTES, effect.minutes))
    approval = next(filter(None, (find_approval(tx, item) for item in items)), None)
    if earlier is None or approval is None:
        raise LookupError(effect.minutes)
    if not effect.is_quorate:
        earlier = mark_approval(tx, earlier, ident, is_valid=False, is_outside=approval.is_outside)
        tx.log(earlier.body.id, "slack:minutes:approval-voided", {"meeting": effect.minutes, "by_meeting": ident})
        date_by_valid_approval(tx, earlier, store_copies)  # Another meeting may have approved them too.
        return_minutes_to_agenda(tx, approving)
    elif (entry := find_entry(tx, approving.meeting, effect.minutes)) is not None and entry.is_correct is None:
        mark_approval(tx, earlier, ident, is_valid=None, is_outside=approval.is_outside)
    else:
        record_approval(tx, earlier, approving, store_copies, is_outside=approval.is_outside)
    tx.changed(meeting=effect.minutes)
