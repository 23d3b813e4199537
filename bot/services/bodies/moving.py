"""Move members between seats. Their membership, cover and replies to coming meetings go with them."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

from bot.rules.days.local_times import day_of
from bot.rules.terms.parts import Terms
from bot.services.bodies.holders import leave, leave_from, pass_on_requests, today
from bot.services.bodies.leavers import end_earlier_cover
from bot.services.bodies.seating import Holders
from bot.services.common.cover import list_current_cover
from bot.services.people.attendance import load_attendance_list
from bot.services.people.came import get_first_day
from bot.services.people.places import list_ordinary_seats
from storage.facts import Appointment, AppointmentState, Body, Mandate, PlaceKind, Presence, SittingState
from storage.transaction import Transaction

MOVED = "moved"
"""The reason recorded when an appointment ends because its holder has another seat."""


@dataclass(frozen=True, slots=True)
class Reseated:
    """The appointments that ended, and the elections that took effect. A leaver's has no `moved_to`."""

    ended: tuple[Appointment, ...] = ()
    elected: tuple[Appointment, ...] = ()


def map_current_posts(tx: Transaction, body: str) -> dict[str, Appointment]:
    current = (post for post in tx.appointments(body) if post.state is AppointmentState.CURRENT)
    return {post.place: post for post in current if post.kind is PlaceKind.SEAT}


def reseat(tx: Transaction, body: Body, after: Holders, elected: Sequence[Appointment] = ()) -> Reseated:
    """Put the members in the seats that `after` gives, all at one moment. Anyone who is not in it leaves.

    `elected` are the coming appointments that begin. Anyone else who moves gets a new appointment.
    """
    terms, before = tx.terms(body.terms), map_current_posts(tx, body.id)
    gained = {seat: who for seat, who in after.items() if who and (seat not in before or before[seat].person != who)}
    lost = [post for seat, post in before.items() if after.get(seat) != post.person]
    leavers = [post for post in lost if post.person not in after.values()]
    tx.lock_mandates(body.id)
    for post in leavers:
        election = next((other for other in elected if other.place == post.place and not other.decision), None)
        if election is not None and election.since and election.since < today(election.entered_at, terms):
            leave_from(tx, terms, post, election.since, "succeeded")
        else:
            leave(tx, post, "succeeded")
    cover, replies, at = list_current_cover(tx, body.id, with_requests=True), _list_replies(tx, body.id), tx.now()
    new_seats = {person: seat for seat, person in (*after.items(), *gained.items())}
    moved = [_vacate(tx, post, new_seats[post.person], at) for post in lost if post not in leavers]
    begun = []
    for seat, person in gained.items():
        election = next((post for post in elected if (post.place, post.person) == (seat, person)), None)
        post = election or _add_appointment(tx, body, seat, person, elected)
        own = [earlier for earlier in before.values() if earlier.person == person]
        begun.append(_begin(tx, terms, post, own, [earlier for earlier in moved if earlier.person == person], at))
    for post in moved:
        if post.moved_to not in gained:
            _keep_service(tx, terms, before[str(post.moved_to)], post)
    moves = {(post.place, post.person): str(post.moved_to) for post in moved}
    _move_cover(tx, cover, moves)
    _move_replies(tx, body.id, replies, moves)
    for post in (*begun, *moved):
        pass_on_requests(tx, post)
    elections = {post.id for post in elected}
    return Reseated(ended=(*leavers, *moved), elected=tuple(post for post in begun if post.id in elections))


def _vacate(tx: Transaction, post: Appointment, seat: str, at: datetime) -> Appointment:
    tx.end_appointment(post.id, by=tx.act.person, at=at, why=MOVED)
    tx.update(Appointment, post.id, moved_to=seat)
    tx.appoint(post.body, post.place, None)
    tx.log(post.body, "slack:appointment:ended", {**_describe(post), "why": MOVED, "moved_to": seat})
    return replace(post, moved_to=seat)


def _add_appointment(
    tx: Transaction, body: Body, seat: str, person: str, elected: Sequence[Appointment]
) -> Appointment:
    post = Appointment(
        team=tx.team,
        id=tx.new_id(),
        body=body.id,
        kind=PlaceKind.SEAT,
        place=seat,
        person=person,
        since=today(tx.now(), tx.terms(body.terms)),
        until="",
        agreed=elected[0].agreed if elected else "",
        entered_by=elected[0].entered_by if elected else tx.act.person,
        entered_at=tx.now(),
        state=AppointmentState.COMING,
    )
    tx.add(post)
    return post


def _begin(  # noqa: PLR0917 - one step of `reseat`
    tx: Transaction, terms: Terms, post: Appointment, own: list[Appointment], left: list[Appointment], at: datetime
) -> Appointment:
    """Begin an appointment. `own` are the person's appointments until now, and `left` those that they gave up."""
    zone = ZoneInfo(terms.time_zone)
    first_days = [get_first_day(earlier, zone).isoformat() for earlier in own]
    member_until = get_membership_end(terms, left[0]) if left else post.until
    until = min(filter(None, (post.until, member_until)), default="")
    changes = {
        "state": AppointmentState.CURRENT,
        "began_at": at,
        "since": min(post.since, until or post.since),
        "until": until,
        "member_since": min(first_days, default=_find_joining_day(tx, post, zone)),
        "member_until": member_until if list_ordinary_seats(terms) else None,
        "ended_why": left[0].ended_why if left and until == member_until else "",
    }
    tx.update(Appointment, post.id, **changes)
    tx.appoint(post.body, post.place, post.person)
    tx.log(post.body, "sweep:appointment:begun", _describe(post))
    begun = replace(post, **changes)  # type: ignore[arg-type]  # names and values are those of Appointment
    end_earlier_cover(tx, begun)
    return begun


def get_membership_end(terms: Terms, post: Appointment) -> str:
    """Return the last day of someone's membership, or "". The last day of an office is one only if they are leaving."""
    if post.ended_why:
        return post.until
    if post.member_until is not None:
        return post.member_until
    return "" if terms.seat(post.place).office else post.until


def _find_joining_day(tx: Transaction, post: Appointment, zone: ZoneInfo) -> str:
    """Return a new member's first day. They were not a member at the meeting that elected them."""
    tabled = tx.tabled(post.decision) if post.decision else None
    meeting = tx.meeting(tabled.meeting) if tabled else None
    return max(post.since, (day_of(meeting.held_at, zone) + timedelta(days=1)).isoformat()) if meeting else post.since


def _keep_service(tx: Transaction, terms: Terms, kept: Appointment, left: Appointment) -> None:
    """Record, on the one appointment that someone keeps, that their membership may have begun with the other."""
    zone = ZoneInfo(terms.time_zone)
    first_day = min(get_first_day(kept, zone), get_first_day(left, zone))
    tx.update(Appointment, kept.id, member_since=first_day.isoformat())


def _move_cover(tx: Transaction, cover: list[Mandate], moves: Mapping[tuple[str, str], str]) -> None:
    for mandate in cover:
        seat = moves.get((mandate.seat, mandate.given_by), mandate.seat)
        holder = mandate.holder and moves.get((mandate.holder, mandate.person), mandate.holder)
        if (seat, holder) != (mandate.seat, mandate.holder):
            tx.update_mandate(mandate.id, moved_seat=seat, moved_holder=holder)


def _list_replies(tx: Transaction, body: str) -> list[Presence]:
    """Return the members' latest replies to the meetings that are still to come."""
    called = {sitting.meeting for sitting in tx.sittings_at_hand(body) if sitting.state is SittingState.CALLED}
    coming = (meeting.id for meeting in tx.meetings(body, after=tx.now()) if meeting.id in called)
    return [entry for meeting in coming for entry in load_attendance_list(tx, meeting, tx.holders(body)).entries]


def _move_replies(tx: Transaction, body: str, replies: list[Presence], moves: Mapping[tuple[str, str], str]) -> None:
    for reply in replies:
        if (seat := moves.get((reply.seat, reply.person))) is not None:
            tx.add(replace(reply, id=tx.new_id(), seat=seat, at=tx.now()))
            data = {"meeting": reply.meeting, "of_seat": seat, "state": reply.state.value, "person": reply.person}
            tx.log(body, "slack:meeting:presence", data)


def _describe(post: Appointment) -> dict[str, str]:
    return {"appointment": post.id, "kind": post.kind.value, "place": post.place, "person": post.person}
