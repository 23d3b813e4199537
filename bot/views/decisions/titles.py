"""Short phrases that name a decision by its title and cost, and people by their names."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.text import Words, body_words, own, person, title_of

if TYPE_CHECKING:
    from collections.abc import Iterable, Sequence

    from bot.services.read_models.decision import DecisionBrief

NAME = 80
MAX_NAMES, FIRST = 12, 10
MAX_LINES = 60


def in_short(brief: DecisionBrief, words: Words) -> str:
    """Return the quoted title and any cost, for use in a sentence: “Wound-care clinic” (£12,500)."""
    words = words.in_currency(brief.terms.currency)
    title = own(brief.decision.title, 150)
    if not brief.amount_pence:
        return words.say("quoted", text=title)
    return words.say("named-money", title=title, amount=words.money(brief.amount_pence))


def some(names: Sequence[str], words: Words) -> str:
    """Join names into a list. If there are too many, give the first few and a count of the rest."""
    if len(names) <= MAX_NAMES:
        return words.listing(names)
    first = ", ".join(map(words.called, names[:FIRST]))
    return words.say("names-and-more", names=first, count=len(names) - FIRST)


def listed(lines: Sequence[str], words: Words) -> Sequence[str]:
    """Truncate a list to `MAX_LINES` lines, adding a line that counts those left out."""
    if len(lines) <= MAX_LINES:
        return lines
    return [*lines[:MAX_LINES], words.say("change-more", count=len(lines) - MAX_LINES)]


def by_names(brief: DecisionBrief, people: Iterable[str], words: Words, *, of_choices: bool = False) -> str:
    """List people by name, so that they are not notified. Mention only those whose name is unknown."""
    names = (own(brief.names.get(who, ""), NAME) or person(who) for who in dict.fromkeys(people))
    return words.listing(names, of_choices=of_choices)


def sitting(brief: DecisionBrief, seat: str, words: Words) -> str:
    """Name a seat's holder for a private message, or give the seat's title if it is vacant."""
    who = next((holder.person for holder in brief.seats if holder.seat == seat), None)
    return by_names(brief, [who], words) if who else words.called(title_of(brief.terms, seat))


def presiding(brief: DecisionBrief, words: Words) -> str:
    """Name the person chairing the decision, or use the committee's word for its chair if there is none."""
    if brief.presiding:
        return by_names(brief, [brief.presiding], words)
    return words.say("actor-chair", **body_words(brief.terms))
