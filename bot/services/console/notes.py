"""Save the notes for an item's minutes during a meeting, when two people may be typing them."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Refusal
from bot.services.agenda.drafts import forget_notes
from bot.services.agenda.notes import check_notes, is_joined, merge_notes, store_note
from bot.services.common.fields import FieldErrors
from bot.services.common.refusals import refuse_unknown
from bot.services.console.note_drafts import find_draft
from bot.services.minutes.corrections import AmendNotes, NotesAmended, amend_notes
from bot.services.people.at_meeting import load_meeting, unfit_at
from bot.services.people.confidence import is_item_hidden
from bot.services.people.meeting_refusals import refuse_at
from storage.facts import Act, SittingState

if TYPE_CHECKING:
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveNotes:
    """`shown` is the field's text when it was rendered, and `typed` is its text now."""

    act: Act
    item: str
    shown: str
    typed: str


def save_notes(tx: Transaction, command: SaveNotes) -> NotesAmended | Refusal | FieldErrors:
    """Merge the typed notes into an item's stored notes, and save them.

    Notes can still be saved after someone else has closed the meeting, until the draft minutes are sent.
    """
    item = tx.item(command.item)
    meeting = load_meeting(tx, item.meeting) if item else None
    item = tx.item(command.item)  # Read it again under the meeting's lock.
    if item is None or meeting is None or is_item_hidden(tx, item.id, command.act.person):
        return refuse_unknown("no-such-meeting-here")
    draft = find_draft(tx, command.act.person, item.meeting, item.id)
    base = draft.base if draft is not None and draft.shown == command.shown else command.shown
    notes = merge_notes(base, command.typed, str(item.note))
    if (error := check_notes(notes)) is not None:
        return FieldErrors(errors={"note": error})
    result: NotesAmended | Refusal | FieldErrors
    if meeting.sitting.state is SittingState.CLOSED:
        typed, shown = {item.id: command.typed}, {f"note.{item.id}": base}
        result = amend_notes(tx, AmendNotes(act=command.act, meeting=item.meeting, notes=typed, shown=shown))
    elif (finding := unfit_at(tx, "item", meeting, command.act.person)) is not None:
        result = refuse_at(tx, "item", finding, meeting)
    else:
        has_joined = is_joined(notes, command.typed, item.note)
        result = NotesAmended(
            meeting=item.meeting, changed=int(store_note(tx, item, notes)), has_joined_notes=has_joined
        )
    if draft is not None and isinstance(result, NotesAmended):
        forget_notes(tx, draft)
    return result
