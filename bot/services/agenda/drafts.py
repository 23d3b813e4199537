"""Move what people have typed in "Run meeting" into the items' notes, whether or not their screens are still open."""

from __future__ import annotations

from dataclasses import replace
from enum import Enum, auto
from typing import TYPE_CHECKING

from bot.rules.parsing.notes import clean_notes
from bot.services.agenda.notes import check_notes, is_joined, merge_notes, store_note
from bot.services.agenda.order import is_listed
from bot.services.people.at_meeting import unfit_at
from bot.services.people.confidence import is_item_hidden
from bot.services.people.meeting_messages import tell_at
from storage.facts import MinutesState, SittingState

if TYPE_CHECKING:
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts.note_drafts import NoteDraft
    from storage.transaction import Transaction


class Saving(Enum):
    SAVED = auto()
    JOINED = auto()
    """Someone else had written notes too, and both versions were kept."""
    REFUSED = auto()


def save_meeting_drafts(tx: Transaction, meeting: MeetingFacts) -> None:
    """Save everyone's notes. A draft that can't be saved is kept, and its author is told how to get it back.

    Each draft remembers what was saved, so that an author who goes on typing replaces those words.
    """
    for draft in tx.note_drafts_at(meeting.meeting.id):
        if draft.typed == draft.base:
            continue
        if save_draft(tx, meeting, draft) is Saving.REFUSED:
            tell_at(tx, "notes-unsaved", meeting, draft.person, f"{draft.meeting}:{draft.item}:{draft.stamp}")
        else:
            tx.put_note_draft(replace(draft, saved=draft.typed))


def save_draft(tx: Transaction, meeting: MeetingFacts, draft: NoteDraft) -> Saving:
    """Merge a draft into its item's notes, if its author may write them. Its motion is left alone."""
    item = tx.item(draft.item) if draft.item else next(filter(is_listed, tx.items(draft.meeting)), None)
    if draft.typed == draft.base or (item is not None and _is_overtaken(draft, item.note)):
        return Saving.SAVED
    if item is None or item.meeting != draft.meeting or not can_write_notes(tx, meeting, item.id, draft.person):
        return Saving.REFUSED
    notes = merge_notes(draft.base, draft.typed, str(item.note))
    if check_notes(notes) is not None:
        return Saving.REFUSED
    store_note(tx, item, notes, author=draft.person)
    return Saving.JOINED if is_joined(notes, draft.typed, item.note) else Saving.SAVED


def can_write_notes(tx: Transaction, meeting: MeetingFacts, item: str, person: str) -> bool:
    """Return whether a person can change an item's notes without making a correction to the minutes."""
    act = "minutes-noting" if meeting.sitting.state is SittingState.CLOSED else "item"
    is_unsent = meeting.sitting.minutes is MinutesState.NONE
    return is_unsent and unfit_at(tx, act, meeting, person) is None and not is_item_hidden(tx, item, person)


def _is_overtaken(draft: NoteDraft, stored: str) -> bool:
    """Return whether the draft's text has been saved since. Slack can report typing after the press that saved it."""
    return stored != clean_notes(draft.base) and clean_notes(draft.typed) in stored


def forget_notes(tx: Transaction, draft: NoteDraft) -> None:
    """Drop a draft's notes, and keep its motion."""
    store_draft(tx, replace(draft, shown="", typed="", saved=None))


def forget_motions(tx: Transaction, meeting: str, item: str) -> None:
    """Drop the motions and votes that were being entered under an item, because one has been submitted."""
    for draft in tx.note_drafts_at(meeting):
        if draft.item == item and (draft.motion_text is not None or draft.hands is not None):
            store_draft(tx, replace(draft, motion_text=None, motion_cost=None, hands=None))


def store_draft(tx: Transaction, draft: NoteDraft) -> None:
    if draft.has_notes or draft.motion_text is not None or draft.hands is not None:
        tx.put_note_draft(draft)
    else:
        tx.delete_note_draft(draft.person, draft.meeting, draft.item)
