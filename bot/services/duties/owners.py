"""Who the people are behind the owner of a duty, as the terms name it."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.schema.basics import Actor, Office
from bot.rules.schema.duty_slots import PARENT_CHAIR
from bot.services.people.in_body import members, those_presiding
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


def is_chair_or_secretary(tx: Transaction, body: Body, person: str) -> bool:
    """Return whether a person gets the weekly list for a body, and chases its overdue tasks."""
    return person in (*those_presiding(tx, body), *tx.officers(body.id, SECRETARIAT))


@dataclass(frozen=True, slots=True, kw_only=True)
class BodyPeople:
    """A body with its people as they are now."""

    tx: Transaction
    body: Body
    terms: Terms
    holders: Mapping[str, str | None]

    @property
    def presiding(self) -> tuple[str, ...]:
        """Who answers for what nobody else owes."""
        return those_presiding(self.tx, self.body)

    @property
    def secretariat(self) -> tuple[str, ...]:
        """The secretariat; where there is none, whoever presides."""
        return self.tx.officers(self.body.id, SECRETARIAT) or self.presiding

    @property
    def members(self) -> tuple[str, ...]:
        """Everybody in a seat, each once."""
        return tuple(members(self.tx, self.body))

    def in_seats(self, seats: Iterable[str]) -> tuple[str, ...]:
        """Who holds these seats, each once; where nobody does, whoever presides."""
        found = dict.fromkeys(who for seat in seats if (who := self.holders.get(seat)) is not None)
        return tuple(found) or self.presiding

    def owing(self, due: Due) -> tuple[str, ...]:
        """Everybody who owes a duty of the terms, each once."""
        return tuple(dict.fromkeys(who for owner in (due.owner, *due.also) for who in self.who(owner)))

    def who(self, owner: str) -> tuple[str, ...]:
        """The people behind an owner whom the terms name: an office, a seat, an organisation, the body above.

        What the members owe as a body, whoever presides answers for. Where nobody is found, the secretariat does.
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
            return self.in_seats(self._speaks_for(owner))
        return self._together(owner) or self.tx.officers(self.body.id, owner) or self.secretariat

    def _together(self, owner: str) -> tuple[str, ...]:
        """Those who are meant as members, or as the body above; nobody where the owner is none of these."""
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

    def _speaks_for(self, organisation: str) -> tuple[str, ...]:
        """The seats of an organisation that vote; all of them where none does."""
        seats = [seat for seat in self.terms.seats if organisation in seat.organisations]
        return tuple(seat.id for seat in seats if seat.votes) or tuple(seat.id for seat in seats)
