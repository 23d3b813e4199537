"""Look up who held a body's seats and offices at a given time, and which terms were in force."""

from __future__ import annotations

from datetime import date, timedelta
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.days.local_times import begins
from bot.rules.facts.record import Channel
from bot.rules.terms.offices import map_offices
from bot.services.people.departures import find_departure_change
from bot.services.people.meeting_dates import date_at_meeting
from bot.services.people.meeting_hours import TOGETHER
from bot.services.people.moves import Holders, find_first_seats, find_movers, find_seat, list_moves, undo_moves
from storage.facts import AppointmentState, PlaceKind

if TYPE_CHECKING:
    from collections.abc import Collection
    from datetime import datetime

    from bot.rules.terms.parts import Terms
    from storage.facts import Appointment, Decision, Meeting
    from storage.transaction import Transaction

SIGNATORY = "signatory"
BY_TERMS = "terms"
"""The reason recorded when someone leaves a seat because newer terms removed it."""


def judged_as_of(meeting: Meeting, at: datetime) -> datetime:
    """Return the time whose terms and members apply to a meeting: `at`, or its start once its day is over."""
    if at <= meeting.held_at:
        return at
    return date_at_meeting(meeting, at) if at <= meeting.held_at + TOGETHER else meeting.held_at


def terms_on(tx: Transaction, body: str, at: datetime) -> str:
    """Return the SHA-256 of the terms that were in force at a moment."""
    versions = tx.versions(body)
    come = [row for row in versions if max(row.holds_from, row.entered_at) <= at]
    return max(come or versions[:1], key=lambda row: (row.holds_from, row.version)).terms


def held_on(tx: Transaction, body: str, terms: Terms, at: datetime) -> dict[str, str | None]:
    """Map each seat in these terms to its member at a moment, or to None if it was vacant.

    A moment before the body was set up gives its first members.
    """
    zone = ZoneInfo(terms.time_zone)
    at = max(at, tx.versions(body)[0].entered_at)
    begun = [(find_start(post, zone), post) for post in tx.appointments(body) if post.kind is PlaceKind.SEAT]
    held = [
        (since, post.place, post.person)
        for since, post in begun
        if post.state is not AppointmentState.COMING and since <= at and (post.ended_at is None or at < post.ended_at)
    ]
    return dict.fromkeys(seat.id for seat in terms.seats) | {place: person for _, place, person in sorted(held)}


def held_at_meeting(tx: Transaction, meeting: Meeting, terms: Terms, at: datetime) -> dict[str, str | None]:
    """Return `held_on`, with everyone in the seat they had when the meeting began. It may have been reopened."""
    holders = held_on(tx, meeting.body, terms, at)
    moves = list_moves(tx, meeting.body, find_beginning(tx, meeting), at) if find_movers(tx, meeting.body) else []
    return undo_moves(moves, holders, find_first_seats(moves))


def find_beginning(tx: Transaction, meeting: Meeting) -> datetime:
    """Return the moment after which a change of office no longer affects the seats at a meeting."""
    sitting = tx.sitting(meeting.id)
    began_at = sitting.began_at if sitting else None
    return judged_as_of(meeting, began_at or tx.now()) + timedelta(microseconds=1)


def as_at_meeting(tx: Transaction, meeting: Meeting, holders: Holders, known: Holders) -> dict[str, str | None]:
    """Return today's members in the seats that they had at a meeting. `known` has those who are known to have sat."""
    return undo_moves(list_moves(tx, meeting.body, find_beginning(tx, meeting)), holders, known)


def as_in_vote(tx: Transaction, decision: Decision, holders: Holders, known: Holders) -> dict[str, str | None]:
    """Return today's members in the seats that they have in a vote, whatever office they have taken or given up."""
    if all(holders.get(seat) == person for seat, person in known.items() if person):
        return dict(holders)  # This is the usual case, and every ballot asks.
    tabled = tx.tabled(decision.id) if decision.channel is Channel.MEETING else None
    meeting = tx.meeting(tabled.meeting) if tabled else None
    if meeting is not None:
        return as_at_meeting(tx, meeting, holders, known)
    return undo_moves(list_moves(tx, decision.body, decision.opened_at), holders, known)


def map_successors(tx: Transaction, decision: Decision, terms: Terms, known: Holders) -> dict[str, str]:
    """Return, by seat, those who joined during a vote between meetings and held the seat when it closed.

    `known` has the members when it opened.
    """
    if decision.channel is not Channel.REMOTE or decision.closed_at is None:
        return {}
    at = decision.closed_at - timedelta(microseconds=1)
    moves = list_moves(tx, decision.body, decision.opened_at, at)
    holders, members = undo_moves(moves, held_on(tx, decision.body, terms, at), known), set(known.values())
    return {seat: person for seat, person in holders.items() if person and known.get(seat) and person not in members}


def list_backdated(tx: Transaction, meeting: Meeting, terms: Terms, until: datetime) -> list[Appointment]:
    """Return the appointments to seats that cover a meeting's day, but were entered between its start and `until`."""
    day = meeting.held_at.astimezone(ZoneInfo(terms.time_zone)).date().isoformat()
    return [
        post
        for post in tx.appointments(meeting.body)
        if post.kind is PlaceKind.SEAT and post.since and post.since <= day <= (post.until or day)
        if post.outgoing is None and post.began_at is None
        if meeting.held_at < post.entered_at <= until and (post.ended_at is None or until < post.ended_at)
    ]


def map_departures(tx: Transaction, meeting: Meeting, terms: Terms, until: datetime) -> dict[str, Appointment]:
    """Return, by seat, the appointments that someone ended after a meeting, with a last day before it.

    Only those entered by `until` count. One that was entered after the meeting began counts through a correction.
    """
    day = meeting.held_at.astimezone(ZoneInfo(terms.time_zone)).date().isoformat()
    ended = [
        (post.ended_at, post)
        for post in tx.appointments(meeting.body)
        if post.kind is PlaceKind.SEAT and post.member_until and post.member_until < day
        if post.ended_by and not post.moved_to and post.ended_at and meeting.held_at < post.ended_at <= until
    ]
    if not ended:
        return {}
    sitting, holders = tx.sitting(meeting.id), held_at_meeting(tx, meeting, terms, meeting.held_at)
    began_at = sitting.began_at if sitting else None
    since = {row.person for row in find_departure_change(tx, meeting.id).departures} if began_at else set()
    posts = (post for ended_at, post in ended if began_at is None or ended_at < began_at or post.person in since)
    seats = ((find_seat(tx, meeting.body, holders, post.place, post.person), post) for post in posts)
    return {seat: post for seat, post in seats if holders.get(seat) == post.person}


def seated_at(tx: Transaction, meeting: Meeting, terms: Terms, until: datetime) -> dict[str, str | None]:
    """Map each seat to its member at a meeting, as the record stood at `until`.

    Someone who was elected or co-opted to a vacancy there counts from when that was entered, however much later.
    """
    holders = held_at_meeting(tx, meeting, terms, judged_as_of(meeting, until))
    departures = map_departures(tx, meeting, terms, until)
    holders |= {seat: None for seat, post in departures.items() if holders.get(seat) == post.person}
    for post in tx.appointments(meeting.body) if departures else ():
        leaver = departures.get(post.place) if post.kind is PlaceKind.SEAT else None
        if leaver is not None and post.began_at == leaver.ended_at:  # A backdated change of officer.
            holders[post.place] = post.person
    vacant = {seat for seat, person in holders.items() if person is None}
    posts = list_backdated(tx, meeting, terms, until) if vacant else ()
    return holders | {post.place: post.person for post in posts if post.place in vacant}


def find_minuted_members(tx: Transaction, meeting: Meeting) -> dict[str, str | None]:
    """Map each seat to its member at a meeting, as both the minutes and the attendance register give them."""
    sitting = tx.sitting(meeting.id)
    closed = sitting.closed_at if sitting else None
    at = judged_as_of(meeting, closed or tx.now())
    terms = tx.terms(terms_on(tx, meeting.body, at))
    seated = seated_at(tx, meeting, terms, closed or tx.now())
    if closed is None or (holders := held_at_meeting(tx, meeting, terms, at)) == seated:
        return seated
    # Earlier releases left out a backdated member, and their minutes must not change, so only one who is listed counts.
    listed = {(presence.seat, presence.person) for presence in tx.presences(meeting.id, until=closed)}
    holders |= dict(seated.items() & listed)
    return holders | {seat: seated.get(seat) for seat in map_departures(tx, meeting, terms, closed)}


def sitting_still(tx: Transaction, body: str, seats: Collection[str]) -> dict[str, str | None]:
    """Map each seat to its current member.

    A seat that newer terms removed stays with its last member, unless they have since left the body.
    """
    now = tx.holders(body)
    if now.keys() >= set(seats):
        return now
    zone = ZoneInfo(_load_current_terms(tx, body).time_zone)
    seated = [post for post in tx.appointments(body) if post.kind is PlaceKind.SEAT]
    ended = ((post.ended_at, post.id, post) for post in seated if post.ended_at is not None)
    over = sorted(entry for entry in ended if find_start(entry[-1], zone) <= entry[0])
    last_in, last_of = {post.place: post for *_, post in over}, {post.person: post for *_, post in over}
    remaining = {person for person, post in last_of.items() if post.ended_why == BY_TERMS} | set(now.values())
    dropped = (last_in[seat] for seat in seats if seat not in now and seat in last_in)
    stay = {post.place: post.person for post in dropped if post.ended_why == BY_TERMS and post.person in remaining}
    return dict.fromkeys(seats) | now | stay


def seated_under(tx: Transaction, body: str, terms: Terms) -> dict[str, str | None]:
    """Map each seat in these terms, which may be old, to its member today.

    A removed Chair's or Vice-Chair's seat goes to the office's current holder. They can then rule on earlier business,
    even if the seat was renamed.
    """
    holders = sitting_still(tx, body, terms.seat_ids)
    now = _load_current_terms(tx, body)
    offices = ((terms.chair, now.chair), (terms.vice_chair, now.vice_chair))
    moved = {then: holders.get(today) for then, today in offices if then and today and then not in now.seat_by_id}
    return holders | {seat: person for seat, person in moved.items() if person is not None}


def map_current_officers(tx: Transaction, body: str, terms: Terms) -> dict[str, str]:
    """Return today's Chair and Vice-Chair, each by the seat that has their office in these terms, which may be old."""
    holders, today = tx.holders(body), map_offices(_load_current_terms(tx, body))
    officers = {seat: holders.get(today.get(office, "")) for office, seat in map_offices(terms).items()}
    return {seat: person for seat, person in officers.items() if person}


def signing_office(terms: Terms) -> str:
    """Return the name that the terms use for the office of the spending signatories."""
    return terms.signature.office if terms.signature else SIGNATORY


def signing_under(tx: Transaction, body: str, terms: Terms) -> tuple[str, ...]:
    """Return the signatories under these terms or, if no one holds that office now, under the current terms."""
    return tx.officers(body, signing_office(terms)) or tx.officers(body, signing_office(_load_current_terms(tx, body)))


def _load_current_terms(tx: Transaction, body: str) -> Terms:
    known = tx.body(body)
    if known is None:
        raise LookupError(body)
    return tx.terms(known.terms)


def find_start(post: Appointment, zone: ZoneInfo) -> datetime:
    """Return when an appointment began: on its first day if it was entered ahead, or else when it was entered."""
    if post.began_at is not None:
        return post.began_at
    return max(post.entered_at, begins(date.fromisoformat(post.since), zone)) if post.since else post.entered_at


def is_signatory(terms: Terms, place: str) -> bool:
    """Return whether a place, such as `office:signatory`, is the office of the spending signatories."""
    return terms.signature is not None and place == f"{PlaceKind.OFFICE.value}:{signing_office(terms)}"


def signs_for(tx: Transaction, decision: Decision, terms: Terms, person: str) -> bool:
    """Return whether a decision needs a signature and this person is one of its signatories."""
    needed = terms.classes[decision.judged_as].needs_signature and not decision.rescinds
    return needed and person in signing_under(tx, decision.body, terms)
