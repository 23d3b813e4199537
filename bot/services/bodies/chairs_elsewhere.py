"""A seat that belongs to whoever chairs another body goes to the next one when that body has another chair."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.bodies.appointments_told import tell_appointed, tell_ended
from bot.services.bodies.holders import Place, Term, current, enrol, first_day, leave, today
from bot.services.common.messages import describe_body, notify_about_body
from bot.services.people.parents import parent_here
from bot.services.people.places import in_charge
from storage.facts import AppointmentState, PlaceKind

if TYPE_CHECKING:
    from storage.facts import Appointment, Body
    from storage.transaction import Transaction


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
