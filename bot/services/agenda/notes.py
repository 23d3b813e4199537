"""Combine what someone typed with an item's saved notes, so that only text that they saw can be replaced."""

from __future__ import annotations

from bot.services.common.fields import clean_text

NOTE_LIMIT = 1500


def merge_notes(shown: str, typed: str, stored: str) -> str:
    """Apply one person's changes to the stored notes, line by line, keeping what anyone else has written since."""
    shown, typed = (clean_text(text, lines=True) for text in (shown, typed))
    if stored == shown or (stored.startswith(shown) and typed.startswith(stored)):
        return typed
    before, after, current = shown.splitlines(), typed.splitlines(), stored.splitlines()
    retained = [line for line in current if line in after or line not in before]
    return "\n".join([*retained, *(line for line in after if line not in before and line not in current)])


def is_joined(merged: str, typed: str, stored: str) -> bool:
    """Return whether a merge produced notes that neither person wrote, which someone should therefore check."""
    return merged not in (clean_text(typed, lines=True), stored)
