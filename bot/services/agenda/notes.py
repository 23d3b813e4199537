"""Save the notes on an agenda item, including what people have typed in "Run meeting" and not yet saved.

Typed text is combined with the saved notes, so that only text that its author saw can be replaced.
"""

from collections import Counter
from collections.abc import Mapping
from dataclasses import replace
from enum import Enum, auto

from bot.rules.facts.findings import Finding
from bot.rules.parsing.text import clean_notes
from bot.rules.terms.titles import Title, elsewhere_of
from bot.services.agenda.order import is_listed
from bot.services.checks.fields import check_words
from bot.services.participants.confidentiality import is_item_hidden
from bot.services.participants.meeting_facts import MeetingFacts
from bot.services.participants.meeting_roles import unfit_at
from bot.services.shared_writes.meeting_messages import tell_at
from storage.facts import AgendaItem, MinutesState, SittingState
from storage.facts.note_drafts import NoteDraft
from storage.transaction import Transaction

NOTE_LIMIT = 20_000


def check_notes(notes: str) -> Finding | None:
    return check_words(clean_notes(notes), name="note", limit=NOTE_LIMIT, required=False)


def merge_notes(shown: str, typed: str, stored: str) -> str:
    """Apply one person's changes to the stored notes, line by line, keeping what anyone else has written since."""
    shown, typed = (clean_notes(text) for text in (shown, typed))
    if stored == shown or (stored.startswith(shown) and typed.startswith(stored)):
        return typed
    before, after, current = (Counter(text.splitlines()) for text in (shown, typed, stored))
    retained = _drop_lines(stored, before - after - (before - current))
    return clean_notes("\n".join([*retained, *_drop_lines(typed, before | current)]))


def list_added_lines(shown: str, typed: str) -> list[str]:
    """Return the lines that a person has written or changed."""
    return _drop_lines(clean_notes(typed), Counter(clean_notes(shown).splitlines()))


def _drop_lines(text: str, unwanted: Counter[str]) -> list[str]:
    """Return a text's lines, less each unwanted one as often as it is counted. A blank line goes with the next."""
    lines, left, gap = [], unwanted.copy(), []
    for line in text.splitlines():
        if not line:
            gap = [line]
            continue
        lines += [] if left[line] > 0 else [*gap, line]
        left[line] -= 1
        gap = []
    return lines


def is_joined(merged: str, typed: str, stored: str) -> bool:
    """Return whether a merge produced notes that neither person wrote, which someone should therefore check."""
    return merged not in (clean_notes(typed), stored)


def store_note(
    tx: Transaction, item: AgendaItem, text: str, elsewhere: Mapping[str, str] | None = None, *, author: str = ""
) -> bool:
    """Store and log an item's note if it has changed in any language, and return whether it has.

    The log names `author` if that is not the person who is acting.
    """
    note = build_note(item.note, text, elsewhere)
    translations = elsewhere_of(note)
    if note == item.note and translations == elsewhere_of(item.note):
        return False
    tx.update_item(item.id, note=note)
    data: dict[str, object] = {"meeting": item.meeting, "item": item.id, "note": tx.text(note) if note else None}
    if translations:
        data["elsewhere"] = {language: tx.text(words) for language, words in translations.items()}
    if author not in ("", tx.act.person):
        data["typed_by"] = author
    tx.log(item.body, "slack:minutes:note-amended", data)
    return True


def build_note(before: str, entered: str, elsewhere: Mapping[str, str] | None = None) -> Title:
    """Return the new note, with the translations in `elsewhere` and any others that it had.

    If only a translation has any words, that becomes the note.
    """
    typed = {**elsewhere_of(before), **(elsewhere or {})}
    translations = {language: text for language in typed if (text := clean_notes(typed[language]))}
    words = clean_notes(entered)
    if translations and not words:
        words = translations.pop(min(translations))
    return Title(words, translations)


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
