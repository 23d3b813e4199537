"""Say whom people represent, in the papers of a committee whose votes belong to organisations."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.text import title_of

if TYPE_CHECKING:
    from bot.rules.terms.parts import Terms
    from bot.text import Words


def list_represented(terms: Terms, place: str, words: Words) -> list[str]:
    """Name the organisations of a member's or attendee's role. There are none unless organisations vote."""
    if terms.ballots.unit != "organisation":
        return []
    seat = terms.seat_by_id.get(place)
    names = seat.organisations if seat else [entry.organisation for entry in terms.attendees if entry.id == place]
    return [words.called(title_of(terms, name)) for name in names if name]


def describe_representation(terms: Terms, place: str, words: Words) -> list[str]:
    """Return the details that follow a name in the attendance list: whom they represent, and if they have no vote."""
    names = list_represented(terms, place, words)
    details = [words.say("minute-representing", organisations=words.listing(names))] if names else []
    if terms.ballots.unit == "organisation" and place in terms.seat_ids and place not in terms.voters:
        details.append(words.say("minute-non-voting"))
    return details
