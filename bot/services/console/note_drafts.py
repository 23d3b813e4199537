"""Keep notes as they are typed, because Slack does not say what a screen held when it was closed.

A draft is overwritten in place and is no part of the record, so the audit log gets one entry however long the typing.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.services.agenda.notes import list_added_lines
from bot.services.agenda.order import is_listed
from bot.services.common.fields import clean_text
from bot.services.console.notes import SaveNotes, save_notes
from bot.services.minutes.corrections import NotesAmended
from bot.services.people.at_meeting import load_meeting
from storage.facts import Act, SittingState
from storage.facts.note_drafts import NoteDraft

if TYPE_CHECKING:
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class KeepDraft:
    """`item` is empty before the meeting starts. `shown` and `typed` are as in `SaveNotes`."""

    act: Act
    meeting: str
    item: str
    shown: str
    typed: str


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveDrafts:
    act: Act


@dataclass(frozen=True, slots=True, kw_only=True)
class DraftsSaved:
    has_joined_notes: bool = False
    refused: tuple[str, ...] = ()
    """What the person had added in each draft that could not be saved."""


def keep_draft(tx: Transaction, command: KeepDraft) -> None:
    """Replace the person's draft for an item, unless Slack has already delivered a later one."""
    person, stamp = command.act.person, command.act.action_ts
    if load_meeting(tx, command.meeting) is None:
        return
    earlier = find_draft(tx, person, command.meeting, command.item)
    if stamp and earlier is not None and stamp < earlier.stamp:
        return
    if command.typed == command.shown:
        tx.delete_note_draft(person, command.meeting, command.item)
        return
    tx.put_note_draft(
        NoteDraft(
            team=tx.team,
            person=person,
            meeting=command.meeting,
            item=command.item,
            stamp=stamp,
            shown=command.shown,
            typed=command.typed,
        )
    )


def find_draft(tx: Transaction, person: str, meeting: str, item: str) -> NoteDraft | None:
    return next((draft for draft in tx.note_drafts(person) if (draft.meeting, draft.item) == (meeting, item)), None)


def has_drafts(tx: Transaction, query: SaveDrafts) -> bool:
    return bool(tx.note_drafts(query.act.person))


def save_drafts(tx: Transaction, command: SaveDrafts) -> DraftsSaved:
    """Move the person's drafts into their items' notes. A draft for a meeting that has not started waits."""
    person, has_joined, refused = command.act.person, False, []
    for listed in tx.note_drafts(person):
        meeting = load_meeting(tx, listed.meeting)
        draft = find_draft(tx, person, listed.meeting, listed.item)  # Read it again under the meeting's lock.
        if draft is None or (meeting is not None and meeting.sitting.state is SittingState.CALLED):
            continue
        tx.delete_note_draft(person, draft.meeting, draft.item)
        item = tx.item(draft.item) if draft.item else next(filter(is_listed, tx.items(draft.meeting)), None)
        if item is not None and _is_overtaken(draft, item.note):
            continue
        save = SaveNotes(act=command.act, item=item.id if item else "", shown=draft.shown, typed=draft.typed)
        if isinstance(result := save_notes(tx, save), NotesAmended):
            has_joined |= result.has_joined_notes
        elif added := list_added_lines(draft.shown, draft.typed):
            refused.append("\n".join(added))
    return DraftsSaved(has_joined_notes=has_joined, refused=tuple(refused))


def _is_overtaken(draft: NoteDraft, stored: str) -> bool:
    """Return whether the draft's text has been saved since. Slack can report typing after the press that saved it."""
    return stored != clean_text(draft.shown, lines=True) and clean_text(draft.typed, lines=True) in stored
