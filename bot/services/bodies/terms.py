"""Store the versions of a committee's terms, with the guidance that they cite and the interview they came from.

Each version applies from a date, and a decision keeps the version that it opened under.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime
from typing import Any, cast
from zoneinfo import ZoneInfo

from bot.rules.days.dates import begins as day_begins
from bot.rules.editing.quorum import rename_roles
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.terms.parts import Seat, Terms
from bot.rules.terms.reading import TermsError, read_terms
from bot.rules.terms.titles import list_numbers
from bot.services.alternates.mandates import end_for_later
from bot.services.bodies.appointments import tell_role_removed
from bot.services.bodies.holders import Place, SettlePlaces, Term, enrol, leave, places_due, today
from bot.services.checks.fields import TEXT_LIMIT, TITLE_LIMIT, FieldErrors, check_words, clean_text, wrong_fields
from bot.services.checks.permissions import check_role
from bot.services.decisions.signature import ask_anew
from bot.services.participants.body_roles import as_written, get_officer_roles, in_charge, places_of
from bot.services.participants.meeting_facts import dispersed
from bot.services.participants.meeting_roles import open_at
from bot.services.participants.seats import BY_TERMS, signing_office
from bot.services.shared_writes.messages import describe_body, notify_about_body, notify_channel
from bot.services.shared_writes.refusals import refuse_in, refuse_unknown
from bot.terms.interview.terms import list_left_to_people
from storage.facts import Act, Appointment, AppointmentState, Body, Contact, PlaceKind, Version
from storage.facts.bodies import AdoptedInterview
from storage.facts.guidance import Guidance
from storage.queries.inbox import service_result
from storage.transaction import Transaction


def keep_filled_roles(
    tx: Transaction, body: Body, data: Mapping[str, Any], fill: Mapping[str, object], day: str
) -> Mapping[str, Any]:
    """Return terms that start on this ISO date, numbered so that as many members as possible keep their seats."""
    posts = [
        post
        for post in tx.appointments(body.id)
        if post.kind is PlaceKind.SEAT and post.state is not AppointmentState.ENDED
    ]
    lasting = [post for post in posts if not post.until or post.until >= day]
    serving = {post.place for post in lasting if post.state is AppointmentState.CURRENT or post.since <= day}
    claims = (serving, {post.place for post in lasting}, {post.place for post in posts})
    ranked = sorted(tx.terms(body.terms).seats, key=lambda seat: [seat.id not in seats for seats in claims])
    seats = [_renumber(entry, ranked) for entry in data["seats"]]
    if seats == list(data["seats"]):
        return data
    renamed = {old["id"]: new["id"] for old, new in zip(data["seats"], seats, strict=True)}
    renumbered = {**data, "seats": seats, "quorum": rename_roles(data["quorum"], renamed)}
    try:
        read_terms(renumbered, fill)
    except TermsError:  # An office or a rule names one of the seats, which must then keep its ID.
        return data
    return renumbered


def _renumber(entry: Mapping[str, Any], ranked: list[Seat]) -> Mapping[str, Any]:
    """Give an entry the highest ranked of its current copies, and the lowest free numbers for any more."""
    how_many = entry.get("number") or 1
    kept = [seat for seat in ranked if seat.role == entry["id"]][:how_many]
    if not kept or "each" in entry:
        return entry
    plain = {key: value for key, value in entry.items() if key not in ("skipped_numbers", "first_unnumbered")}
    if how_many == 1:
        return plain | {"id": kept[0].id}
    if any(seat.id == entry["id"] for seat in kept):
        plain["first_unnumbered"] = True
    numbers = {seat.number for seat in kept}
    numbers.update(list_numbers(how_many - len(kept), numbers))
    skipped = [number for number in range(1, max(numbers)) if number not in numbers]
    return plain | {"skipped_numbers": skipped} if skipped else plain


def notify_left_rules(tx: Transaction, body: Body, terms: Terms, version: int) -> None:
    """Send the rules left to people, if any, once to everyone who may chair, and ask which affect results."""
    if sentences := list_left_to_people(terms):
        data = {**describe_body(body, terms), "body_id": body.id, "sentences": list(sentences)}
        chairs, _ = in_charge(tx, body.id, terms)
        for person in sorted(chairs):
            notify_about_body(tx, "rules-left", body, person, f"{body.id}:{version}:asked", data=data)


@dataclass(frozen=True, slots=True, kw_only=True)
class BringIntoForce:
    """Command to apply any version of the terms that is due in the body whose ID is `body`."""

    act: Act
    body: str


@dataclass(frozen=True, slots=True, kw_only=True)
class NewVersion:
    """A new version of the terms, with the values of its blanks. `holds_from` is an ISO date in the terms' zone."""

    terms: Mapping[str, object]
    fill: Mapping[str, object]
    holds_from: str
    agreed: str
    entered_by: str


def first_version(tx: Transaction, body: Body, agreed: str, entered_by: str = "") -> None:
    """Record a new body's terms as version 1, in force from now."""
    _store_version(tx, body, 1, sha=body.terms, begins=tx.now(), agreed=agreed, entered_by=entered_by or tx.act.person)


def add_version(tx: Transaction, body: Body, new: NewVersion) -> Version:
    """Add the next version of a body's terms, to come into force on its start date.

    It applies at once if that date has come and no vote is open at a meeting.
    """
    sha = tx.put_terms(keep_filled_roles(tx, body, new.terms, new.fill, new.holds_from), new.fill)
    zone = ZoneInfo(tx.terms(sha).time_zone)
    before = tx.versions(body.id)
    begins = max([day_begins(date.fromisoformat(new.holds_from), zone), *(first.holds_from for first in before[:1])])
    number = len(before) + 1
    version = _store_version(tx, body, number, sha=sha, begins=begins, agreed=new.agreed, entered_by=new.entered_by)
    data = {"version": version.version, "terms": sha, "holds_from": begins, "agreed": tx.text(new.agreed)}
    tx.log(body.id, "setup:terms:agreed", data)
    if begins > tx.now() or _is_voting(tx, body):
        notify_channel(tx, "terms-coming", body, f"{body.id}:{version.version}", _describe_version(tx, body, version))
    else:
        _put_in_force(tx, body, version)
    return version


def check_currency(tx: Transaction, body: Body, terms: Terms, holds_from: str) -> Finding | None:
    """Return why a new version can't have its currency, or None.

    Another currency must apply at once, with no other version waiting. Otherwise a cost could be entered in one
    currency and later be read in the other.
    """
    current = tx.terms(body.terms).currency
    if terms.currency == current:
        return None
    if tx.has_amounts(body.id):
        return Finding(code="currency-fixed", met=False, facts={"currency": current}, reading="entry")
    is_waiting = any(version.holds_from > tx.now() for version in tx.versions(body.id))
    if is_waiting or _find_due_version(tx, body).terms != body.terms:
        return Finding(code="currency-change-waiting", met=False, reading="entry")
    if _is_voting(tx, body):
        return Finding(code="currency-during-vote", met=False, reading="entry")
    if holds_from > today(tx.now(), terms):
        return Finding(code="currency-starts-later", met=False, reading="entry")
    return None


def version_due(tx: Transaction, query: BringIntoForce) -> bool:
    """Return whether a newer version of the terms is due to come into force. Read-only."""
    body = tx.body(query.body)
    return body is not None and _find_due_version(tx, body).terms != body.terms and not _is_voting(tx, body)


def changes_due(tx: Transaction, query: SettlePlaces) -> bool:
    """Return whether an appointment is due to start or end, or new terms are due to apply. Read-only."""
    return places_due(tx, query) or version_due(tx, BringIntoForce(act=query.act, body=query.body))


def bring_into_force(tx: Transaction, command: BringIntoForce) -> bool:
    """Apply the latest version of the terms that is due. Return False if there is none, or it must wait."""
    body = tx.lock_body(command.body)
    if body is None or (version := _find_due_version(tx, body)).terms == body.terms or _is_voting(tx, body):
        return False
    _put_in_force(tx, body, _renumber_again(tx, body, version))
    return True


def _renumber_again(tx: Transaction, body: Body, version: Version) -> Version:
    """Return a version or, if different roles have fallen vacant since it was agreed, a copy that removes those."""
    terms = tx.terms(version.terms)
    data, fill = as_written(terms)
    renumbered = keep_filled_roles(tx, body, data, fill, today(tx.now(), terms))
    if renumbered is data:
        return version
    number, sha = len(tx.versions(body.id)) + 1, tx.put_terms(renumbered, fill)
    copy = replace(version, version=number, terms=sha, entered_at=tx.now())
    tx.add(copy)
    logged = {"version": number, "terms": sha, "holds_from": copy.holds_from, "agreed": tx.text(copy.agreed)}
    tx.log(body.id, "setup:terms:agreed", logged)
    return copy


def _find_due_version(tx: Transaction, body: Body) -> Version:
    started = [version for version in tx.versions(body.id) if version.holds_from <= tx.now()]
    return max(started, key=lambda version: (version.holds_from, version.version))


def _is_voting(tx: Transaction, body: Body) -> bool:
    """Return whether a vote is open at a meeting. Seats and attendance must not change until it closes."""
    held = tx.sitting_now(body.id)
    meeting = tx.meeting(held) if held is not None and open_at(tx, held) else None
    return meeting is not None and dispersed(tx.terms(body.terms), meeting, tx.now()) is None


def _put_in_force(tx: Transaction, body: Body, version: Version) -> None:
    """Switch a body to a version of its terms, ending appointments to removed places and adding vacant seats.

    Open decisions keep the terms that they opened under.
    """
    before, after = tx.terms(body.terms), tx.terms(version.terms)
    gone = _find_removed_places(before, after)
    for mandate in tx.mandates(body.id):
        if not gone[PlaceKind.SEAT].isdisjoint({mandate.seat, mandate.holder}):
            end_for_later(tx, body, mandate, BY_TERMS)
    tx.update(Body, body.id, terms=version.terms)
    left = _list_appointments_to(tx, body, gone)
    for appointment in left:
        leave(tx, appointment, BY_TERMS)
    for seat in gone[PlaceKind.SEAT]:
        tx.remove_seat(body.id, seat)
    new = [seat for seat in after.seats if seat.id not in before.seat_by_id]
    for new_seat in new:
        tx.appoint(body.id, new_seat.id, None)
    _carry_over_holders(tx, left, before, after)
    tx.log(body.id, "setup:terms:in-force", {"version": version.version, "terms": version.terms})
    tx.checkpoint(body.id)
    notify_channel(tx, "terms-in-force", body, f"{body.id}:{version.version}", _describe_version(tx, body, version))
    for appointment in left:
        if _find_new_place(appointment, before, after) is None:
            tell_role_removed(tx, body, before, appointment, version.entered_by)
    notify_left_rules(tx, body, after, version.version)
    if signing_office(before) != signing_office(after):
        ask_anew(tx, body)


def list_lost_appointments(tx: Transaction, body: Body, after: Terms) -> list[Appointment]:
    """Return the current and coming appointments that these terms would end without giving another in return."""
    before = tx.terms(body.terms)
    ended = _list_appointments_to(tx, body, _find_removed_places(before, after))
    return [appointment for appointment in ended if _find_new_place(appointment, before, after) is None]


def _find_removed_places(before: Terms, after: Terms) -> dict[PlaceKind, set[str]]:
    kept = places_of(after)
    return {kind: set(names).difference(kept[kind]) for kind, names in places_of(before).items()}


def _list_appointments_to(tx: Transaction, body: Body, places: Mapping[PlaceKind, set[str]]) -> list[Appointment]:
    return [
        entry
        for entry in tx.appointments(body.id)
        if entry.state is not AppointmentState.ENDED and entry.place in places.get(entry.kind, ())
    ]


def _find_new_place(previous: Appointment, before: Terms, after: Terms) -> Place | None:
    """Return the first part of a seat that was split, or the same role if it moved between members and attendees."""
    if previous.kind is PlaceKind.OFFICE:
        return None
    for seat in after.seats if previous.kind is PlaceKind.SEAT else ():
        is_first_copy = bool(seat.kind) and seat.id == f"{previous.place}-1"
        if seat.id not in before.seat_by_id and (is_first_copy or seat.is_one_of(previous.place)):
            return Place(body=previous.body, kind=PlaceKind.SEAT, name=seat.id)
    kind = PlaceKind.ATTENDEE if previous.kind is PlaceKind.SEAT else PlaceKind.SEAT
    if previous.place in places_of(after)[kind]:
        return Place(body=previous.body, kind=kind, name=previous.place)
    return None


def _carry_over_holders(tx: Transaction, left: list[Appointment], before: Terms, after: Terms) -> None:
    for previous in left:
        if (place := _find_new_place(previous, before, after)) is not None:
            term = Term(since=previous.since, until=previous.until, agreed=previous.agreed)
            post = enrol(tx, place, previous.person, term, coming=previous.state is AppointmentState.COMING)
            tx.update(Appointment, post.id, member_since=previous.member_since, ended_why=previous.ended_why)


def _describe_version(tx: Transaction, body: Body, version: Version) -> dict[str, object]:
    terms = tx.terms(version.terms)
    return {
        **describe_body(body, terms),
        "version": version.version,
        "holds_from": version.holds_from.isoformat(),
        "agreed": version.agreed,
    }


def _store_version(
    tx: Transaction, body: Body, number: int, *, sha: str, begins: datetime, agreed: str, entered_by: str
) -> Version:
    version = Version(
        team=tx.team,
        body=body.id,
        version=number,
        terms=sha,
        holds_from=begins,
        agreed=agreed,
        entered_by=entered_by,
        confirmed_by=tx.act.person,
        entered_at=tx.now(),
    )
    tx.add(version)
    return version


def add_contact(tx: Transaction, body: str, office: str, name: str, email: str) -> Contact:
    """Store and log an office holder who is outside the workspace and is reached by email."""
    contact = Contact(
        team=tx.team,
        id=tx.new_id(),
        body=body,
        office=office,
        name=name,
        email=email,
        entered_by=tx.act.person,
        entered_at=tx.now(),
    )
    tx.add(contact)
    tx.log(body, "setup:contact:named", {"contact": contact.id, "office": office, "text": tx.text(f"{name} <{email}>")})
    return contact


def keep_interview(
    tx: Transaction, body: str, interview: Mapping[str, object], cases: Sequence[Mapping[str, Any]]
) -> None:
    """Store an interview and its cases with the version of the terms that has just been added."""
    version = tx.versions(body)[-1].version
    tx.add(
        AdoptedInterview(team=tx.team, body=body, version=version, interview=interview, cases={"cases": list(cases)})
    )


def find_interview(tx: Transaction, body: Body) -> Mapping[str, object] | None:
    """Return the dumped interview that the terms in force came from, or None if they came from somewhere else.

    An older interview is not offered, because building terms from it would undo the changes made since.
    """
    same = [version.version for version in tx.versions(body.id) if version.terms == body.terms]
    for number in reversed(same):
        adopted = tx.latest_interview(body.id, number)
        if adopted is not None and adopted.version in same:
            return adopted.interview
    return None


def list_cases(tx: Transaction, body: str, version: int | None = None) -> list[dict[str, Any]]:
    """Return the cases for a version of the terms, by default the newest. They apply until the next interview."""
    adopted = tx.latest_interview(body, len(tx.versions(body)) if version is None else version)
    return [] if adopted is None else cast("list[dict[str, Any]]", adopted.cases["cases"])


@dataclass(frozen=True, slots=True, kw_only=True)
class EnterGuidance:
    """Command to store guidance. `words` is a link or the text itself, or empty to remove it."""

    act: Act
    body: str
    title: str
    words: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class GuidanceEntered:
    body: str
    title: str


def enter_guidance(tx: Transaction, command: EnterGuidance) -> GuidanceEntered | FieldErrors | Refusal:
    """Store a piece of guidance, replacing any earlier one with the same title."""
    body = tx.lock_body(command.body)
    if body is None:
        return refuse_unknown("no-such-body")
    terms = tx.terms(body.terms)
    if (bar := check_role("guidance", get_officer_roles(tx, body.id, terms, command.act.person), terms)) is not None:
        return refuse_in(tx, "guidance", bar, body=body.id)
    title, words = clean_text(command.title), clean_text(command.words, lines=True)
    errors = {
        "title": check_words(title, name="title", limit=TITLE_LIMIT),
        "words": check_words(words, name="words", limit=TEXT_LIMIT, required=False),
    }
    if (invalid := wrong_fields(errors)) is not None:
        return invalid
    guidance = Guidance(
        team=tx.team,
        id=tx.new_id(),
        body=body.id,
        title=title,
        words=words,
        entered_by=command.act.person,
        entered_at=tx.now(),
    )
    tx.add(guidance)
    tx.log(body.id, "slack:guidance:entered", {"guidance": guidance.id, "text": tx.text(f"{title}\n{words}")})
    return GuidanceEntered(body=body.id, title=title)


def guidance_of(tx: Transaction, body: str) -> Mapping[str, str]:
    """Return the body's current guidance, by title."""
    last = {entry.title: entry.words for entry in tx.all(Guidance, body=body)}
    return {title: words for title, words in last.items() if words}
