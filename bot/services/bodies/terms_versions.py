"""Versions of a body's terms. Each applies from a date, and a decision keeps the version it opened under."""

from __future__ import annotations

from dataclasses import dataclass, replace
from datetime import date, datetime
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.days.local_times import begins as day_begins
from bot.rules.facts.findings import Finding
from bot.services.alternates.ending_mandates import end_for_later
from bot.services.bodies.appointments import tell_role_removed
from bot.services.bodies.holders import Place, SettlePlaces, Term, enrol, leave, places_due, today
from bot.services.bodies.left_rules import notify_left_rules
from bot.services.bodies.smaller_boards import keep_filled_roles
from bot.services.common.messages import describe_body, notify_channel
from bot.services.decisions.signature import ask_anew
from bot.services.people.at_meeting import open_at
from bot.services.people.meeting_hours import dispersed
from bot.services.people.places import as_written, places_of
from bot.services.people.seats import BY_TERMS, signing_office
from storage.facts import Act, Appointment, AppointmentState, Body, Contact, PlaceKind, Version

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.rules.terms.parts import Terms
    from storage.transaction import Transaction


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
