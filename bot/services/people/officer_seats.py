"""Say where the presiding officers sit after some elections.

No one changes seat during a meeting, or before a second person agrees, so a new officer acts from their old seat.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import datetime

from bot.rules.terms.counting_seats import map_second_seats
from bot.rules.terms.parts import Terms


@dataclass(frozen=True, slots=True, kw_only=True)
class Elected:
    """Someone whom a meeting elected, `at` the close of its vote. `office` is the office's own seat."""

    office: str
    person: str
    at: datetime
    is_immediate: bool
    """False if they start on a later day."""
    moves: str = ""
    """The name of the office, if it moves to the winner's seat and no one changes role."""
    is_earlier: bool = False
    """They were chosen before this meeting, so hold the office from its start. `at` only orders such choices."""
    is_agreed: bool = True
    """False if an earlier meeting's election still awaits a second person."""


def map_officers(terms: Terms, members: Mapping[str, str | None], elected: Iterable[Elected]) -> dict[str, str]:
    """Return the seat in which each office's holder sits after these elections, in the order of taking the chair.

    An office is left out if its holder has been elected to another. One that went to a non-member has not passed yet.
    An officer with two roles sits in the one that counts.
    """
    officers = {office: office for office in terms.may_preside}
    for election in elected:
        own = [seat for seat, person in members.items() if person == election.person and seat in terms.seat_by_id]
        if own and election.is_immediate:
            officers = {office: seat for office, seat in officers.items() if seat not in own}
            officers[election.office] = election.office if election.office in own else own[0]
    seconds = map_second_seats(terms, members)
    return {
        office: seconds.get(officers[office], officers[office]) for office in terms.may_preside if office in officers
    }


def map_opening_officers(
    terms: Terms, members: Mapping[str, str | None], elected: Iterable[Elected]
) -> dict[str, str | None]:
    """Return the person who holds each office when a meeting opens, by the office's own seat."""
    officers = map_officers(terms, members, (election for election in elected if election.is_earlier))
    return {office: members.get(seat) for office, seat in officers.items()}
