"""List a committee's members and vacancies, put right a member with two places, and keep outside contacts."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field, replace
from datetime import date, datetime
from zoneinfo import ZoneInfo

from bot.rules.facts.findings import Finding, Refusal
from bot.rules.parsing.addresses import email_typed
from bot.rules.terms.parts import Terms
from bot.rules.terms.titles import label_seats
from bot.services.bodies.adoption import NAME_LIMIT
from bot.services.bodies.appointments import AGREED_LIMIT, tell_appointed
from bot.services.bodies.holders import is_meeting_under_way, map_current_posts, reseat
from bot.services.bodies.seating import find_promised, get_title
from bot.services.bodies.terms import guidance_of
from bot.services.checks.fields import FieldErrors, check_words, clean_text, explain_bad_email
from bot.services.checks.permissions import check_role, not_met
from bot.services.checks.visibility import Shown, can_see
from bot.services.participants.attendance_history import get_first_day
from bot.services.participants.body_roles import (
    bodies_of,
    get_officer_roles,
    list_needed_offices,
    list_ordinary_seats,
    may_sit,
    offices_of,
    owe_alternates,
    places_of,
)
from bot.services.participants.cover import list_current_cover
from bot.services.participants.duty_dates import chair_since
from bot.services.participants.parents import above
from bot.services.participants.viewers import can_see_in_body
from bot.services.results.signatories import names_for, to_be_signed
from bot.services.shared_writes.refusals import refuse_in, refuse_unknown
from storage.facts import Act, Appointment, AppointmentState, Body, Contact, MandateKind, PersonKind, PlaceKind, Version
from storage.facts.addresses import Browser
from storage.queries.inbox import service_result
from storage.transaction import Transaction

VACANT = "vacant"

REPLIES = "email-replies"
"""An office that every body has. Its holder's address is the Reply-To of emails to members."""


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
    roles = get_officer_roles(tx, body.id, terms, person)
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


# Find members who hold both an office and an ordinary place, and let an officer put that right.
# Earlier releases left a newly elected officer in both, and ended the membership of the person whom they replaced.


@dataclass(frozen=True, slots=True, kw_only=True)
class DoubleRole:
    """`person` holds `office` and the ordinary `seat`. `former` left when they took the office, or is ""."""

    seat: str
    person: str
    office: str
    title: str
    former: str
    former_name: str


@dataclass(frozen=True, slots=True, kw_only=True)
class CheckMembers:
    """`answers` gives, for each ordinary seat, the person who belongs in it or `VACANT`. A query needs none."""

    act: Act
    body: str
    answers: Mapping[str, str] | None = None


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class MembersChecked:
    restored: tuple[str, ...]


def list_double_roles(tx: Transaction, body: Body) -> list[DoubleRole]:
    terms, holders = tx.terms(body.terms), tx.holders(body.id)
    offices = {holders.get(seat.id): seat for seat in terms.seats if seat.office is not None}
    cases: list[DoubleRole] = []
    for seat in list_ordinary_seats(terms):
        if (person := holders.get(seat)) and person in offices:
            post = _find_removed(tx, body, offices[person].id, {case.former for case in cases})
            former = tx.person(post.person) if post else None
            case = DoubleRole(
                seat=seat,
                person=person,
                office=offices[person].shown_title,
                title=get_title(terms, seat),
                former=former.id if former else "",
                former_name=former.name if former else "",
            )
            cases.append(case)
    return cases


def _find_removed(tx: Transaction, body: Body, office: str, offered: set[str]) -> Appointment | None:
    """Return the appointment of the last person who lost an office and is no longer a member.

    If the Vice Chair became Chair, the member who went missing held the other office, so that is tried next.
    """
    terms, posts = tx.terms(body.terms), tx.appointments(body.id)
    seated = [post for post in posts if post.kind is PlaceKind.SEAT]
    members = {post.person for post in seated if post.state is not AppointmentState.ENDED} | offered
    last = {post.person: post for post in seated}.values()
    offices = {seat.id for seat in terms.seats if seat.office is not None}
    removed = [post for post in last if post.place in offices and post.ended_why == "succeeded"]
    removed = [post for post in removed if post.person not in members and may_sit(tx.person(post.person))]
    return max(removed, key=lambda post: (post.ended_at or post.entered_at, post.place == office), default=None)


def read_double_roles(tx: Transaction, query: CheckMembers) -> list[DoubleRole] | None:
    """Return None if the reader may not change this committee's members."""
    body = tx.body(query.body)
    if body is None:
        return None
    terms = tx.terms(body.terms)
    is_barred = check_role("appointment", get_officer_roles(tx, body.id, terms, query.act.person), terms) is not None
    return None if is_barred else list_double_roles(tx, body)


def check_members(tx: Transaction, command: CheckMembers) -> MembersChecked | Refusal:
    """Leave each officer with their office alone. Their other place is vacant, or goes back to the former officer."""
    body = tx.lock_body(command.body)
    if body is None:
        return refuse_unknown("no-such-body")
    terms, answers = tx.terms(body.terms), command.answers or {}
    finding = check_role("appointment", get_officer_roles(tx, body.id, terms, command.act.person), terms)
    if finding is None and is_meeting_under_way(tx, body):
        finding = not_met(terms, "members-in-meeting", "membership")
    if finding is not None:
        return refuse_in(tx, "appointment", finding, body=body.id)
    cases = [case for case in list_double_roles(tx, body) if answers.get(case.seat) in (VACANT, case.former or VACANT)]
    restored = {case.seat: case.former for case in cases if answers[case.seat] != VACANT}
    if not cases or not restored.keys().isdisjoint(find_promised(terms, tx.appointments(body.id))):
        return refuse_unknown("step-changed")
    ended = {post.person: post for post in tx.appointments(body.id) if post.kind is PlaceKind.SEAT}
    reseat(tx, body, tx.holders(body.id) | dict.fromkeys(case.seat for case in cases) | restored)
    for seat, person in restored.items():
        post, first_day = map_current_posts(tx, body.id)[seat], get_first_day(ended[person], ZoneInfo(terms.time_zone))
        tx.update(Appointment, post.id, member_since=first_day.isoformat())
        tell_appointed(tx, body, terms, replace(post, agreed=ended[person].agreed))
    return MembersChecked(restored=tuple(restored.values()))


@dataclass(frozen=True, slots=True, kw_only=True)
class KeepContact:
    """Command to add, change or remove an external office holder.

    `contact` is the ID of an existing entry, or empty for a new one. Empty fields keep their values. `leaves` ends the
    office.
    """

    act: Act
    body: str
    contact: str = ""
    leaves: bool = False
    office: str = ""
    name: str = ""
    email: str = ""
    agreed: str = ""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class ContactKept:
    """A saved contact. `was` is the ID of the entry that it replaces, and `ended` means that they left office."""

    contact: str
    body: str
    office: str
    name: str
    email: str
    was: str = ""
    ended: bool = False


def keep_contact(tx: Transaction, command: KeepContact) -> ContactKept | FieldErrors | Refusal:
    """Add, change or remove an external office holder. A change adds an entry, and never overwrites one."""
    body = tx.lock_body(command.body)
    if body is None:
        return refuse_unknown("no-such-body")
    terms = tx.terms(body.terms)
    if (bar := check_role("contact", get_officer_roles(tx, body.id, terms, command.act.person), terms)) is not None:
        return refuse_in(tx, "contact", bar, body=body.id)
    existing = {contact.id: contact for contact in tx.contacts(body.id)}
    before = existing.get(command.contact)
    after = _apply_changes(tx, command, before)
    errors = _validate(command, before, after, terms, existing)
    if errors:
        return FieldErrors(errors=errors)

    agreed = tx.text(clean_text(command.agreed, lines=True))
    if before is not None:
        tx.update(Contact, before.id, ended_at=tx.now())
    about = {"office": after.office, "agreed": agreed}
    if command.leaves:
        tx.log(body.id, "slack:contact:ended", {"contact": after.id, **about})
    else:
        tx.add(after)
        data = {"contact": after.id, "was": before.id if before else None, **about}
        kind = "slack:contact:changed" if before else "slack:contact:named"
        tx.log(body.id, kind, {**data, "text": tx.text(f"{after.name} <{after.email}>")})
    return ContactKept(
        contact=after.id,
        body=body.id,
        office=after.office,
        name=after.name,
        email=after.email,
        was=before.id if before and not command.leaves else "",
        ended=command.leaves,
    )


def _apply_changes(tx: Transaction, command: KeepContact, before: Contact | None) -> Contact:
    """Return the contact with the command's changes applied, or unchanged if they are leaving."""
    if before is not None and command.leaves:
        return before
    name, email = clean_text(command.name), email_typed(command.email) or clean_text(command.email)
    return Contact(
        team=tx.team,
        id=tx.new_id(),
        body=command.body,
        office=command.office or (before.office if before else ""),
        name=name or (before.name if before else email),
        email=email or (before.email if before else ""),
        entered_by=command.act.person,
        entered_at=tx.now(),
    )


def _validate(
    command: KeepContact, before: Contact | None, after: Contact, terms: Terms, existing: dict[str, Contact]
) -> dict[str, Finding]:
    errors: dict[str, Finding] = {}
    if before is None and (command.contact or command.leaves):
        errors["contact"] = Finding(code="contact-missing", met=False, reading="register")
    if after.office not in (*offices_of(terms), REPLIES):
        errors["office"] = Finding(code="office-missing", met=False, reading="entry")
    if not email_typed(after.email):
        errors["email"] = explain_bad_email(after.email)
    others = (entry for entry in existing.values() if before is None or entry.id != before.id)
    if any((entry.office, entry.email.casefold()) == (after.office, after.email.casefold()) for entry in others):
        errors["email"] = Finding(code="contact-taken", met=False, facts={"email": after.email}, reading="register")
    if "email" not in errors and (error := check_words(after.name, name="name", limit=NAME_LIMIT)) is not None:
        errors["name"] = error
    agreed = clean_text(command.agreed, lines=True)
    if (error := check_words(agreed, name="agreed", limit=AGREED_LIMIT)) is not None:
        errors["agreed"] = error
    return errors
