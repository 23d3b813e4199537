"""Say which role counts for someone who has two, and ask if each would cast an organisation's vote."""

from __future__ import annotations

from collections.abc import Callable, Mapping

from bot.rules.terms.counting_seats import Holders, map_rival_seats, map_second_seats
from bot.rules.terms.parts import Terms
from bot.text import Words, title_of
from bot.views.components import form
from bot.views.components.blocks import Block

COUNTS = "counts"
"""The prefix of the fields that ask which role counts."""


def describe_counting_roles(terms: Terms, holders: Holders, name: Callable[[str], str], words: Words) -> list[str]:
    """Give a sentence for each member who has a vote and more than one role."""
    return [
        words.say("two-roles-counts", who=name(holders[seat] or ""), role=title_of(terms, seat))
        for seat in dict.fromkeys(map_second_seats(terms, holders).values())
        if seat in terms.voters
    ]


def describe_settled_roles(terms: Terms, holders: Holders, name: Callable[[str], str], words: Words) -> list[str]:
    """Do the same for a draft, leaving out anyone about whom set-up has yet to ask."""
    rivals = map_rival_seats(terms, holders)
    unasked = {person for person, seats in rivals.items() if seats[0] not in terms.counts_first}
    settled = {seat: person for seat, person in holders.items() if person not in unasked}
    return describe_counting_roles(terms, settled, name, words)


def ask_which_counts(
    terms: Terms, rivals: Mapping[str, tuple[str, ...]], name: Callable[[str], str], words: Words
) -> list[Block]:
    """Ask about each person. Only an earlier answer is preset."""
    fields = []
    for holder, seats in rivals.items():
        label = words.say("two-roles-ask", who=name(holder))
        field = form.Field(name=f"{COUNTS}.{min(seats)}", label=label, hint=words.say("two-roles-ask.hint"))
        choices = [
            (seat, title_of(terms, terms.seat(seat).organisation or ""), title_of(terms, seat)) for seat in seats
        ]
        fields.append(form.picked(field, choices, entered=seats[0] if seats[0] in terms.counts_first else ""))
    return fields
