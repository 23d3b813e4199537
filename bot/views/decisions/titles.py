"""A decision by its title and sum, and people by their names: the few words with which a message begins."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.text import Words, body_words, own, person, title_of

if TYPE_CHECKING:
    from collections.abc import Iterable, Sequence

    from bot.services.read_models.decision import DecisionBrief

TITLE = 110
"""Of a title that stands in a heading: a longer one gives way, and never the sum after it."""
NAME = 80
MAX_NAMES, FIRST = 12, 10
MAX_LINES = 60


def in_short(brief: DecisionBrief, words: Words) -> str:
    """To stand in a sentence: “Wound-care clinic” (£12,500)."""
    title = own(brief.title, 150)
    if not brief.amount_pence:
        return words.say("quoted", text=title)
    return words.say("named-money", title=title, amount=words.money(brief.amount_pence))


def some(names: Sequence[str], words: Words) -> str:
    """Several by name; of a great many the first, and how many more there are."""
    if len(names) <= MAX_NAMES:
        return words.listing(names)
    first = ", ".join(map(words.called, names[:FIRST]))
    return words.say("names-and-more", names=first, count=len(names) - FIRST)


def listed(lines: Sequence[str], words: Words) -> Sequence[str]:
    """Lines of a list that must fit on a page; of a great many the first, and how many more there are."""
    if len(lines) <= MAX_LINES:
        return lines
    return [*lines[:MAX_LINES], words.say("change-more", count=len(lines) - MAX_LINES)]


def by_names(brief: DecisionBrief, people: Iterable[str], words: Words, *, of_choices: bool = False) -> str:
    """People by name, for a channel: a mention would call them. Only whose name is not known here is marked."""
    said = (own(brief.names.get(one, ""), NAME) or person(one) for one in dict.fromkeys(people))
    return words.listing(said, of_choices=of_choices)


def sitting(brief: DecisionBrief, seat: str, words: Words) -> str:
    """Who sits in a seat, to one person alone: by a mark where the name is not known; a vacant one by its title."""
    who = next((one.person for one in brief.seats if one.seat == seat), None)
    return by_names(brief, [who], words) if who else words.called(title_of(brief.terms, seat))


def presiding(brief: DecisionBrief, words: Words) -> str:
    """Whoever presides over it, by name; else by the body's own word for its chair."""
    if brief.presiding:
        return by_names(brief, [brief.presiding], words)
    return words.say("actor-chair", **body_words(brief.terms))
