"""What is said when somebody takes a place in a body, or leaves it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.bodies.newcomers import what_waits
from bot.services.common.messages import describe_body, notify_about_body, notify_channel
from bot.services.meetings.calling import tell_newcomer
from storage.facts import AppointmentState, PlaceKind

if TYPE_CHECKING:
    from bot.rules.terms.parts import Terms
    from storage.facts import Appointment, Body
    from storage.transaction import Transaction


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
