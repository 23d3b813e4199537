"""Look up a person's roles in a body, and the people who belong to it."""

from __future__ import annotations

from dataclasses import dataclass, replace
from enum import StrEnum
from typing import TYPE_CHECKING

from bot.rules.schema.basics import Office
from bot.services.common.cover import MEETING_LENGTH, is_current, list_current_cover
from bot.services.common.looking import LIVE_OFFER_STATES, get_viewer_roles
from bot.services.common.roles import Role
from bot.services.people.covered_business import list_covered_meetings
from bot.services.people.on_decision import SECRETARIAT
from bot.services.people.seats import signing_office
from storage.facts import Act, AppointmentState, Decision, DecisionState, MandateKind, OfferState, PersonKind

if TYPE_CHECKING:
    from bot.rules.terms.parts import Terms
    from storage.facts import Body, Person
    from storage.transaction import Transaction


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
    """Return who gets messages for the Chair: the Chair, or else the Vice-Chair, or else the secretaries."""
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
