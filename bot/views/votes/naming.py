"""What people are called in messages around a vote: by name, and by their seat only where it says something more."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.text import holder_of, own, person
from bot.views.decisions.wording import seat_title

if TYPE_CHECKING:
    from bot.services.read_models.decision import DecisionBrief
    from bot.text import Words

NAME = 100


def by_name(brief: DecisionBrief, who: str) -> str:
    """Somebody as plain words, for the channel, where a mark would call them; a mark where we know no name."""
    return own(brief.names.get(who, ""), NAME) or person(who)


def speaker(brief: DecisionBrief, who: str, seat: str, words: Words) -> str:
    """Whoever spoke for a seat; `who` is their name or mark. Its title is added where another member sits in it."""
    sitting = next((one.person for one in brief.seats if one.seat == seat), None)
    if sitting is not None and who in (person(sitting), by_name(brief, sitting)):
        return who
    return words.say("seat-of", person=who, seat=seat_title(brief, seat))


def member(brief: DecisionBrief, seat: str, words: Words) -> str:
    """The member in a seat, by name; the seat's title where nobody's name is known."""
    return holder_of(brief.terms, seat, words.naming(brief.held))
