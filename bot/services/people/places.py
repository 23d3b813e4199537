"""What people can be appointed to in a body: its seats, its places in attendance, the offices of its terms."""

from __future__ import annotations

import json
from typing import TYPE_CHECKING, Any

from bot.rules.schema.basics import Actor, Office
from bot.rules.schema.duty_slots import PARENT, PARENT_CHAIR
from bot.services.common.messages import notify_about_body
from bot.services.common.roles import Role
from bot.services.people.on_decision import SECRETARIAT
from bot.services.people.seats import signing_office
from storage.facts import PlaceKind

if TYPE_CHECKING:
    from collections.abc import Collection, Mapping

    from bot.rules.terms.parts import Terms
    from storage.facts import Body
    from storage.transaction import Transaction

_MEMBERS = "members"
_ROLES = {Office.CHAIR: Role.CHAIR, Office.VICE_CHAIR: Role.VICE_CHAIR, Office.ALTERNATE_CHAIR: Role.CHAIR}


def owe_alternates(terms: Terms) -> Collection[str]:
    """The seats whose members the terms want to name an alternate: all of them, or those with a vote."""
    owner = next((duty.owner for duty in terms.duties if duty.name == "alternate"), "")
    return terms.voters if owner == Actor.VOTING_MEMBER else terms.seat_ids


def offices_of(terms: Terms) -> tuple[str, ...]:
    """The secretariat, the signatories where money is signed for, and whoever else the duties are owed by or to."""
    known = {
        _MEMBERS,
        PARENT,
        PARENT_CHAIR,
        *(one.value for one in Actor),
        *terms.places,
        *terms.organisations,
        terms.parent,
    }
    named = [name for duty in terms.duties for name in (duty.owner, *duty.also, duty.to) if name not in known]
    return tuple(dict.fromkeys((SECRETARIAT, signing_office(terms), *named)))


def places_of(terms: Terms) -> Mapping[PlaceKind, tuple[str, ...]]:
    """Every place by its kind, in the order of the terms."""
    return {
        PlaceKind.SEAT: tuple(seat.id for seat in terms.seats),
        PlaceKind.ATTENDEE: tuple(place.id for place in terms.attendees),
        PlaceKind.OFFICE: offices_of(terms),
    }


def as_written(terms: Terms) -> tuple[Mapping[str, Any], Mapping[str, object]]:
    """The data of the terms as somebody wrote them, and what fills their blanks."""
    read = json.loads(terms.source_bytes)
    return read["terms"], read["fill"]


def roles_in(tx: Transaction, body: str, terms: Terms, person: str) -> frozenset[Role]:
    """What somebody is to a body now: whether they may take its chair, and whether they are its secretariat."""
    holders = tx.holders(body)
    roles = {
        _ROLES[office] for office, seats in terms.offices.items() if person in {holders.get(seat) for seat in seats}
    }
    return frozenset(roles | ({Role.SECRETARIAT} if person in tx.officers(body, SECRETARIAT) else set()))


def in_charge(tx: Transaction, body: str, terms: Terms) -> tuple[frozenset[str], frozenset[str]]:
    """Who may take the chair, and the secretariat, as they are now."""
    holders = tx.holders(body)
    chairs = (holders.get(seat) for seat in terms.may_preside)
    return frozenset(one for one in chairs if one), frozenset(tx.officers(body, SECRETARIAT))


def tell_those_in_charge(tx: Transaction, kind: str, body: Body, about: str, data: Mapping[str, object]) -> int:
    """Send the secretariat a message, or where there is none those who may take the chair; to how many it went."""
    chairs, secretariat = in_charge(tx, body.id, tx.terms(body.terms))
    asked = sorted((secretariat or chairs) - {str(data.get("person", ""))}) or sorted(chairs)
    for person in asked:
        notify_about_body(tx, kind, body, person, about, data=data)
    return len(asked)
