"""Tell an officer whose role, or entry in the register of interests, matches some business."""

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
    """Name each person, with any organisation, or return "". Never put this in a notification's text."""
    registered = [_name_match(match, words) for match in matches if not match.is_by_role]
    representatives = [_name_match(match, words) for match in matches if match.is_by_role]
    lines = (
        words.say(key, entries=_list_first(entries, words))
        for key, entries in (("register-matches", registered), ("contractor-matches", representatives))
        if entries
    )
    return " ".join(lines)


def _name_match(match: RegisterMatch, words: Words) -> str:
    name = own(match.name, MAX_NAME)
    if not match.organisation:
        return name
    return words.say("register-match", name=name, organisation=own(match.organisation, MAX_NAME))


def _list_first(entries: list[str], words: Words) -> str:
    if len(entries) > MAX_MATCHES:
        entries = [*entries[: MAX_MATCHES - 1], words.say("console-others", count=len(entries) - MAX_MATCHES + 1)]
    return words.listing(entries)
