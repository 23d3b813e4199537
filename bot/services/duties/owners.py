"""Resolve the owner that the terms name for a duty to actual people."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.schema.basics import Actor, Office
from bot.rules.schema.duty_slots import PARENT_CHAIR
from bot.services.people.away import find_away
from bot.services.people.chairs_deputy import list_covered_offices, list_officers_cover
from bot.services.people.in_body import members, rank_offices, those_presiding
from bot.services.people.on_decision import SECRETARIAT
from bot.services.people.parents import goes_up, parent_here

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping

    from bot.rules.calendar.duties import Due
    from bot.rules.terms.parts import Terms
    from storage.facts import Body
    from storage.transaction import Transaction

MEMBERS = "members"
_OFFICES = {
    Actor.CHAIR: Office.CHAIR,
    Actor.VICE_CHAIR: Office.VICE_CHAIR,
    Actor.ALTERNATE_CHAIR: Office.ALTERNATE_CHAIR,
}


def list_chasers(tx: Transaction, body: Body) -> tuple[str, ...]:
    """Return who gets the Chair's lists of overdue tasks.

    While the Chair is away, that is the next officer who is not, or else an officer's deputy, or else the secretaries.
    """
    terms, holders, away = tx.terms(body.terms), tx.holders(body.id), find_away(tx, body.id)
    if away.isdisjoint(presiding := those_presiding(tx, body)):
        return presiding
    officers = map(holders.get, rank_offices(tx, body.id, terms))
    deputies = (cover.person for _, cover in list_officers_cover(tx, body.id, terms))
    first = next((person for person in (*officers, *deputies) if person and person not in away), None)
    return (first,) if first else tx.officers(body.id, SECRETARIAT) or presiding


def has_list_of(tx: Transaction, body: Body, person: str) -> bool:
    """Return whether a person gets the weekly list for a body, and chases its overdue tasks."""
    return person in tx.officers(body.id, SECRETARIAT) or person in list_chasers(tx, body)


def is_chasing_deputy(tx: Transaction, body: Body, person: str) -> bool:
    """Return whether a deputy has the Chair's lists, and so may see and chase other people's overdue tasks."""
    return bool(list_covered_offices(tx, body.id, tx.terms(body.terms), person)) and person in list_chasers(tx, body)


@dataclass(frozen=True, slots=True, kw_only=True)
class BodyPeople:
    """A body and its current seat holders."""

    tx: Transaction
    body: Body
    terms: Terms
    holders: Mapping[str, str | None]

    @property
    def presiding(self) -> tuple[str, ...]:
        """Return the people currently in the chair, who take on any duty that has no other owner."""
        return those_presiding(self.tx, self.body)

    @property
    def secretariat(self) -> tuple[str, ...]:
        """Return the secretaries, or the people in the chair if there are none."""
        return self.tx.officers(self.body.id, SECRETARIAT) or self.presiding

    @property
    def members(self) -> tuple[str, ...]:
        """Return everyone who holds a seat, without duplicates."""
        return tuple(members(self.tx, self.body))

    def in_seats(self, seats: Iterable[str]) -> tuple[str, ...]:
        """Return the distinct holders of these seats, or the people in the chair if all are vacant."""
        people = dict.fromkeys(holder for seat in seats if (holder := self.holders.get(seat)) is not None)
        return tuple(people) or self.presiding

    def owing(self, due: Due) -> tuple[str, ...]:
        """Return the distinct people who are responsible for a duty defined in the terms."""
        return tuple(dict.fromkeys(person for owner in (due.owner, *due.also) for person in self.who(owner)))

    def who(self, owner: str) -> tuple[str, ...]:
        """Return the people meant by an owner in the terms: an office, seat, organisation or the parent body.

        The Chair is responsible for the members' collective duties. If no one is found, the secretaries are.
        """
        terms = self.terms
        if owner in _OFFICES:
            return self.in_seats(terms.offices.get(_OFFICES[Actor(owner)], terms.may_preside))
        if owner in terms.seat_by_id:
            return self.in_seats((owner,))
        if owner in terms.attendee_ids:
            person = self.tx.attendees(self.body.id).get(owner)
            return self.presiding if person is None else (person,)
        if owner in terms.organisations:
            return self.in_seats(self._list_seats_of(owner))
        return self._resolve_group(owner) or self.tx.officers(self.body.id, owner) or self.secretariat

    def _resolve_group(self, owner: str) -> tuple[str, ...]:
        """Return the people for an owner that means the members or the parent body, or () for any other."""
        if owner == MEMBERS:
            return self.presiding
        if owner == Actor.MEMBER:
            return self.members
        if owner == Actor.VOTING_MEMBER:
            return self.in_seats(seat.id for seat in self.terms.seats if seat.id in self.terms.voters)
        above = parent_here(self.tx, self.body) if goes_up(self.terms, owner) else None
        if above is None:
            return ()
        chair = those_presiding(self.tx, above)
        return chair if owner == PARENT_CHAIR else self.tx.officers(above.id, SECRETARIAT) or chair

    def _list_seats_of(self, organisation: str) -> tuple[str, ...]:
        """Return an organisation's voting seats, or all of its seats if none of them votes."""
        seats = [seat for seat in self.terms.seats if organisation in seat.organisations]
        return tuple(seat.id for seat in seats if seat.votes) or tuple(seat.id for seat in seats)
