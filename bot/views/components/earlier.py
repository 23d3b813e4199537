"""The mark of what was recorded before a body had Quorate."""

from __future__ import annotations

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from bot.text import Words


def marked(said: str, earlier: object, words: Words) -> str:
    """What is said of something, with the mark where it was recorded before. `earlier`: whether it was."""
    return words.say("recorded-before", said=said) if earlier else said
