"""Look up a person's roles in a body, the people who belong to it, and the places to which they are appointed."""

import json
from collections import Counter
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, replace
from datetime import timedelta
from enum import StrEnum
from math import inf
from typing import Any

from bot.rules.conduct.votes import may_deputise_from
from bot.rules.schema.basics import Actor, Office
from bot.rules.schema.calendar import PARENT, PARENT_CHAIR
from bot.rules.terms.parts import Terms
from bot.services.checks.permissions import Role
from bot.services.checks.visibility import Shown, can_see
from bot.services.participants.contacts import plain_name
from bot.services.participants.cover import MEETING_LENGTH, is_current, list_current_cover
from bot.services.participants.decision_roles import SECRETARIAT
from bot.services.participants.meeting_roles import list_covered_meetings
from bot.services.participants.seats import signing_office
from bot.services.participants.viewers import LIVE_OFFER_STATES, get_viewer_roles
from bot.terms.reading import SHIPPED
from storage.facts import (
    Act,
    AppointmentState,
    Body,
    Decision,
    DecisionState,
    Mandate,
    MandateKind,
    Nomination,
    OfferState,
    Person,
    PersonKind,
    PlaceKind,
    SittingState,
)
from storage.transaction import Transaction

_MEMBERS = "members"
_ROLES = {Office.CHAIR: Role.CHAIR, Office.VICE_CHAIR: Role.VICE_CHAIR, Office.ALTERNATE_CHAIR: Role.CHAIR}

_TAKING_PART = frozenset({Role.HOLDER, Role.ALTERNATE, Role.ATTENDEE})
_MEETING_LASTS = timedelta(hours=12)
"""A meeting that has not been closed is still the next one for this long after its start."""


def roles_in(tx: Transaction, body: Body, person: str) -> frozenset[Role]:
    """Return all of a person's current roles in a body. The set is empty if they have none."""
    terms = tx.terms(body.terms)
    holders = tx.holders(body.id)
    has_role = {
        Role.HOLDER: person in holders.values(),
        Role.CHAIR: terms.chair is not None and holders.get(terms.chair) == person,
        Role.VICE_CHAIR: terms.vice_chair is not None and holders.get(terms.vice_chair) == person,
        Role.ATTENDEE: person in tx.attendees(body.id).values(),
        Role.SECRETARIAT: person in tx.officers(body.id, SECRETARIAT),
        Role.SIGNATORY: person in tx.officers(body.id, signing_office(terms)),
        Role.ALTERNATE: person in acting_in(tx, body),
    }
    return frozenset(role for role, holds in has_role.items() if holds)


def acting_in(tx: Transaction, body: Body) -> dict[str, tuple[str, ...]]:
    """Map each current alternate, whether for a period or on an open decision, to the seats they act in."""
    lasting = list_current_cover(tx, body.id, MandateKind.ALTERNATE)
    nominations = (
        nomination
        for decision in tx.unsettled(body.id)
        if decision.state is DecisionState.OPEN
        for nomination in tx.nominations(decision=decision.id)
        if nomination.state is OfferState.ACCEPTED
    )
    acting: dict[str, dict[str, None]] = {}
    for person, seat in (*((m.person, m.seat) for m in lasting), *((n.person, n.seat) for n in nominations)):
        acting.setdefault(person, {})[seat] = None
    return {person: tuple(seats) for person, seats in acting.items()}


def members(tx: Transaction, body: Body) -> dict[str, tuple[str, ...]]:
    """Map each current member to the seats that they hold, in the order of the terms."""
    holders = tx.holders(body.id)
    seats: dict[str, tuple[str, ...]] = {}
    for seat in tx.terms(body.terms).seats:
        if (person := holders.get(seat.id)) is not None:
            seats[person] = (*seats.get(person, ()), seat.id)
    return seats


def bodies_for(tx: Transaction, person: str) -> tuple[Body, ...]:
    """Return the bodies in which a person has any role, including as an alternate, ordered by key."""
    return tuple(body for body in tx.bodies() if roles_in(tx, body, person))


def list_bodies_with(tx: Transaction, person: str) -> tuple[Body, ...]:
    return tuple(body for body in tx.bodies() if has_part(tx, body.id, person))


def has_part(tx: Transaction, body: str, person: str) -> bool:
    """Return whether a person takes part in a body, or deputised at a meeting whose minutes await approval."""
    return has_active_part(tx, body, person) or bool(list_covered_meetings(tx, body, person))


def has_active_part(tx: Transaction, body: str, person: str) -> bool:
    """Return whether a person has a role in a body, is about to have one, or has been asked to deputise or attend."""
    offers = (mandate for mandate in tx.mandates_of(person) if (mandate.body, mandate.person) == (body, person))
    return (
        bool(get_viewer_roles(tx, body, person))
        or any(is_current(tx, replace(mandate, state=OfferState.ACCEPTED)) for mandate in offers)
        or any((entry.person, entry.state) == (person, AppointmentState.COMING) for entry in tx.appointments(body))
        or any(
            nomination.person == person
            and nomination.state in LIVE_OFFER_STATES
            and not _has_member_left(tx, decision, nomination.seat)
            for decision in tx.unsettled(body)
            for nomination in tx.nominations(decision=decision.id)
        )
        or any(
            invitation.person == person
            for meeting in tx.meetings(body, tx.now() - MEETING_LENGTH)
            for invitation in tx.invitations(meeting.id)
        )
    )


def _has_member_left(tx: Transaction, decision: Decision, seat: str) -> bool:
    """Return whether a vote is over, and the member who had this seat in it has left since."""
    member = tx.holders(decision.body).get(seat) or ""
    return decision.state is not DecisionState.OPEN and seat not in tx.elector_seats(decision.id, member)


def may_sit(person: Person | None) -> bool:
    """Return whether a person can hold a place or deputise: a member or guest in Slack, or someone reached by email."""
    return person is not None and person.kind in (PersonKind.MEMBER, PersonKind.GUEST, PersonKind.OUTSIDE)


def body_asked(tx: Transaction, body: str, channel: str) -> Body | None:
    """Return the body with the ID `body` or, if that is empty, the body that uses `channel`."""
    if body:
        return tx.body(body)
    return tx.body_in_channel(channel) if channel else None


def those_presiding(tx: Transaction, body: Body) -> tuple[str, ...]:
    """Return who holds the Chair's office, even while away. If it is vacant, the next officer or the secretaries do.

    To choose who is told something, use `list_acting_chairs`.
    """
    terms, holders = tx.terms(body.terms), tx.holders(body.id)
    for seat in rank_offices(tx, body.id, terms):
        if (person := holders.get(seat)) is not None:
            return (person,)
    return tx.officers(body.id, SECRETARIAT)


def rank_offices(tx: Transaction, body: str, terms: Terms) -> tuple[str, ...]:
    """Return the seats that may take the chair. Alternate Chairs are equals, so the last one to preside leads them."""
    equals = terms.offices.get(Office.ALTERNATE_CHAIR, ())
    if len(equals) <= 1:
        return terms.may_preside
    sittings = {sitting.meeting: sitting for sitting in tx.sittings_at_hand(body) if sitting.began_at is not None}
    chairs = (sittings[held.id].presiding for held in reversed(tx.meetings_at_hand(body)) if held.id in sittings)
    last = next((seat for seat in chairs if seat in equals), equals[0])
    ranked = iter(sorted(equals, key=lambda seat: seat != last))
    return tuple(next(ranked) if seat in equals else seat for seat in terms.may_preside)


@dataclass(frozen=True, slots=True, kw_only=True)
class TermsQuery:
    act: Act
    channel: str = ""


def terms_here(tx: Transaction, query: TermsQuery) -> tuple[Terms, ...]:
    channel_body = tx.body_in_channel(query.channel) if query.channel else None
    return tuple(
        tx.terms(body.terms) for body in ((channel_body,) if channel_body else bodies_for(tx, query.act.person))
    )


def bodies_of(tx: Transaction, person: str) -> tuple[Body, ...]:
    """Return the bodies in which a person is a member, officer or attendee, or a deputy for more than one decision."""
    named = {body for body, _ in (*tx.seats_of(person), *tx.offices_of(person))}
    named |= {
        mandate.body for mandate in tx.mandates_of(person) if mandate.person == person and is_current(tx, mandate)
    }
    return tuple(body for body in tx.bodies() if body.id in named or person in tx.attendees(body.id).values())


class Standing(StrEnum):
    """The most senior part that someone has in any body."""

    NONE = "none"
    MEMBER = "member"
    OFFICER = "officer"


def find_standing(tx: Transaction, query: TermsQuery) -> Standing:
    roles = {role for body in tx.bodies() for role in roles_in(tx, body, query.act.person)}
    if roles & {Role.CHAIR, Role.VICE_CHAIR, Role.SECRETARIAT}:
        return Standing.OFFICER
    return Standing.MEMBER if roles else Standing.NONE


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


def get_officer_roles(tx: Transaction, body: str, terms: Terms, person: str) -> frozenset[Role]:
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


def rank_committees(tx: Transaction, person: str, bodies: Iterable[Body], *, for_meeting: bool = False) -> list[Body]:
    """Sort committees by the open vote that closes soonest, then by the next meeting.

    Those in which the person is only an officer come last. With `for_meeting`, votes are ignored.
    """

    def rank(body: Body) -> tuple[bool, float, float, str]:
        vote = inf if for_meeting else _find_next_close(tx, body)
        return _TAKING_PART.isdisjoint(roles_in(tx, body, person)), vote, _find_next_meeting(tx, body), body.key

    committees = list(bodies)
    return sorted(committees, key=rank) if committees[1:] else committees


def _find_next_close(tx: Transaction, body: Body) -> float:
    """Return the timestamp of the next deadline, or infinity. A motion at a meeting counts as closing now."""
    now = tx.now()
    closes = (vote.closes_at or now for vote in tx.unsettled(body.id) if vote.state is DecisionState.OPEN)
    return min((moment.timestamp() for moment in closes if moment >= now), default=inf)


def _find_next_meeting(tx: Transaction, body: Body) -> float:
    closed = {sitting.meeting for sitting in tx.sittings_at_hand(body.id) if sitting.state is SittingState.CLOSED}
    meetings = tx.meetings(body.id, after=tx.now() - _MEETING_LASTS)
    return min((meeting.held_at.timestamp() for meeting in meetings if meeting.id not in closed), default=inf)


@dataclass(frozen=True, slots=True, kw_only=True)
class OutsideQuery:
    """`preset` are the people whom the form holds already. They are offered whatever their committee."""

    act: Act
    preset: frozenset[str] = frozenset()
    deputy_in: str = ""
    """The committee in which the reader is choosing their deputy, if they are."""


@dataclass(frozen=True, slots=True, kw_only=True)
class OutsidePeople:
    names: Mapping[str, str]
    """Labels by person ID, in alphabetical order."""
    language: str
    """The reader's language."""


def list_outside_people(tx: Transaction, query: OutsideQuery) -> OutsidePeople:
    """Return the people outside Slack in the reader's committees. Namesakes are told apart by role and committee."""
    places = dict.fromkeys(query.preset, "")
    for body in bodies_of(tx, query.act.person) if tx.addresses() else ():
        places |= find_people_of(tx, body, query.act.person)
    barred = list_barred_deputies(tx, query) - query.preset
    people = [person for person in tx.people(places.keys() - barred).values() if person.kind is PersonKind.OUTSIDE]
    people = [person for person in people if person.id in query.preset or tx.address_of(person.id)]
    people.sort(key=lambda person: (plain_name(person.name), person.id))
    counts, reader = Counter(person.name for person in people), tx.person(query.act.person)
    names = {
        person.id: f"{person.name} ({places[person.id]})"
        if counts[person.name] > 1 and places[person.id]
        else person.name
        for person in people
    }
    return OutsidePeople(names=names, language=reader.language if reader else "en")


def list_barred_deputies(tx: Transaction, query: OutsideQuery) -> frozenset[str]:
    """Return the members of `query.deputy_in` whose own seat stops them deputising for the reader."""
    body = tx.body(query.deputy_in) if query.deputy_in else None
    if body is None:
        return frozenset()
    terms, holders = tx.terms(body.terms), tx.holders(body.id).items()
    own = [seat for seat, holder in holders if holder == query.act.person]
    return frozenset(
        holder for held, holder in holders if holder and not any(may_deputise_from(terms, held, seat) for seat in own)
    )


def find_people_of(tx: Transaction, body: Body, reader: str) -> dict[str, str]:
    """Map a body's people and past deputies to a description of their role.

    Those in charge also get the people who have left or declined, whom they may need to reappoint or erase.
    """
    terms, is_in_charge = tx.terms(body.terms), can_see(Shown.ADDRESSES, roles_in(tx, body, reader))
    titles = {seat.id: seat.shown_title for seat in terms.seats} | {place.id: place.title for place in terms.attendees}
    mandates = (mandate for mandate in tx.mandates_ever(body.id) if mandate.kind is MandateKind.ALTERNATE)
    deputies: list[Nomination | Mandate] = [*tx.nominations(body=body.id), *mandates]
    places = {offer.person: offer.seat for offer in deputies if is_in_charge or offer.state is not OfferState.DECLINED}
    places |= {sending.person: sending.seat for sending in tx.sendings_in(body.id)}
    for entry in tx.appointments(body.id):
        if is_in_charge or entry.state is not AppointmentState.ENDED:
            places[entry.person] = entry.place
    return {
        person: f"{titles[place]}, {body.name}" if place in titles else body.name for person, place in places.items()
    }
