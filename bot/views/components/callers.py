"""Name the people who may call a meeting."""

from __future__ import annotations

from bot.text import Words, own

MAX_NAMES = 4


def name_callers(callers: tuple[str, ...], words: Words) -> str:
    """Join the names with "or". Some terms let every member call a meeting, so a long list is cut short."""
    names = [own(name, 60) for name in callers[:MAX_NAMES]]
    if len(callers) > MAX_NAMES:
        names.append(words.say("task-people-more", count=len(callers) - MAX_NAMES))
    return words.listing(names, of_choices=True)
