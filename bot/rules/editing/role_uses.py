"""Find the rules that name a role or an organisation, so that a new list leaves none of them without it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.editing.questions import UnfitAnswerError, put

if TYPE_CHECKING:
    from collections.abc import Iterator

    from bot.rules.editing.questions import Data, Source

TASK_KEYS = ("owner", "to", "also", "with_seats")
_NOT_RULES = ("seats", "organisations", "attendees", "blanks", "titles")


def find_named(data: Data, *keys: str) -> set[str]:
    """Return the IDs that any rule has under these keys."""
    return set(_list_ids([rule for name, rule in data.items() if name not in _NOT_RULES], keys))


def _list_ids(node: object, keys: tuple[str, ...], key: str = "") -> Iterator[str]:
    if isinstance(node, dict):
        for name, child in node.items():
            yield from _list_ids(child, keys, name)
    elif isinstance(node, list):
        for child in node:
            yield from _list_ids(child, keys, key)
    elif isinstance(node, str) and key in keys:
        yield node


def check_named_roles(source: Source) -> None:
    """Refuse to remove a role that a rule names, or to give several people a role that has one person's tasks."""
    kept = {seat["id"]: seat for seat in source.data["seats"]}
    named = find_named(source.data, "seats")
    owners = find_named(source.data, "owner", "with_seats") - {"member", "members", "voting-member"}
    for seat in source.terms.seats:
        if seat.role in named and seat.role not in kept:
            raise UnfitAnswerError("voters", "named-in-rule", line=str(seat.shown_title))
    for name, entry in kept.items():
        if name in owners and (entry.get("number") or 1) > 1:
            question = "voters" if entry.get("votes", True) else "voteless"
            raise UnfitAnswerError(question, "role-has-tasks", line=entry["title"])


def drop_empty_organisations(source: Source) -> None:
    """Remove each organisation whose last role has gone. Refuse if a rule names it."""
    data = source.data
    gone = {name for seat in source.terms.seats for name in seat.organisations}
    gone -= {name for seat in data["seats"] for name in seat.get("organisations", ())}
    for why, rules in (("role-in-quorum", data["quorum"]), ("named-in-rule", data)):
        if needed := gone & find_named(rules, "organisations"):
            raise UnfitAnswerError("voters", why, line=str(source.terms.organisations[min(needed)]))
    gone -= {entry.get("organisation") for entry in data.get("attendees", ())}
    put(data, "organisations", [entry for entry in data.get("organisations", ()) if entry["id"] not in gone])
