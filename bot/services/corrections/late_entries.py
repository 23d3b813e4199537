"""Correct a meeting that is still open, when an interest or someone's attendance was entered out of turn."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Refusal
from bot.services.common.refusals import refuse_unknown
from bot.services.corrections.applying import preview_corrections
from bot.services.corrections.checks import check_seat_can_pass
from bot.services.corrections.drafts import CorrectionsSaved, Drafted, build_draft, list_missing, store_draft
from bot.services.corrections.interests import list_declared
from bot.services.corrections.waiting import enter_corrections
from bot.services.people.at_meeting import load_meeting, unfit_at
from bot.services.people.confidence import is_item_hidden
from bot.services.people.meeting_refusals import refuse_at
from bot.services.record.ratification_roll import load_as_held
from storage.facts.record_corrections import InterestChange, RecordCorrection

if TYPE_CHECKING:
    from bot.services.common.fields import FieldErrors
    from bot.services.minutes.stored import StoreCopies
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import Act
    from storage.facts.record_corrections import Change, Preview
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class BackdateInterest:
    """`person` stood back from the whole item, although their interest was entered after its decision."""

    act: Act
    item: str
    person: str
    reason: str = ""


def backdate_interest(
    tx: Transaction, command: BackdateInterest, store_copies: StoreCopies | None = None
) -> CorrectionsSaved | Drafted | Refusal | FieldErrors:
    """Count an item's motions again without a member who is ruled out of it.

    If that needs the vote of a deputy who took their place, it is only drafted until that vote is given.
    """
    item = tx.item(command.item)
    meeting = load_meeting(tx, item.meeting) if item else None
    if item is None or meeting is None or is_item_hidden(tx, item.id, tx.act.person):
        return refuse_unknown("no-such-meeting-here")
    if finding := unfit_at(tx, "item", meeting, tx.act.person):
        return refuse_at(tx, "item", finding, meeting)
    ruling = next((entry.ruling for entry in list_declared(tx, item, command.person)), None)
    if ruling is None or not ruling.recuses:
        return refuse_unknown("step-changed")
    change = InterestChange(item=item.id, person=command.person, ruling=ruling)
    if finding := check_seat_can_pass(tx, meeting, change):
        return refuse_at(tx, "item", finding, meeting)
    draft = _make_draft(tx, meeting, change, command.reason)
    if list_missing(tx, _preview(tx, meeting, [draft]), tx.act.person):
        return store_draft(tx, load_as_held(tx, meeting.meeting), change, {})
    return CorrectionsSaved(meeting=item.meeting, is_waiting=enter_corrections(tx, meeting, [draft], store_copies))


def _preview(tx: Transaction, meeting: MeetingFacts, drafts: list[RecordCorrection]) -> Preview:
    for draft in drafts:
        tx.add(draft)
    preview = preview_corrections(tx, meeting.meeting, drafts)
    for draft in drafts:
        tx.delete_draft_correction(draft.id)
    return preview


def _make_draft(tx: Transaction, meeting: MeetingFacts, change: Change, reason: str) -> RecordCorrection:
    return replace(build_draft(tx, meeting.meeting, change), reason=reason)
