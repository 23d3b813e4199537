"""Appoint people to seats, places in attendance and offices, end appointments, and announce both.

A seat that belongs to the chair of another body passes to that body's next chair.
"""

from __future__ import annotations

import re
from dataclasses import dataclass, replace
from datetime import date, timedelta
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding, Refusal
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
from bot.services.common.permissions import check_role
from bot.services.common.refusals import refuse_in, refuse_unknown
from bot.services.decisions.signature import ask_anew
from bot.services.imports.rosters import may_sit
from bot.services.meetings.calling import tell_newcomer
from bot.services.people.parents import parent_here
from bot.services.people.places import in_charge, places_of, roles_in
from bot.services.people.seats import is_signatory
from bot.services.record.signatories import bar_to_naming
from storage.facts import Act, AppointmentState, PlaceKind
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
    """`place`: `seat:dental`, `attendee:finance`, `office:secretariat`. `since`: first day, `until`: last (ISO).

    An empty `since` is today; an empty `until` sets no end. `asked_by`: who asked for it, where a second person acts.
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
    """`person`: whose (an office may have several holders); `since`: from which day the place is left (ISO)."""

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
    """`now`: it holds already; else from `since` on."""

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
    """Give somebody a place from a day on. Whoever held a seat leaves it; cast ballots stand."""
    found = _entry(tx, command)
    if isinstance(found, Refusal):
        return found
    body, terms = found
    errors, place = _appointing(tx, body, terms, command)
    if errors or place is None:
        return FieldErrors(errors=errors)

    day = today(tx.now(), terms)
    since = first_day(tx, body, terms, place.kind, command.since)
    coming = since > day
    if not coming and place.kind is not PlaceKind.OFFICE:
        for before in current(tx, place):
            leave(tx, before, "succeeded")
            tell_ended(tx, body, terms, before, day)
    agreed = clean_text(command.agreed, lines=True)
    term = Term(since=since, until=command.until, agreed=agreed)
    made = enrol(tx, place, command.person, term, coming=coming)
    data = {"appointment": made.id, "kind": place.kind.value, "place": place.name, "person": made.person}
    data |= {"since": since, "until": command.until, "agreed": tx.text(agreed)}
    tx.log(body.id, "slack:appointment:made", data)
    tell_appointed(tx, body, terms, made)
    follow_chair(tx, body, made)
    if not coming and is_signatory(terms, command.place):
        ask_anew(tx, body)
    return Appointed(
        appointment=made.id, body=body.id, place=command.place, person=made.person, since=since, now=not coming
    )


def end_appointment(tx: Transaction, command: EndAppointment) -> AppointmentEnded | FieldErrors | Refusal:
    """Somebody leaves a place from a day on; a seat is then vacant until somebody is appointed."""
    found = _entry(tx, command)
    if isinstance(found, Refusal):
        return found
    body, terms = found
    errors, held = _ending(tx, body, terms, command)
    if errors:
        return FieldErrors(errors=errors)

    day = today(tx.now(), terms)
    (one,) = held
    since = first_day(tx, body, terms, one.kind, command.since)
    agreed = clean_text(command.agreed, lines=True)
    if since <= day:
        leave(tx, one, agreed)
    else:
        until = (date.fromisoformat(since) - timedelta(days=1)).isoformat()
        tx.limit_appointment(one.id, until, agreed, command.act.person)
        data = {"appointment": one.id, "until": until, "agreed": tx.text(agreed)}
        tx.log(body.id, "slack:appointment:limited", data)
    tell_ended(tx, body, terms, one, since)
    if since <= day and is_signatory(terms, command.place):
        ask_anew(tx, body)
    about = {"appointment": one.id, "body": body.id, "place": command.place, "person": one.person}
    return AppointmentEnded(**about, since=since, now=since <= day)


def wrong_in(tx: Transaction, command: Appoint | EndAppointment) -> FieldErrors | Refusal | None:
    """What would keep it from being recorded. Changes nothing."""
    found = _entry(tx, command)
    if isinstance(found, Refusal):
        return found
    check = _appointing(tx, *found, command) if isinstance(command, Appoint) else _ending(tx, *found, command)
    return FieldErrors(errors=check[0]) if check[0] else None


def _appointing(tx: Transaction, body: Body, terms: Terms, command: Appoint) -> tuple[dict[str, Finding], Place | None]:
    """What is wrong with giving the place to this person; and the place."""
    errors, place = _checked(body, terms, command)
    since = first_day(tx, body, terms, place.kind, command.since) if place else today(tx.now(), terms)
    if command.until and command.until < since:
        errors["until"] = Finding(code="day-order", met=False, reading="entry")
    if not command.person:
        errors["person"] = Finding(code="person-needed", met=False, reading="entry")
    elif not may_sit(tx.person(command.person)):
        errors["person"] = Finding(code="holder-unknown", met=False, facts={"person": command.person}, reading="entry")
    elif place and any(one.person == command.person for one in current(tx, place)):
        errors["person"] = Finding(code="place-taken", met=False, facts={"person": command.person}, reading="register")
    return errors, place


def _ending(
    tx: Transaction, body: Body, terms: Terms, command: EndAppointment
) -> tuple[dict[str, Finding], tuple[Appointment, ...]]:
    """What is wrong with ending it; and whose it is."""
    errors, place = _checked(body, terms, command)
    held = current(tx, place) if place else ()
    held = tuple(one for one in held if command.person in ("", one.person))
    if place and not held:
        errors["place"] = Finding(code="place-empty", met=False, reading="register")
    elif len(held) > 1:
        errors["person"] = Finding(code="person-needed", met=False, reading="entry")
    return errors, held


def settle(tx: Transaction, command: SettlePlaces) -> int:
    """What the day brings: appointments that begin or end. Those appointed are told; returns how many."""
    begun = settle_places(tx, command)
    body = tx.body(command.body)
    if body is not None:
        for one in begun:
            tell_appointed(tx, body, tx.terms(body.terms), one, began=True)
            follow_chair(tx, body, replace(one, state=AppointmentState.CURRENT))
        ask_anew(tx, body)
    return len(begun)


def _entry(tx: Transaction, command: Appoint | EndAppointment) -> tuple[Body, Terms] | Refusal:
    """The body, locked, if whoever asks may appoint in it, or end an appointment."""
    body = tx.lock_body(command.body)
    if body is None:
        return refuse_unknown("no-such-body")

    terms, by = tx.terms(body.terms), command.asked_by or command.act.person
    if is_signatory(terms, command.place):
        bar = bar_to_naming(tx, body, terms, by=by, person=command.person if isinstance(command, Appoint) else "")
    else:
        bar = check_role("appointment", roles_in(tx, body.id, terms, by), terms)
    return (body, terms) if bar is None else refuse_in(tx, "appointment", bar, body=body.id)


def _checked(body: Body, terms: Terms, command: Appoint | EndAppointment) -> tuple[dict[str, Finding], Place | None]:
    """What is wrong with the place, the days and who agreed; and the place."""
    errors: dict[str, Finding] = {}
    kind, _, name = command.place.partition(":")
    known = kind in _KINDS and name in places_of(terms)[PlaceKind(kind)]
    if not known:
        errors["place"] = Finding(code="place-unknown", met=False, facts={"name": command.place[:60]}, reading="entry")
    for field in ("since", "until"):
        value = getattr(command, field, "")
        if value and not _is_day(value):
            errors[field] = Finding(code="day-unreadable", met=False, reading="entry")
    agreed = clean_text(command.agreed, lines=True)
    if (wrong := check_words(agreed, name="agreed", limit=AGREED_LIMIT)) is not None:
        errors["agreed"] = wrong
    return errors, Place(body=body.id, kind=PlaceKind(kind), name=name) if known else None


def _is_day(text: str) -> bool:
    try:
        return bool(_DAY.fullmatch(text)) and date.fromisoformat(text) is not None
    except ValueError:
        return False


def _about(body: Body, terms: Terms, one: Appointment) -> dict[str, object]:
    titles = {seat.id: seat.title for seat in terms.seats} | {place.id: place.title for place in terms.attendees}
    return {
        **describe_body(body, terms),
        "person": one.person,
        "kind": one.kind.value,
        "place": one.place,
        "since": one.since,
        "until": one.until,
        "title": titles.get(one.place, ""),
        "agreed": one.agreed,
    }


def tell_appointed(tx: Transaction, body: Body, terms: Terms, one: Appointment, *, began: bool = False) -> None:
    """Whoever is appointed hears of it, and the channel; whoever sits down now, of what is being decided too."""
    data = {**_about(body, terms, one), "by": one.entered_by, "coming": one.state is AppointmentState.COMING}
    data["coming"] = data["coming"] and not began
    about = f"{one.id}:{'begun' if began else 'made'}"
    seated = one.kind is PlaceKind.SEAT and not data["coming"]
    waits = what_waits(tx, body, one.person) if seated else {}
    notify_about_body(tx, "appointed", body, one.person, about, data={**data, **waits})
    notify_channel(tx, "members-changed", body, about, {**data, "ended": False})
    if seated:
        tell_newcomer(tx, body, one.person)


def tell_ended(tx: Transaction, body: Body, terms: Terms, one: Appointment, since: str) -> None:
    """Whoever leaves a place hears of it, and the channel."""
    data = {**_about(body, terms, one), "by": tx.act.person, "since": since}
    notify_about_body(tx, "appointment-over", body, one.person, one.id, data=data)
    notify_channel(tx, "members-changed", body, f"{one.id}:ended", {**data, "ended": True})


def follow_chair(tx: Transaction, body: Body, made: Appointment) -> None:
    """Give the new chair of a body the seat that the chair has in the body above; its chair and secretariat hear it."""
    terms = tx.terms(body.terms)
    chairs = (made.kind, made.place, made.state) == (PlaceKind.SEAT, terms.chair, AppointmentState.CURRENT)
    found = parent_here(tx, body) if chairs else None
    above = tx.lock_body(found.id) if found is not None and found.id != body.id else None
    if above is None:
        return
    own = tx.terms(above.terms)
    seat = _seat_of(tx, above, body, made)
    if seat is None:
        return

    place, day = Place(body=above.id, kind=PlaceKind.SEAT, name=seat), today(tx.now(), own)
    since = first_day(tx, above, own, PlaceKind.SEAT, "")
    before = current(tx, place)
    if since == day:
        for one in before:
            leave(tx, one, "succeeded")
            tell_ended(tx, above, own, one, day)
    follows = enrol(tx, place, made.person, Term(since=since, agreed=made.agreed), coming=since > day)
    data = {"appointment": follows.id, "kind": "seat", "place": seat, "person": made.person, "follows": body.id}
    tx.log(above.id, "slack:appointment:made", data)
    tell_appointed(tx, above, own, follows)
    told = {**describe_body(above, own), "person": made.person, "title": own.seat(seat).title, "since": since}
    told |= {"of": body.name, "before": before[0].person if before else ""}
    for person in sorted(frozenset().union(*in_charge(tx, above.id, own)) - {made.person}):
        notify_about_body(tx, "seat-follows", above, person, follows.id, data=told)


def _seat_of(tx: Transaction, above: Body, body: Body, made: Appointment) -> str | None:
    """The seat above that is this body's: where its former chair sits, else a vacant one that is called after it."""
    seats = [seat for seat in tx.terms(above.terms).seats if seat.chair_of == tx.terms(body.terms).id]
    holders = tx.holders(above.id)
    if any(holders.get(seat.id) == made.person for seat in seats):
        return None
    ended = [
        one
        for one in tx.appointments(body.id)
        if (one.kind, one.place, one.state) == (PlaceKind.SEAT, made.place, AppointmentState.ENDED)
    ]
    former = ended[-1].person if ended else None
    theirs = (seat.id for seat in seats if former is not None and holders.get(seat.id) == former)
    called = (
        seat.id for seat in seats if holders.get(seat.id) is None and seat.named and _name_of(seat.title) in body.name
    )
    return next(theirs, None) or next(called, None)


def _name_of(title: str) -> str:
    """What the body has called one of several seats: Rhydfelin, of "Cluster Lead (Rhydfelin)"."""
    return title.rpartition("(")[2].rstrip(")")
