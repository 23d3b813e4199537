"""Work out how each seat was filled at past meetings, and whether a meeting has had its quorum."""

from __future__ import annotations

from collections import Counter
from datetime import date
from enum import StrEnum
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.conduct.acting import may_send
from bot.rules.days.local_times import day_of
from bot.rules.decision.franchise import build_roll, build_sets
from bot.rules.decision.quorum import evaluate_quorum
from bot.rules.facts.record import EDITION, FOURTH_EDITION, Alternate, Channel, Record
from bot.rules.terms.by_class import as_for
from bot.rules.terms.counting_seats import list_officer_seats, map_second_seats
from bot.services.people.held_meetings import list_held
from bot.services.people.moves import find_movers, rekey
from bot.services.people.seats import find_minuted_members, seated_at
from bot.services.people.stays import find_attenders, has_departures, load_attendance
from storage.facts import AppointmentState, PlaceKind, PresenceState

if TYPE_CHECKING:
    from collections.abc import Mapping
    from datetime import datetime

    from bot.rules.facts.findings import Finding
    from bot.rules.terms.parts import Terms
    from storage.facts import Appointment, Meeting
    from storage.transaction import Transaction

    Holders = Mapping[str, str | None]


class Came(StrEnum):
    """How a seat was filled at a meeting that is over."""

    MEMBER = "member"
    ALTERNATE = "alternate"
    APOLOGIES = "apologies"
    NEITHER = "neither"


_CAME_BY_STATE = {
    PresenceState.PRESENT: Came.MEMBER,
    PresenceState.ACTING: Came.ALTERNATE,
    PresenceState.APOLOGIES: Came.APOLOGIES,
}


def came(tx: Transaction, meeting: str) -> dict[str, Came]:
    """Return how each seat was filled. Someone who left early still came. A seat with no entry is left out."""
    history = tx.attendance_history(meeting)
    seats = {seat: _CAME_BY_STATE.get(state, Came.NEITHER) for seat, _, state in history if seat}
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


def came_by_member(tx: Transaction, meeting: Meeting) -> dict[str, Came]:
    """Return `came` under today's seats, so that someone who has taken or given up an office keeps their record.

    No one is absent from the meeting that appoints them, so their seat is then left out.
    """
    filled, movers = came(tx, meeting.id), find_movers(tx, meeting.body)
    body = tx.body(meeting.body) if movers else None
    holders = tx.holders(meeting.body)
    if body is not None:
        best_last = dict(sorted(filled.items(), key=lambda entry: -list(Came).index(entry[1])))
        filled = rekey(best_last, find_members_at(tx, meeting, tx.terms(body.terms)), holders, movers)
    shared = share_between_roles(tx, meeting, filled, holders)
    new_seats = {seat for seat, _ in find_newcomers(tx, meeting)}
    return {seat: how for seat, how in shared.items() if seat not in new_seats or how is not Came.NEITHER}


def mark_members(tx: Transaction, meeting: Meeting) -> dict[tuple[str, str], Came]:
    """Return the attendance of each member in a meeting's minutes, by seat and person. It is the same in each role."""
    filled, attenders = came(tx, meeting.id), find_attenders(tx, meeting.id)
    members = find_minuted_members(tx, meeting)
    for seat, person, state in tx.attendance_history(meeting.id):
        if state is PresenceState.PRESENT and (seat, person) in attenders:
            members[seat] = person  # They may have left the committee before the meeting closed.
    seats = {seat: person for seat, person in members.items() if person}
    marks = {person: Came.MEMBER for seat, person in attenders if seat in members}
    for seat, person in seats.items():
        marks[person] = min(filled.get(seat, Came.NEITHER), marks.get(person, Came.NEITHER), key=list(Came).index)
    newcomers = find_newcomers(tx, meeting)
    return {
        (seat, person): marks[person]
        for seat, person in seats.items()
        if marks[person] is not Came.NEITHER or (seat, person) not in newcomers
    }


def share_between_roles(
    tx: Transaction, meeting: Meeting, filled: dict[str, Came], holders: Holders
) -> dict[str, Came]:
    """Give a member with several roles the same attendance in each of those that they had on the day."""
    shared, zone = dict(filled), ZoneInfo(meeting.zone)
    for person, count in Counter(filter(None, holders.values())).items():
        if count > 1:
            since, day = seated_since(tx, meeting.body, zone), day_of(meeting.held_at, zone)
            own = [seat for seat, holder in holders.items() if holder == person and since.get(seat, day) <= day]
            if marks := [filled[seat] for seat in own if seat in filled]:
                shared |= dict.fromkeys(own, min(marks, key=list(Came).index))
    return shared


def find_members_at(tx: Transaction, meeting: Meeting, terms: Terms) -> dict[str, str | None]:
    sitting = tx.sitting(meeting.id)
    return seated_at(tx, meeting, terms, (sitting.closed_at if sitting else None) or tx.now())


def sent_enough(tx: Transaction, terms: Terms, meeting: Meeting, seat: str) -> Finding | None:
    """Return a finding if a seat's member has already sent deputies as often as the terms allow that year."""
    if terms.alternates is None or terms.alternates.meetings_a_year is None:
        return None
    zone = ZoneInfo(terms.time_zone)
    day, since = day_of(meeting.held_at, zone), seated_since(tx, meeting.body, zone).get(seat, date.min)
    others = ((past, day_of(past.held_at, zone)) for past in list_held(tx, meeting.body) if past.id != meeting.id)
    sent = [past for past, on in others if on.year == day.year and on >= since]
    finding = may_send(terms, sent=sum(came_by_member(tx, past).get(seat) is Came.ALTERNATE for past in sent))
    return None if finding.met else finding


def seated_since(tx: Transaction, body: str, zone: ZoneInfo) -> dict[str, date]:
    """Return the day on which each seat's current member joined, for the seats with a recorded appointment."""
    seated = (post for post in tx.appointments(body) if post.kind is PlaceKind.SEAT)
    now = (post for post in seated if post.state is AppointmentState.CURRENT)
    return {post.place: get_first_day(post, zone) for post in now}


def find_newcomers(tx: Transaction, meeting: Meeting) -> frozenset[tuple[str, str]]:
    """Return the seat and person of each member who joined on a meeting's day, after it began.

    They were not called to it, so they are not marked as absent.
    """
    day = day_of(meeting.held_at, ZoneInfo(meeting.zone)).isoformat()
    return frozenset(
        (post.place, post.person)
        for post in tx.appointments(meeting.body)
        if post.kind is PlaceKind.SEAT and (post.member_since or post.since) == day
        if post.entered_at > meeting.held_at
    )


def get_first_day(post: Appointment, zone: ZoneInfo) -> date:
    """Return the first day of someone's membership, which a change of office does not interrupt."""
    since = post.member_since or post.since
    return date.fromisoformat(since) if since else day_of(post.entered_at, zone)


CAME = frozenset({PresenceState.PRESENT, PresenceState.ACTING, PresenceState.LEFT})
"""The final states that mean someone attended. A person marked present by mistake ends with apologies."""


def begun_for(
    tx: Transaction,
    terms: Terms,
    meeting: str,
    holders: Holders,
    until: datetime | None = None,
    *,
    edition: int = EDITION,
) -> frozenset[str]:
    """Return the decision classes for which a smaller quorum is enough, as the meeting has had the full one."""
    classes = [
        name for name, kind in terms.classes.items() if terms.quorum_of(kind, Channel.MEETING).to_go_on is not None
    ]
    return frozenset(
        name for name in classes if had_quorum(tx, terms, meeting, holders, of=name, until=until, edition=edition)
    )


def had_quorum(
    tx: Transaction,
    terms: Terms,
    meeting: str,
    holders: Holders,
    *,
    of: str,
    until: datetime | None = None,
    edition: int = EDITION,
) -> bool:
    """Return whether the meeting was quorate at any moment up to `until`, for the decision class `of`."""
    seconds = map_second_seats(terms, holders, edition) if edition > FOURTH_EDITION else {}
    officer_seats = list_officer_seats(terms, seconds)
    terms = as_for(terms, of)
    needs = terms.quorum_of(terms.decision_class(of), Channel.MEETING)
    came = {entry.seat for entry in tx.presences(meeting, until=until) if entry.state in CAME and entry.seat in holders}
    there: dict[str, PresenceState] = {}
    people: dict[str, str] = {}
    for entry in tx.comings(meeting):
        if entry.seat not in came or (until is not None and entry.at > until):
            continue
        there[entry.seat], people[entry.seat] = entry.state, entry.person
        sent = [seat for seat, state in there.items() if state is PresenceState.ACTING]
        deputies = {people[seat] for seat in sent}
        members = (seat for seat, state in there.items() if state is PresenceState.PRESENT)
        present = frozenset(seconds.get(seat, seat) for seat in members if people[seat] not in deputies)
        doubled = _find_doubled(seconds, present, sent)
        record = Record(
            decision_class=of,
            channel=Channel.MEETING,
            vacant=doubled.union(seat for seat, person in holders.items() if person is None),
            doubled=doubled,
            officer_seats=officer_seats,
            present=present,
            alternates=tuple(Alternate(seat=seat) for seat in sent if seat not in doubled),
        )
        if evaluate_quorum(build_sets(terms, build_roll(terms, record)), needs, record.edition).met:
            return True
    return False


def _find_doubled(seconds: Mapping[str, str], present: frozenset[str], sent: list[str]) -> frozenset[str]:
    """Return the second seats that do not count. One does if its deputy is the only person there for its member."""
    taken = present.union(sent)
    counted = {seconds[seat]: seat for seat in sorted(sent, reverse=True) if seconds.get(seat, seat) not in taken}
    return frozenset(seconds).difference(counted.values())
