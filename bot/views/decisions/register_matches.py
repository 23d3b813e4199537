"""Tell an officer whose entries in the register of interests match some business."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.text import own
from bot.views.decisions.layout import MAX_NAME

if TYPE_CHECKING:
    from collections.abc import Sequence

    from bot.services.interests.undeclared import RegisterMatch
    from bot.text import Words

MAX_MATCHES = 8


def describe_matches(matches: Sequence[RegisterMatch], words: Words) -> str:
    """Name each person with the organisation, or return "". Never put this in a notification's text."""
    entries = [
        words.say("register-match", name=own(match.name, MAX_NAME), organisation=own(match.organisation, MAX_NAME))
        for match in matches
    ]
    if len(entries) > MAX_MATCHES:
        entries[MAX_MATCHES - 1 :] = [words.say("console-others", count=len(entries) - MAX_MATCHES + 1)]
    return words.say("register-matches", entries=words.listing(entries)) if entries else ""
