"""Who came to a meeting: of each seat whether its member did, or somebody for them; and since when they have it."""

from __future__ import annotations

from datetime import date
from enum import StrEnum
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.conduct.acting import may_send
from bot.rules.days.local_times import day_of
from bot.rules.decision.franchise import build_roll, build_sets
from bot.rules.decision.quorum import evaluate_quorum
from bot.rules.facts.record import Alternate, Channel, Record
from bot.rules.terms.by_class import as_for
from bot.services.people.stays import has_departures, load_attendance
from storage.facts import AppointmentState, PlaceKind, PresenceState, SittingState

if TYPE_CHECKING:
    from collections.abc import Mapping
    from datetime import datetime

    from bot.rules.facts.findings import Finding
    from bot.rules.terms.parts import Terms
    from storage.facts import Meeting
    from storage.transaction import Transaction

    Holders = Mapping[str, str | None]


class Came(StrEnum):
    """How a seat was filled at a meeting that is over."""

    MEMBER = "member"
    ALTERNATE = "alternate"
    APOLOGIES = "apologies"
    NEITHER = "neither"


_AS = {
    PresenceState.PRESENT: Came.MEMBER,
    PresenceState.ACTING: Came.ALTERNATE,
    PresenceState.APOLOGIES: Came.APOLOGIES,
}


def came(tx: Transaction, meeting: str) -> dict[str, Came]:
    """Return how each seat was filled. Someone who left early still came. A seat with no entry is left out."""
    history = tx.attendance_history(meeting)
    seats = {seat: _AS.get(state, Came.NEITHER) for seat, _, state in history if seat}
    if not has_departures(history):
        return seats  # This is the usual case, and registers read hundreds of meetings.
    attendance = load_attendance(tx, meeting)
    places = {seat for seat, _, state in history if state is PresenceState.ATTENDING}
    stays = [stay for stay in attendance.stays if stay.seat and stay.seat not in places]
    return {
        **dict.fromkeys(seats, Came.NEITHER),
        **{seat: Came.APOLOGIES for seat in attendance.apologies.values() if seat},
        **{stay.seat: Came.ALTERNATE for stay in stays if stay.is_deputy},
        **{stay.seat: Came.MEMBER for stay in stays if not stay.is_deputy},
    }


def sent_enough(tx: Transaction, terms: Terms, meeting: Meeting, seat: str) -> Finding | None:
    """Why its member sends nobody to this meeting: they have done so as often in its year as the terms let them."""
    if terms.alternates is None or terms.alternates.meetings_a_year is None:
        return None
    zone = ZoneInfo(terms.time_zone)
    day, since = day_of(meeting.held_at, zone), seated_since(tx, meeting.body, zone).get(seat, date.min)
    others = ((one, day_of(one.held_at, zone)) for one in held(tx, meeting.body) if one.id != meeting.id)
    sent = [one for one, on in others if on.year == day.year and on >= since]
    finding = may_send(terms, sent=sum(came(tx, one.id).get(seat) is Came.ALTERNATE for one in sent))
    return None if finding.met else finding


def held(tx: Transaction, body: str) -> tuple[Meeting, ...]:
    """The meetings of a body that were held and closed, the earliest first."""
    closed = {one.meeting for one in tx.sittings(body) if one.state is SittingState.CLOSED}
    return tuple(one for one in tx.meetings(body) if one.id in closed)


def seated_since(tx: Transaction, body: str, zone: ZoneInfo) -> dict[str, date]:
    """By seat, from which day its member has it; nothing where nobody recorded it."""
    seated = (one for one in tx.appointments(body) if one.kind is PlaceKind.SEAT)
    now = (one for one in seated if one.state is AppointmentState.CURRENT)
    return {one.place: date.fromisoformat(one.since) if one.since else day_of(one.entered_at, zone) for one in now}


_CAME = frozenset({PresenceState.PRESENT, PresenceState.ACTING, PresenceState.LEFT})
"""Not whoever was noted as being there by mistake, who has sent apologies in the end."""


def begun_for(
    tx: Transaction, terms: Terms, meeting: str, holders: Holders, until: datetime | None = None
) -> frozenset[str]:
    """The classes of decisions for which a smaller quorum is enough, since the meeting has had the full one."""
    asked = [
        name for name, kind in terms.classes.items() if terms.quorum_of(kind, Channel.MEETING).to_go_on is not None
    ]
    return frozenset(name for name in asked if had_quorum(tx, terms, meeting, holders, of=name, until=until))


def had_quorum(
    tx: Transaction, terms: Terms, meeting: str, holders: Holders, *, of: str, until: datetime | None = None
) -> bool:
    """Whether those who were there at some moment were its quorum for a class of decisions."""
    terms = as_for(terms, of)
    needs = terms.quorum_of(terms.decision_class(of), Channel.MEETING)
    came = {one.seat for one in tx.presences(meeting, until=until) if one.state in _CAME and one.seat in holders}
    there: dict[str, PresenceState] = {}
    people: dict[str, str] = {}
    for one in tx.comings(meeting):
        if one.seat not in came or (until is not None and one.at > until):
            continue
        there[one.seat], people[one.seat] = one.state, one.person
        deputies = {people[seat] for seat, state in there.items() if state is PresenceState.ACTING}
        members = (seat for seat, state in there.items() if state is PresenceState.PRESENT)
        record = Record(
            decision_class=of,
            channel=Channel.MEETING,
            vacant=frozenset(seat for seat, person in holders.items() if person is None),
            present=frozenset(seat for seat in members if people[seat] not in deputies),
            alternates=tuple(Alternate(seat=seat) for seat, state in there.items() if state is PresenceState.ACTING),
        )
        if evaluate_quorum(build_sets(terms, build_roll(terms, record)), needs, record.edition).met:
            return True
    return False
