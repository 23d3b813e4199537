"""List the places to which people can be appointed in a body: seats, attendee roles and offices."""

from __future__ import annotations

import json
from typing import TYPE_CHECKING, Any

from bot.rules.schema.basics import Actor, Office
from bot.rules.schema.duty_slots import PARENT, PARENT_CHAIR
from bot.services.common.roles import Role
from bot.services.people.on_decision import SECRETARIAT
from bot.services.people.seats import signing_office
from bot.terms.reading import SHIPPED
from storage.facts import PlaceKind

if TYPE_CHECKING:
    from collections.abc import Collection, Mapping

    from bot.rules.terms.parts import Terms
    from storage.transaction import Transaction

_MEMBERS = "members"
_ROLES = {Office.CHAIR: Role.CHAIR, Office.VICE_CHAIR: Role.VICE_CHAIR, Office.ALTERNATE_CHAIR: Role.CHAIR}


def owe_alternates(terms: Terms) -> Collection[str]:
    """Return the seats whose members must name an alternate: all seats, or only the voting ones."""
    owner = next((duty.owner for duty in terms.duties if duty.name == "alternate"), "")
    return terms.voters if owner == Actor.VOTING_MEMBER else terms.seat_ids


def offices_of(terms: Terms) -> tuple[str, ...]:
    """Return the offices that can be held. A signatory stays on when the rules stop needing one, for earlier votes."""
    return tuple(dict.fromkeys((SECRETARIAT, signing_office(terms), *list_needed_offices(terms))))


def list_needed_offices(terms: Terms) -> tuple[str, ...]:
    """Return the offices to ask for: the secretariat, signatories if anything is signed, and any that tasks name."""
    known = {
        _MEMBERS,
        PARENT,
        PARENT_CHAIR,
        *(actor.value for actor in Actor),
        *terms.places,
        *terms.organisations,
        terms.parent,
    }
    named = [name for duty in terms.duties for name in (duty.owner, *duty.also, duty.to) if name not in known]
    is_signed = any(kind.needs_signature for kind in terms.classes.values())
    return tuple(dict.fromkeys((SECRETARIAT, *([signing_office(terms)] if is_signed else []), *named)))


def list_needed_places(terms: Terms) -> Mapping[PlaceKind, tuple[str, ...]]:
    return {**places_of(terms), PlaceKind.OFFICE: list_needed_offices(terms)}


def places_of(terms: Terms) -> Mapping[PlaceKind, tuple[str, ...]]:
    """Return the IDs of all seats, attendee roles and offices by type, in the order of the terms."""
    return {
        PlaceKind.SEAT: tuple(seat.id for seat in terms.seats),
        PlaceKind.ATTENDEE: tuple(place.id for place in terms.attendees),
        PlaceKind.OFFICE: offices_of(terms),
    }


def as_written(terms: Terms) -> tuple[Mapping[str, Any], Mapping[str, object]]:
    """Return the source data of the terms, and the values that fill their blanks."""
    read = json.loads(terms.source_bytes)
    return read["terms"], read["fill"]


def roles_in(tx: Transaction, body: str, terms: Terms, person: str) -> frozenset[Role]:
    """Return which of the Chair, Vice-Chair and secretary roles a person has in a body now."""
    holders = tx.holders(body)
    roles = {
        _ROLES[office] for office, seats in terms.offices.items() if person in {holders.get(seat) for seat in seats}
    }
    return frozenset(roles | ({Role.SECRETARIAT} if person in tx.officers(body, SECRETARIAT) else set()))


def in_charge(tx: Transaction, body: str, terms: Terms) -> tuple[frozenset[str], frozenset[str]]:
    """Return two sets of user IDs: the members who may take the chair, and the secretaries."""
    holders = tx.holders(body)
    chairs = (holders.get(seat) for seat in terms.may_preside)
    return frozenset(person for person in chairs if person), frozenset(tx.officers(body, SECRETARIAT))


def list_numbered_seats(terms: Terms) -> tuple[str, ...]:
    """Return the numbered seats that carry no office, such as the councillors'."""
    return tuple(seat.id for seat in terms.seats if seat.kind and seat.office is None)


def list_ordinary_seats(terms: Terms) -> tuple[str, ...]:
    """Return the ordinary members' seats. In the health models every role is a job, even one that two people have."""
    return () if terms.id in SHIPPED else list_numbered_seats(terms)
