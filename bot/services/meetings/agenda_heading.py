"""Give a meeting a name and opening words, which head its agenda and minutes."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Refusal
from bot.services.agenda.agreement import note_edit
from bot.services.common.fields import FieldErrors, check_words, clean_text, wrong_fields
from bot.services.meetings.agenda_editing import AgendaEdited, load_editable
from bot.services.people.sitting_changes import change
from storage.facts import Act

if TYPE_CHECKING:
    from storage.transaction import Transaction

NAME_LIMIT, OPENING_LIMIT = 100, 1500


@dataclass(frozen=True, slots=True, kw_only=True)
class EditHeading:
    """An empty field removes what the meeting had."""

    act: Act
    meeting: str
    name: str = ""
    opening_words: str = ""


def edit_heading(tx: Transaction, command: EditHeading) -> AgendaEdited | Refusal | FieldErrors:
    meeting = load_editable(tx, command.meeting)
    if isinstance(meeting, Refusal):
        return meeting
    name, opening = clean_text(command.name), clean_text(command.opening_words, lines=True)
    errors = {
        "name": check_words(name, name="text", limit=NAME_LIMIT, required=False),
        "opening_words": check_words(opening, name="text", limit=OPENING_LIMIT, required=False),
    }
    if (error := wrong_fields(errors)) is not None:
        return error
    if (name, opening) != (meeting.sitting.name or "", meeting.sitting.opening_words or ""):
        note_edit(tx, change(tx, meeting, name=name or None, opening_words=opening or None))
        texts = {key: tx.text(text) if text else None for key, text in (("title", name), ("words", opening))}
        tx.log(meeting.body.id, "slack:agenda:heading-edited", {"meeting": command.meeting, **texts})
    return AgendaEdited(meeting=command.meeting)
