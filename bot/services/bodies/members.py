"""The read model for a body's membership: seats, attendees, offices, vacancies and missing deputies."""

from __future__ import annotations

from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING

from bot.rules.terms.labels import label_seats
from bot.services.bodies.guidance import guidance_of
from bot.services.common.cover import list_current_cover
from bot.services.common.looking import can_see_in_body
from bot.services.common.permissions import check_role
from bot.services.common.visibility import Shown, can_see
from bot.services.people.in_body import bodies_of
from bot.services.people.parents import above
from bot.services.people.places import list_needed_offices, owe_alternates, places_of, roles_in
from bot.services.people.terms_days import chair_since
from bot.services.record.signatories import names_for, to_be_signed
from storage.facts import Act, AppointmentState, MandateKind, PersonKind, PlaceKind
from storage.facts.addresses import Browser

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping
    from datetime import date, datetime

    from bot.rules.terms.parts import Terms
    from storage.facts import Appointment, Body, Contact, Version
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class MembersQuery:
    """A query for the membership of `body`, or of the body in `channel`, or else of all the requester's bodies."""

    act: Act
    channel: str = ""
    body: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Held:
    """A place and its current holders. Only an office can have several."""

    kind: PlaceKind
    place: str
    title: str
    people: tuple[str, ...]
    since: str = ""
    until: str = ""
    member_since: str = ""
    """When the holder joined, if they came to this role through a change of office."""
    coming: tuple[tuple[str, str], ...] = ()
    """Future appointments, as (person, ISO start date)."""
    awaited: tuple[str, ...] = ()
    """Those whose election to this role a second person has yet to agree."""
    alternates: tuple[str, ...] = ()
    alternate_wanted: bool = False
    gone: tuple[str, ...] = ()
    """The holders whose Slack accounts are deactivated."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ByEmail:
    """How someone who takes part by email is reached. `seen_at` is None if they have never signed in."""

    person: str
    email: str
    is_failing: bool
    seen_at: datetime | None


@dataclass(frozen=True, slots=True, kw_only=True)
class MembersBrief:
    body: Body
    terms: Terms
    places: tuple[Held, ...]
    contacts: tuple[Contact, ...]
    chair_since: date | None
    coming: tuple[Version, ...]
    """Versions of the terms that come into force later."""
    may_appoint: bool
    names: Mapping[str, str]
    """Names by person ID, for where a Slack mention cannot be used."""
    guidance: Mapping[str, str] = field(default_factory=dict)
    """The body's guidance by title, each a link or a text."""
    above: str = ""
    """The parent body's name, or "" if none is recorded."""
    names_signatory: bool = False
    """Whether the requester is an officer of the other body that names this body's signatories."""
    by_email: frozenset[str] = frozenset()
    """The people who take part by email."""
    addresses: tuple[ByEmail, ...] = ()
    """Their addresses, if the requester may see them."""


def members(tx: Transaction, query: MembersQuery) -> tuple[MembersBrief, ...]:
    """Return the membership of each requested body that the requester may see."""
    person = query.act.person
    named = tx.body(query.body) if query.body else None
    channel_body = tx.body_in_channel(query.channel) if query.channel and named is None else None
    bodies = (named,) if named else (channel_body,) if channel_body else bodies_of(tx, person)
    return tuple(
        _brief(tx, body, person)
        for body in bodies
        if can_see_in_body(tx, Shown.PEOPLE, body.id, person, query.channel) or names_for(tx, body, person)
    )


def _brief(tx: Transaction, body: Body, person: str) -> MembersBrief:
    terms = tx.terms(body.terms)
    now = tx.now()
    places = _list_places(tx, body, terms)
    roles = roles_in(tx, body.id, terms, person)
    outside = tx.contacts(body.id)
    listed = (who for held in places for who in (*held.people, *dict(held.coming), *held.alternates))
    by_email = [profile.id for profile in tx.people(listed).values() if profile.kind is PersonKind.OUTSIDE]
    return MembersBrief(
        by_email=frozenset(by_email),
        addresses=tuple(_list_addresses(tx, by_email)) if can_see(Shown.ADDRESSES, roles) else (),
        body=body,
        terms=terms,
        places=places,
        contacts=outside
        if can_see(Shown.ADDRESSES, roles)
        else tuple(replace(contact, email="") for contact in outside),
        chair_since=chair_since(tx, body, terms),
        coming=tuple(version for version in tx.versions(body.id) if version.holds_from > now),
        guidance=guidance_of(tx, body.id),
        above="" if (parent := above(tx, body)) is None else parent.name,
        may_appoint=check_role("appointment", roles, terms) is None,
        names_signatory=names_for(tx, body, person),
        names={holder.id: holder.name for holder in tx.people(p for held in places for p in held.people).values()},
    )


def _list_addresses(tx: Transaction, people: list[str]) -> Iterator[ByEmail]:
    for person in people:
        if (address := tx.address_of(person)) is None:
            yield ByEmail(person=person, email="", is_failing=True, seen_at=None)
            continue
        visits = [browser.seen_at for browser in tx.all(Browser, person=address.person)]
        seen_at = max([address.proven_at, *visits]) if address.proven_at else None
        yield ByEmail(person=address.person, email=address.email, is_failing=address.failing, seen_at=seen_at)


def _list_places(tx: Transaction, body: Body, terms: Terms) -> tuple[Held, ...]:
    titles = label_seats(terms) | {place.id: place.title for place in terms.attendees}
    appointed = tx.appointments(body.id)
    alternates = _load_deputies(tx, body)
    elections = [request for request in tx.handovers(body.id) if request.outgoing is not None]
    places = []
    for kind, names in places_of(terms).items():
        for place in names:
            matching = [entry for entry in appointed if (entry.kind, entry.place) == (kind, place)]
            held = _build_held(tx, kind, place, titles.get(place, place), matching)
            held = replace(held, awaited=tuple(row.person for row in elections if row.place == f"{kind.value}:{place}"))
            if kind is PlaceKind.SEAT and terms.alternates is not None:
                named = tuple(dict.fromkeys(alternates.get(place, ())))
                wanted = bool(held.people) and not named and place in owe_alternates(terms)
                held = replace(held, alternates=named, alternate_wanted=wanted)
            places.append(held)
    return tuple(held for held in places if held.kind is not PlaceKind.OFFICE or _is_in_use(tx, body, terms, held))


def _is_in_use(tx: Transaction, body: Body, terms: Terms, office: Held) -> bool:
    """Return whether an office is held, or is needed by these rules, by approved ones or by an earlier decision."""
    if office.people or office.coming or office.place in list_needed_offices(terms):
        return True
    coming = (tx.terms(version.terms) for version in tx.versions(body.id) if version.holds_from > tx.now())
    return (
        any(office.place in list_needed_offices(later) for later in coming)
        or any(contact.office == office.place for contact in tx.contacts(body.id))
        or any(to_be_signed(tx, body))
    )


def _build_held(tx: Transaction, kind: PlaceKind, place: str, title: str, appointed: list[Appointment]) -> Held:
    current = [entry for entry in appointed if entry.state is AppointmentState.CURRENT]
    people = tuple(dict.fromkeys(entry.person for entry in current))
    return Held(
        kind=kind,
        place=place,
        title=title,
        people=people,
        since=current[0].since if len(current) == 1 else "",
        member_since=(current[0].member_since or "") if len(current) == 1 else "",
        until=current[0].until if len(current) == 1 else "",
        coming=tuple((entry.person, entry.since) for entry in appointed if entry.state is AppointmentState.COMING),
        gone=tuple(p for p, profile in tx.people(people).items() if profile.kind is PersonKind.DEACTIVATED),
    )


def _load_deputies(tx: Transaction, body: Body) -> dict[str, tuple[str, ...]]:
    """Return each seat's current deputies, in the order in which they are asked."""
    deputies: dict[str, tuple[str, ...]] = {}
    for mandate in list_current_cover(tx, body.id, MandateKind.ALTERNATE):
        deputies[mandate.seat] = (*deputies.get(mandate.seat, ()), mandate.person)
    return deputies
