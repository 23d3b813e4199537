"""Name the people who may call a meeting."""

from __future__ import annotations

from bot.rules.terms.parts import Terms
from bot.text import Words, body_words, own

MAX_NAMES = 4


def name_callers(callers: tuple[str, ...], words: Words) -> str:
    """Join the names with "or". Some terms let every member call a meeting, so a long list is cut short."""
    names = [own(name, 60) for name in callers[:MAX_NAMES]]
    if len(callers) > MAX_NAMES:
        names.append(words.say("task-people-more", count=len(callers) - MAX_NAMES))
    return words.listing(names, of_choices=True)


def add_capacity(name: str, officer: str, terms: Terms, words: Words) -> str:
    """Say whose deputy someone was, if they acted for an absent officer. `officer` is a name as it is stored."""
    if not officer:
        return name
    return words.say("correct-deputy-for", who=name, member=own(officer, 100), **body_words(terms))
