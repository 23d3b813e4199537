"""Say whom people represent, in the papers of a committee whose votes belong to organisations."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.decision.franchise import combine_votes
from bot.rules.facts.record import Choice
from bot.text import title_of

if TYPE_CHECKING:
    from collections.abc import Sequence

    from bot.rules.terms.parts import Terms
    from bot.text import Words


def list_represented(terms: Terms, place: str, words: Words) -> list[str]:
    """Name the organisations of a member's or attendee's role. There are none unless organisations vote."""
    if terms.ballots.unit != "organisation":
        return []
    seat = terms.seat_by_id.get(place)
    names = seat.organisations if seat else [entry.organisation for entry in terms.attendees if entry.id == place]
    return [words.called(title_of(terms, name)) for name in names if name]


def describe_representation(terms: Terms, place: str, words: Words, *, is_present: bool = True) -> list[str]:
    """Return the details that follow a name in the attendance list: whom they represent, and if they have no vote."""
    names = list_represented(terms, place, words)
    details = [words.listing(names)] if names else []
    if names and is_present:
        details = [words.say("minute-representing", organisations=details[0])]
    if terms.ballots.unit == "organisation" and place in terms.seat_ids and place not in terms.voters:
        details.append(words.say("minute-non-voting"))
    return details


def name_organisation_voters(terms: Terms, hands: Sequence[tuple[str, str, Choice]], words: Words) -> list[str]:
    """List each organisation under its vote, and then the hands that did not count. A hand is (seat, name, vote)."""
    votes, _ = combine_votes(terms, {seat: choice for seat, _, choice in hands})
    sides: dict[Choice, list[str]] = {choice: [] for choice in Choice}
    notes = []
    for organisation in terms.units:
        title, vote = words.called(title_of(terms, organisation)), votes.get(organisation)
        members = [(name, choice) for seat, name, choice in hands if terms.seat(seat).organisation == organisation]
        if vote is not None:
            people = words.listing(name for name, choice in members if choice is vote)
            sides[vote].append(words.say("hands-organisation", organisation=title, people=people))
        others = [words.say("minute-hand", name=name, choice=own.value) for name, own in members if own is not vote]
        if others:
            key = "minute-hands-divided" if vote is None else "minute-hands-overridden"
            notes.append(words.say(key, organisation=title, hands=words.listing(others)))
    named = [
        words.say("minute-voters", choice=side.value, names="; ".join(names)) for side, names in sides.items() if names
    ]
    return [*named, *notes]
