"""Appoint people to seats, places in attendance and offices, end appointments, and announce both.

A seat that belongs to the chair of another body passes to that body's next chair.
"""

from __future__ import annotations

import re
from dataclasses import dataclass, replace
from datetime import date, timedelta
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding, Refusal
from bot.services.bodies.appointing_rights import check_may_appoint
from bot.services.bodies.holders import (
    Place,
    SettlePlaces,
    Term,
    current,
    enrol,
    first_day,
    leave,
    settle_places,
    today,
)
from bot.services.bodies.newcomers import what_waits
from bot.services.common.fields import FieldErrors, check_words, clean_text
from bot.services.common.messages import describe_body, notify_about_body, notify_channel
from bot.services.common.refusals import refuse_in, refuse_unknown
from bot.services.decisions.signature import ask_anew
from bot.services.meetings.calling import tell_newcomer
from bot.services.people.address_checks import request_address_checks
from bot.services.people.in_body import may_sit
from bot.services.people.parents import parent_here
from bot.services.people.places import in_charge, places_of
from bot.services.people.seats import is_signatory
from storage.facts import Act, AppointmentState, PersonKind, PlaceKind
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from bot.rules.terms.parts import Terms
    from storage.facts import Appointment, Body
    from storage.transaction import Transaction

AGREED_LIMIT = 300
_KINDS = frozenset(kind.value for kind in PlaceKind)
_DAY = re.compile(r"\d{4}-\d{2}-\d{2}")


@dataclass(frozen=True, slots=True, kw_only=True)
class Appoint:
    """Command to appoint a person to a place: `seat:dental`, `attendee:finance` or `office:secretariat`.

    `since` is the first day (ISO), and defaults to today. `until` is the last day, or empty for no end. `asked_by` is
    the original requester, if a second person is approving the appointment.
    """

    act: Act
    body: str
    place: str
    person: str
    agreed: str
    since: str = ""
    until: str = ""
    asked_by: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class EndAppointment:
    """Command to end an appointment from the day `since` (ISO).

    `person` says whose, because an office may have several holders.
    """

    act: Act
    body: str
    place: str
    agreed: str
    person: str = ""
    since: str = ""
    asked_by: str = ""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class Appointed:
    """A recorded appointment. If `now` is False, it takes effect on `since`."""

    appointment: str
    body: str
    place: str
    person: str
    since: str
    now: bool


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class AppointmentEnded:
    appointment: str
    body: str
    place: str
    person: str
    since: str
    now: bool


def appoint(tx: Transaction, command: Appoint) -> Appointed | FieldErrors | Refusal:
    """Appoint a person to a place from a given day. The previous holder leaves, but their votes stand."""
    loaded = _lock_if_allowed(tx, command)
    if isinstance(loaded, Refusal):
        return loaded
    body, terms = loaded
    errors, place = _check_start(tx, body, terms, command)
    if errors or place is None:
        return FieldErrors(errors=errors)

    day = today(tx.now(), terms)
    since = first_day(tx, body, terms, place.kind, command.since, seat=place.name)
    coming = since > day
    if not coming and place.kind is not PlaceKind.OFFICE:
        for before in current(tx, place):
            leave(tx, before, "succeeded")
            tell_ended(tx, body, terms, before, day)
    agreed = clean_text(command.agreed, lines=True)
    term = Term(since=since, until=command.until, agreed=agreed)
    appointment = enrol(tx, place, command.person, term, coming=coming)
    data = {"appointment": appointment.id, "kind": place.kind.value, "place": place.name, "person": appointment.person}
    data |= {"since": since, "until": command.until, "agreed": tx.text(agreed)}
    tx.log(body.id, "slack:appointment:made", data)
    tell_appointed(tx, body, terms, appointment)
    follow_chair(tx, body, appointment)
    if not coming and is_signatory(terms, command.place):
        ask_anew(tx, body)
    return Appointed(
        appointment=appointment.id,
        body=body.id,
        place=command.place,
        person=appointment.person,
        since=since,
        now=not coming,
    )


def end_appointment(tx: Transaction, command: EndAppointment) -> AppointmentEnded | FieldErrors | Refusal:
    """End an appointment from a given day. A seat is then vacant until someone else is appointed."""
    loaded = _lock_if_allowed(tx, command)
    if isinstance(loaded, Refusal):
        return loaded
    body, terms = loaded
    errors, held = _check_end(tx, body, terms, command)
    if errors:
        return FieldErrors(errors=errors)

    day = today(tx.now(), terms)
    (appointment,) = held
    since = first_day(tx, body, terms, appointment.kind, command.since)
    agreed = clean_text(command.agreed, lines=True)
    if since <= day:
        leave(tx, appointment, agreed)
    else:
        until = (date.fromisoformat(since) - timedelta(days=1)).isoformat()
        tx.limit_appointment(appointment.id, until, agreed, command.act.person)
        data = {"appointment": appointment.id, "until": until, "agreed": tx.text(agreed)}
        tx.log(body.id, "slack:appointment:limited", data)
    tell_ended(tx, body, terms, appointment, since)
    if since <= day and is_signatory(terms, command.place):
        ask_anew(tx, body)
    about = {"appointment": appointment.id, "body": body.id, "place": command.place, "person": appointment.person}
    return AppointmentEnded(**about, since=since, now=since <= day)


def wrong_in(tx: Transaction, command: Appoint | EndAppointment) -> FieldErrors | Refusal | None:
    """Return the errors or refusal that would stop an appointment being made or ended, without applying it."""
    loaded = _lock_if_allowed(tx, command)
    if isinstance(loaded, Refusal):
        return loaded
    check = _check_start(tx, *loaded, command) if isinstance(command, Appoint) else _check_end(tx, *loaded, command)
    return FieldErrors(errors=check[0]) if check[0] else None


def _check_start(
    tx: Transaction, body: Body, terms: Terms, command: Appoint
) -> tuple[dict[str, Finding], Place | None]:
    """Validate a new appointment, and return the errors by field and the parsed place."""
    errors, place = _check_fields(body, terms, command)
    since = first_day(tx, body, terms, place.kind, command.since, seat=place.name) if place else today(tx.now(), terms)
    if command.until and command.until < since:
        errors["until"] = Finding(code="day-order", met=False, reading="entry")
    if not command.person:
        errors["person"] = Finding(code="person-needed", met=False, reading="entry")
    elif not may_sit(tx.person(command.person)):
        errors["person"] = Finding(code="holder-unknown", met=False, facts={"person": command.person}, reading="entry")
    elif place and any(holder.person == command.person for holder in current(tx, place)):
        errors["person"] = Finding(code="place-taken", met=False, facts={"person": command.person}, reading="register")
    return errors, place


def _check_end(
    tx: Transaction, body: Body, terms: Terms, command: EndAppointment
) -> tuple[dict[str, Finding], tuple[Appointment, ...]]:
    """Validate the ending of an appointment, and return the errors by field and the matching appointments."""
    errors, place = _check_fields(body, terms, command)
    held = current(tx, place) if place else ()
    held = tuple(holder for holder in held if command.person in ("", holder.person))
    if place and not held:
        errors["place"] = Finding(code="place-empty", met=False, reading="register")
    elif len(held) > 1:
        errors["person"] = Finding(code="person-needed", met=False, reading="entry")
    return errors, held


def settle(tx: Transaction, command: SettlePlaces) -> int:
    """Start and end the appointments that are due, announce those that began, and return how many began."""
    begun = settle_places(tx, command)
    body = tx.body(command.body)
    if body is not None:
        for appointment in begun:
            tell_appointed(tx, body, tx.terms(body.terms), appointment, began=True)
            follow_chair(tx, body, replace(appointment, state=AppointmentState.CURRENT))
        ask_anew(tx, body)
    return len(begun)


def _lock_if_allowed(tx: Transaction, command: Appoint | EndAppointment) -> tuple[Body, Terms] | Refusal:
    """Lock and return the body with its terms, or refuse if the requester may not change this appointment."""
    body = tx.lock_body(command.body)
    if body is None:
        return refuse_unknown("no-such-body")

    terms, by = tx.terms(body.terms), command.asked_by or command.act.person
    bar = check_may_appoint(
        tx, body, command.place, by=by, person=command.person if isinstance(command, Appoint) else ""
    )
    return (body, terms) if bar is None else refuse_in(tx, "appointment", bar, body=body.id)


def _check_fields(
    body: Body, terms: Terms, command: Appoint | EndAppointment
) -> tuple[dict[str, Finding], Place | None]:
    """Validate the place, the dates and who agreed, and return the errors by field and the parsed place."""
    errors: dict[str, Finding] = {}
    kind, _, name = command.place.partition(":")
    is_known = kind in _KINDS and name in places_of(terms)[PlaceKind(kind)]
    if not is_known:
        errors["place"] = Finding(code="place-unknown", met=False, facts={"name": command.place[:60]}, reading="entry")
    for field in ("since", "until"):
        value = getattr(command, field, "")
        if value and not _is_day(value):
            errors[field] = Finding(code="day-unreadable", met=False, reading="entry")
    agreed = clean_text(command.agreed, lines=True)
    if (error := check_words(agreed, name="agreed", limit=AGREED_LIMIT)) is not None:
        errors["agreed"] = error
    return errors, Place(body=body.id, kind=PlaceKind(kind), name=name) if is_known else None


def _is_day(text: str) -> bool:
    try:
        return bool(_DAY.fullmatch(text)) and date.fromisoformat(text) is not None
    except ValueError:
        return False


def _describe_appointment(body: Body, terms: Terms, appointment: Appointment) -> dict[str, object]:
    titles = {seat.id: seat.title for seat in terms.seats} | {place.id: place.title for place in terms.attendees}
    return {
        **describe_body(body, terms),
        "person": appointment.person,
        "kind": appointment.kind.value,
        "place": appointment.place,
        "since": appointment.since,
        "until": appointment.until,
        "title": titles.get(appointment.place, ""),
        "agreed": appointment.agreed,
    }


def tell_appointed(tx: Transaction, body: Body, terms: Terms, one: Appointment, *, began: bool = False) -> None:
    """Announce an appointment to the appointee and the channel. A new member also gets the open votes."""
    data = {
        **_describe_appointment(body, terms, one),
        "by": one.entered_by,
        "coming": one.state is AppointmentState.COMING,
    }
    data["coming"] = data["coming"] and not began
    about = f"{one.id}:{'begun' if began else 'made'}"
    seated = one.kind is PlaceKind.SEAT and not data["coming"]
    waits = what_waits(tx, body, one.person) if seated else {}
    notify_about_body(tx, "appointed", body, one.person, about, data={**data, **waits})
    by_email = (profile := tx.person(one.person)) is not None and profile.kind is PersonKind.OUTSIDE
    notify_channel(tx, "members-changed", body, about, {**data, "ended": False, "by_email": by_email})
    if not data["coming"]:
        tell_newcomer(tx, body, one.person)
    request_address_checks(tx, body.id)


def tell_ended(tx: Transaction, body: Body, terms: Terms, one: Appointment, since: str) -> None:
    """Announce the end of an appointment to the person leaving and to the channel."""
    data = {**_describe_appointment(body, terms, one), "by": tx.act.person, "since": since}
    notify_about_body(tx, "appointment-over", body, one.person, one.id, data=data)
    notify_channel(tx, "members-changed", body, f"{one.id}:ended", {**data, "ended": True})


def tell_role_removed(tx: Transaction, body: Body, before: Terms, appointment: Appointment, by: str) -> None:
    """Tell someone that new terms, which `by` entered, have ended their appointment today."""
    data = {**_describe_appointment(body, before, appointment), "by": by, "since": today(tx.now(), before)}
    # They may already have been told of a later last day, under the appointment's own ID.
    notify_about_body(tx, "appointment-over", body, appointment.person, f"{appointment.id}:removed", data=data)


def follow_chair(tx: Transaction, body: Body, made: Appointment) -> None:
    """Give a body's new Chair the corresponding seat in its parent body, and notify the parent's officers."""
    terms = tx.terms(body.terms)
    is_chair = (made.kind, made.place, made.state) == (PlaceKind.SEAT, terms.chair, AppointmentState.CURRENT)
    parent = parent_here(tx, body) if is_chair else None
    above = tx.lock_body(parent.id) if parent is not None and parent.id != body.id else None
    if above is None:
        return
    parent_terms = tx.terms(above.terms)
    seat = _find_parent_seat(tx, above, body, made)
    if seat is None:
        return

    place, day = Place(body=above.id, kind=PlaceKind.SEAT, name=seat), today(tx.now(), parent_terms)
    since = first_day(tx, above, parent_terms, PlaceKind.SEAT, "")
    before = current(tx, place)
    if since == day:
        for previous in before:
            leave(tx, previous, "succeeded")
            tell_ended(tx, above, parent_terms, previous, day)
    follows = enrol(tx, place, made.person, Term(since=since, agreed=made.agreed), coming=since > day)
    data = {"appointment": follows.id, "kind": "seat", "place": seat, "person": made.person, "follows": body.id}
    tx.log(above.id, "slack:appointment:made", data)
    tell_appointed(tx, above, parent_terms, follows)
    notice = {
        **describe_body(above, parent_terms),
        "person": made.person,
        "title": parent_terms.seat(seat).title,
        "since": since,
    }
    notice |= {"of": body.name, "before": before[0].person if before else ""}
    for person in sorted(frozenset().union(*in_charge(tx, above.id, parent_terms)) - {made.person}):
        notify_about_body(tx, "seat-follows", above, person, follows.id, data=notice)


def _find_parent_seat(tx: Transaction, above: Body, body: Body, new_chair: Appointment) -> str | None:
    """Return the parent body's seat for this body's new Chair, or None if they need none.

    Prefer the seat that the former Chair holds, and then a vacant seat named after the body.
    """
    seats = [seat for seat in tx.terms(above.terms).seats if seat.chair_of == tx.terms(body.terms).id]
    holders = tx.holders(above.id)
    if any(holders.get(seat.id) == new_chair.person for seat in seats):
        return None
    ended = [
        appointment
        for appointment in tx.appointments(body.id)
        if (appointment.kind, appointment.place, appointment.state)
        == (PlaceKind.SEAT, new_chair.place, AppointmentState.ENDED)
    ]
    former = ended[-1].person if ended else None
    inherited = (seat.id for seat in seats if former is not None and holders.get(seat.id) == former)
    vacant = (
        seat.id
        for seat in seats
        if holders.get(seat.id) is None and seat.named and _get_qualifier(seat.title) in body.name
    )
    return next(inherited, None) or next(vacant, None)


def _get_qualifier(title: str) -> str:
    """Return the bracketed part of a seat's title: "Rhydfelin" for "Cluster Lead (Rhydfelin)"."""
    return title.rpartition("(")[2].rstrip(")")
