"""Count a meeting's ratifications again if its write-up starts with other members than were reported for them."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.corrections.applying import preview_corrections
from bot.services.corrections.drafts import build_draft
from bot.services.corrections.ratifications import list_questions
from bot.services.corrections.waiting import enter_corrections
from bot.services.record.ratification_roll import load_as_held

if TYPE_CHECKING:
    from collections.abc import Sequence

    from storage.facts import Meeting
    from storage.facts.record_corrections import AttendanceChange
    from storage.transaction import Transaction


def correct_opening_list(tx: Transaction, held: Meeting, changes: Sequence[AttendanceChange]) -> None:
    """Apply the changes as a correction, unless that would need a missing vote or anyone else's word."""
    meeting = load_as_held(tx, held)
    if not changes or not any(question.answer for question in list_questions(tx, meeting)):
        return
    drafts = [build_draft(tx, held, change) for change in changes]
    for draft in drafts:
        tx.add(draft)
    preview = preview_corrections(tx, held, drafts)
    if preview.missing or preview.set_aside or preview.needs_second_person:
        for draft in drafts:
            tx.delete_draft_correction(draft.id)
    else:
        enter_corrections(tx, meeting, drafts, None, preview)
