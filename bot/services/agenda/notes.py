"""Combine what someone typed with an item's saved notes, so that only text that they saw can be replaced."""

from __future__ import annotations

from collections import Counter
from typing import TYPE_CHECKING

from bot.rules.parsing.notes import clean_notes
from bot.rules.terms.titles import Title, elsewhere_of
from bot.services.common.fields import check_words

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.rules.facts.findings import Finding
    from storage.facts import AgendaItem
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
