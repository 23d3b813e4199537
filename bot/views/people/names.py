"""Names in private messages about deputies and proxies: in full at first, and then by first name."""

from __future__ import annotations

from bot.services.people.names import TITLES
from bot.text import own, person

MAX_NAME = 60


def name_both_ways(person_id: str, name: str) -> tuple[str, str]:
    """Return someone's full name and first name. Both are a mention if the name is unknown."""
    full = own(name, MAX_NAME)
    if not full:
        return person(person_id), person(person_id)
    parts = [part for part in full.split() if part.rstrip(".").casefold() not in TITLES]
    return full, parts[0] if len(parts) > 1 else full
