"""Record who holds each place in a committee from which day, and apply each change when its day comes.

A member who changes seat takes their membership, their cover and their replies to coming meetings with them.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta
from zoneinfo import ZoneInfo

from bot.rules.days.dates import DAY, begins, day_of
from bot.rules.terms.parts import Terms
from bot.rules.terms.titles import find_role_group
from bot.services.alternates.mandates import end_leavers_absences
from bot.services.alternates.messages import retire_past_cover
from bot.services.alternates.stand_ins import ask_for_stand_in
from bot.services.bodies.departures import end_earlier_cover, end_leavers_cover
from bot.services.bodies.handover_requests import refresh_handover_requests
from bot.services.bodies.seating import (
    OFFICE_PLACES,
    Holders,
    find_free_seat,
    find_promised,
    get_title,
    has_fallen,
    is_awaited,
    is_office_move,
    list_coming_elections,
    list_coming_moves,
    list_requests_beside,
)
from bot.services.corrections.confirming import forward_correction_requests
from bot.services.decisions.interests import reseat_interests
from bot.services.decisions.proposals import reassign_proposals
from bot.services.meetings.attendance import note, noted
from bot.services.meetings.rescheduling import forward_agreement_requests
from bot.services.participants.attendance import load_attendance_list
from bot.services.participants.attendance_history import get_first_day
from bot.services.participants.body_roles import (
    in_charge,
    list_needed_offices,
    list_numbered_seats,
    list_ordinary_seats,
)
from bot.services.participants.cover import list_current_cover
from bot.services.participants.decision_roles import SECRETARIAT
from bot.services.participants.meeting_facts import TOGETHER, dispersed, list_held
from bot.services.participants.meeting_roles import load_meeting, open_at
from bot.services.participants.seats import BY_TERMS, find_start, outlasts_office, signing_office
from bot.services.petitions.meeting_requests import reassign_requests
from bot.services.results.signatories import naming_of
from bot.services.shared_writes.confirmations import forward_rule_requests
from bot.services.shared_writes.messages import describe_body, notify_about_body
from bot.services.shared_writes.ruling_requests import forward_all_requests
from storage.facts import (
    Act,
    Appointment,
    AppointmentState,
    Body,
    Contact,
    DecisionState,
    Mandate,
    PlaceKind,
    Presence,
    PresenceState,
    SittingState,
)
from storage.facts.bodies import NEVER_BEGAN, Handover
from storage.message_keys import make_key
from storage.proof.searching import ENDING_CODES
from storage.transaction import Transaction

ALERT = "person-alert"

LOOKED_THROUGH = 200
"""How many of a body's newest open decisions are updated when a seat changes hands."""

MOVED = "moved"
"""The reason recorded when an appointment ends because its holder has another seat."""


# Signatories who are listed only as contacts, by a committees file or an earlier release, and so can't sign.
# They are never given the right to sign automatically: that takes an appointment, with its usual safeguards.


@dataclass(frozen=True, slots=True, kw_only=True)
class CheckSignatories:
    act: Act
    body: str


def end_appointed_contacts(tx: Transaction, body: Body) -> None:
    """Remove the contact entry of anyone who now signs from the same address, so that they are listed once."""
    for contact in _list_contacts(tx, body):
        address = tx.address_by_email(contact.email.lower())
        if address is not None and address.person in tx.officers(body.id, contact.office):
            tx.update(Contact, contact.id, ended_at=tx.now())
            tx.log(body.id, "slack:contact:ended", {"contact": contact.id, "office": contact.office})


def has_unreported_contacts(tx: Transaction, query: CheckSignatories) -> bool:
    body = tx.body(query.body)
    return body is not None and bool(_list_unreported(tx, body))


def report_contacts(tx: Transaction, command: CheckSignatories) -> bool:
    """Tell each secretary, once, about each signatory who can't sign. Return whether anyone was told."""
    body = tx.lock_body(command.body)
    if body is None:
        return False
    end_appointed_contacts(tx, body)
    unreported = _list_unreported(tx, body)
    naming = naming_of(tx, body, tx.terms(body.terms))
    for contact, reader in unreported:
        data = {
            "body": body.id,
            "body_name": body.name,
            "signatory": f"{contact.name} ({contact.email})",
            "named_by": "" if reader in naming.people else naming.body,
        }
        notify_about_body(tx, ALERT, body, reader, contact.id, data=data)
    return bool(unreported)


def _list_contacts(tx: Transaction, body: Body) -> tuple[Contact, ...]:
    terms = tx.terms(body.terms)
    office = signing_office(terms)
    return tx.contacts(body.id, office) if office in list_needed_offices(terms) else ()


def _list_unreported(tx: Transaction, body: Body) -> list[tuple[Contact, str]]:
    """Pair each contact with each person who has still to be told about them."""
    if not (contacts := _list_contacts(tx, body)):
        return []
    chairs, secretaries = in_charge(tx, body.id, tx.terms(body.terms))
    return [
        (contact, reader)
        for contact in contacts
        for reader in sorted(secretaries or chairs)
        if tx.posted_at(make_key(ALERT, contact.id, reader)) is None
    ]


@dataclass(frozen=True, slots=True, kw_only=True)
class Place:
    """A seat, attendee place or office in a body."""

    body: str
    kind: PlaceKind
    name: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Term:
    """An appointment's first and last day (ISO, or empty if unknown or open-ended), and who agreed it."""

    since: str = ""
    until: str = ""
    agreed: str = ""
    decision: str | None = None
    outgoing: str | None = None
    """These two are given only for an election, and are as in `Appointment`."""


@dataclass(frozen=True, slots=True, kw_only=True)
class SettlePlaces:
    """Command to apply the appointment changes that are due in the body whose ID is `body`."""

    act: Act
    body: str


def today(now: datetime, terms: Terms) -> str:
    """Return today's date (ISO) in the time zone of the terms."""
    return now.astimezone(ZoneInfo(terms.time_zone)).date().isoformat()


def first_day(tx: Transaction, body: Body, terms: Terms, kind: PlaceKind, asked: str, *, seat: str = "") -> str:
    """Return the day (ISO) on which an appointment starts or ends: `asked`, or today by default.

    While a meeting is under way, a seat cannot change today. But a vacant `seat` can be filled between votes if a
    day is given, as when the meeting co-opts someone.
    """
    day = today(tx.now(), terms)
    if kind is not PlaceKind.SEAT or (asked or day) < day or not is_meeting_under_way(tx, body):
        return asked or day
    if asked and seat and tx.holders(body.id).get(seat) is None and not open_at(tx, tx.sitting_now(body.id) or ""):
        return asked
    return max(asked, (date.fromisoformat(day) + DAY).isoformat())


def is_meeting_under_way(tx: Transaction, body: Body) -> bool:
    """Return whether a meeting is under way, during which the seat holders must not change."""
    held = tx.sitting_now(body.id)
    meeting = tx.meeting(held) if held is not None else None
    return meeting is not None and dispersed(tx.terms(body.terms), meeting, tx.now()) is None


def enrol(tx: Transaction, place: Place, person: str, term: Term, *, coming: bool = False) -> Appointment:
    """Store an appointment. It takes effect at once or, if `coming`, on its start date.

    The caller must first end the previous holder's appointment.
    """
    appointment = Appointment(
        team=tx.team,
        id=tx.new_id(),
        body=place.body,
        kind=place.kind,
        place=place.name,
        person=person,
        since=term.since,
        until=term.until,
        agreed=term.agreed,
        decision=term.decision,
        outgoing=term.outgoing,
        entered_by=tx.act.person,
        entered_at=tx.now(),
        state=AppointmentState.COMING if coming else AppointmentState.CURRENT,
    )
    tx.add(appointment)
    if not coming:
        _take_place(tx, appointment)
    return appointment


def leave(
    tx: Transaction,
    appointment: Appointment,
    why: str,
    *,
    at: datetime | None = None,
    cover_until: datetime | None = None,
) -> None:
    """End a current appointment immediately, leaving its place vacant. `at` dates its end earlier than now.

    `cover_until` does that only for the cover that the person gave or held at meetings.
    """
    if why != BY_TERMS:  # New terms end the cover of the seats that they remove, and leave open votes as they were.
        end_leavers_cover(tx, appointment, cover_until or at)
    tx.end_appointment(appointment.id, by=tx.act.person, at=at or tx.now(), why=why)
    match appointment.kind:
        case PlaceKind.SEAT:
            tx.appoint(appointment.body, appointment.place, None)
            if why != BY_TERMS:
                end_leavers_absences(tx, appointment.body, appointment.person)
            _leave_meeting(tx, appointment, cover_until)
        case PlaceKind.ATTENDEE:
            tx.leave_attendance(appointment.body, appointment.place)
        case PlaceKind.OFFICE:
            tx.release_officer(appointment.body, appointment.place, appointment.person)
    data = {"appointment": appointment.id, "kind": appointment.kind.value, "place": appointment.place}
    data |= {"why": why} if why in ENDING_CODES else {"agreed": tx.text(why)}
    tx.log(appointment.body, "slack:appointment:ended", {**data, "person": appointment.person})
    has_successor = why in ("succeeded", BY_TERMS)
    refresh_handover_requests(tx, appointment, has_successor=has_successor)
    reassign_proposals(tx, appointment.body, appointment.person)
    reassign_requests(tx, appointment.body, leaver=appointment.person, has_successor=has_successor)
    forward_agreement_requests(tx, appointment, has_successor=has_successor)
    if not has_successor:
        forward_rule_requests(tx, appointment.body)
    if why != BY_TERMS:
        retire_past_cover(tx, appointment.body, member=appointment.person)
    if not has_successor:  # A successor is asked on taking the place.
        forward_all_requests(tx, appointment.body)
        forward_correction_requests(tx, appointment.body)


def leave_from(tx: Transaction, terms: Terms, post: Appointment, since: str, why: str) -> None:
    """End an appointment now, and record that its holder has not had it since the start of the day `since`."""
    first_day_out = date.fromisoformat(since)
    last_day = (first_day_out - DAY).isoformat()
    # The appointment must still cover every meeting that has already been recorded with them in it.
    until = max([last_day, post.since, *(today(meeting.held_at, terms) for meeting in list_held(tx, post.body))])
    tx.update(Appointment, post.id, member_until=last_day, until=min(until, post.until or until))
    tx.log(post.body, "slack:appointment:limited", {"appointment": post.id, "until": last_day})
    leave(tx, post, why, cover_until=begins(first_day_out, ZoneInfo(terms.time_zone)))


def _leave_meeting(tx: Transaction, appointment: Appointment, left_at: datetime | None) -> None:
    """Record that the seat's holder or deputy has left the meeting that is under way.

    A successor must record their own attendance. If the meeting has already dispersed, its attendance is unchanged.
    """
    meeting = tx.sitting_now(appointment.body)
    facts = load_meeting(tx, meeting, lock=False) if meeting is not None else None
    if facts is None or dispersed(facts.terms, facts.meeting, tx.now()) is not None:
        return
    if left_at is not None and left_at <= facts.meeting.held_at:
        return  # They were never a member there, which `apply_departures` records.
    if (person := facts.there.get(appointment.place)) is not None:
        note(tx, facts, appointment.place, person, PresenceState.LEFT, tx.now())
        noted(tx, facts)


def current(tx: Transaction, place: Place) -> tuple[Appointment, ...]:
    """Return the current appointments to a place. Only an office can have more than one."""
    return tuple(
        holder
        for holder in tx.appointments(place.body)
        if holder.state is AppointmentState.CURRENT and (holder.kind, holder.place) == (place.kind, place.name)
    )


def places_due(tx: Transaction, query: SettlePlaces) -> bool:
    """Return whether any of the body's appointments is due to start or end. Read-only."""
    body = tx.body(query.body)
    if body is None:
        return False
    terms = tx.terms(body.terms)
    if _due(tx, body, today(tx.now(), terms)) or list_due_elections(tx, body) or list_expired_offices(tx, body):
        return True
    if list_due_moves(tx, body):
        return True
    return bool(list_fallen(tx, body)) or any(has_fallen(tx, handover.decision) for handover in tx.handovers(body.id))


def list_fallen(tx: Transaction, body: Body) -> list[Appointment]:
    """Return the current and coming appointments whose motions no longer stand. No office ends during a meeting."""
    posts = tx.appointments(body.id)
    latest = {post.place: post for post in posts if is_office_move(post) and post.ended_why == "moved"}
    standing = (post for post in posts if post.state is not AppointmentState.ENDED or post in latest.values())
    coming = AppointmentState.COMING
    fallen = [post for post in standing if has_fallen(tx, post.decision, is_in_office=post.state is not coming)]
    return [post for post in fallen if post.state is coming or not is_meeting_under_way(tx, body)]


def list_due_elections(tx: Transaction, body: Body) -> list[Appointment]:
    """Return the elections that can take effect now. None does during a meeting.

    One meeting's elections wait for each other, so that none unseats the person who is asked to agree another.
    """
    terms = tx.terms(body.terms)
    return _select_due(tx, body, list_coming_elections(terms, tx.appointments(body.id)))


def list_due_moves(tx: Transaction, body: Body) -> list[Appointment]:
    """Do the same for the elections that move an office to another seat."""
    return _select_due(tx, body, list_coming_moves(tx.appointments(body.id)))


def _select_due(tx: Transaction, body: Body, coming: list[Appointment]) -> list[Appointment]:
    day = today(tx.now(), tx.terms(body.terms))
    due = [post for post in coming if post.since <= day and not is_awaited(tx, post.decision)]
    # A repeated request for an appointment that has been made holds nothing up.
    agreed = {(post.decision, post.person) for post in tx.appointments(body.id)} if due else set()
    due = [
        post
        for post in due
        if all((other.decision, other.person) in agreed for other in list_requests_beside(tx, body.id, post.decision))
    ]
    return [] if due and is_meeting_under_way(tx, body) else due


def list_expired_offices(tx: Transaction, body: Body) -> list[Appointment]:
    """Return the offices that have run out, and whose holders can go back to being ordinary members now.

    While no ordinary place is free, they stay in office until someone succeeds them.
    """
    terms, posts = tx.terms(body.terms), tx.appointments(body.id)
    day = today(tx.now(), terms)
    expired = [post for post in posts if _has_run_out(post, day) and outlasts_office(post, day)]
    promised = find_promised(terms, posts)
    expired = [post for post in expired if find_free_seat(terms, tx.holders(body.id), promised, after=post.place)]
    return expired if expired and not is_meeting_under_way(tx, body) else []


def _has_run_out(post: Appointment, day: str) -> bool:
    return post.state is AppointmentState.CURRENT and bool(post.until) and post.until < day


def cancel(tx: Transaction, post: Appointment) -> None:
    """Cancel an appointment that has not begun."""
    tx.end_appointment(post.id, by=tx.act.person, at=tx.now(), why=NEVER_BEGAN)
    data = {"appointment": post.id, "kind": post.kind.value, "place": post.place, "person": post.person}
    tx.log(post.body, "slack:appointment:ended", {**data, "why": NEVER_BEGAN})


def tell_not_appointed(tx: Transaction, body: Body, change: Appointment | Handover, why: str) -> None:
    """Tell the person, the secretaries and anyone else who entered an appointment why it does not stand."""
    terms = tx.terms(body.terms)
    title = get_title(terms, change.place.removeprefix("seat:"))
    data = {**describe_body(body, terms), "person": change.person, "title": title, "why": why}
    place = change.place if isinstance(change, Handover) else f"{change.kind.value}:{change.place}"
    if place in OFFICE_PLACES:
        data |= {"title": "", "place": OFFICE_PLACES[place]}
    author = change.asked_by if isinstance(change, Handover) else change.entered_by
    for person in sorted({change.person, author, *tx.officers(body.id, SECRETARIAT)} - {""}):
        notify_about_body(tx, "not-appointed", body, person, change.id, data=data)


def next_change(tx: Transaction, body: Body, zone: ZoneInfo, now: datetime) -> datetime | None:
    """Return the next time (UTC) at which one of the body's appointments starts or ends, or None."""
    day = now.astimezone(zone).date()
    days = []
    for appointment in tx.appointments(body.id):
        if appointment.state is AppointmentState.COMING:
            days.append(date.fromisoformat(appointment.since))
        elif appointment.state is AppointmentState.CURRENT and appointment.until:
            days.append(date.fromisoformat(appointment.until) + DAY)
    return min((begins(change, zone) for change in days if change > day), default=None)


def settle_places(tx: Transaction, command: SettlePlaces) -> tuple[Appointment, ...]:
    """Start and end the appointments that are due, and return those that started."""
    body = tx.lock_body(command.body)
    if body is None:
        return ()

    begun = []
    for entry in _due(tx, body, today(tx.now(), tx.terms(body.terms))):
        if entry.state is AppointmentState.CURRENT:
            leave(tx, entry, entry.ended_why or "term-over", at=_find_end(tx, body, entry))
            continue
        if (due := _find_room(tx, body, entry)) is None:
            continue
        place = Place(body=due.body, kind=due.kind, name=due.place)
        if due.kind is not PlaceKind.OFFICE:
            start = find_start(due, ZoneInfo(tx.terms(body.terms).time_zone))
            for before in current(tx, place):
                leave(tx, before, "succeeded", cover_until=start if due.kind is PlaceKind.SEAT else None)
        tx.begin_appointment(due.id)
        _take_place(tx, due)
        data = {"appointment": due.id, "kind": due.kind.value, "place": due.place, "person": due.person}
        tx.log(body.id, "sweep:appointment:begun", data)
        begun.append(due)
    return tuple(begun)


def _find_end(tx: Transaction, body: Body, post: Appointment) -> datetime:
    """Return the time to record as the end of an appointment that has run out.

    If Quorate was stopped from a member's last day until after a meeting, that meeting must not count them, even if
    it is entered later. A meeting that is already recorded keeps its members.
    """
    if post.kind is not PlaceKind.SEAT:
        return tx.now()
    zone = ZoneInfo(tx.terms(body.terms).time_zone)
    recorded = (meeting.held_at + TOGETHER for meeting in list_held(tx, body.id))
    end = max(begins(date.fromisoformat(post.until) + DAY, zone), find_start(post, zone), *recorded)
    return min(end, tx.now())


def _find_room(tx: Transaction, body: Body, post: Appointment) -> Appointment | None:
    """Return a due appointment, moved to a free seat if its numbered one was taken meanwhile. Cancel it if none is."""
    terms = tx.terms(body.terms)
    group = find_role_group(terms, post.place) if post.place in list_numbered_seats(terms) else None
    if group is None or post.kind is not PlaceKind.SEAT:
        return post
    holders, zone = tx.holders(body.id), ZoneInfo(terms.time_zone)
    is_officer = any(holders.get(seat.id) == post.person for seat in terms.seats if seat.office is not None)
    if is_officer and post.place in list_ordinary_seats(terms):
        cancel(tx, post)  # They have joined already, as an officer.
        return None
    held = current(tx, Place(body=body.id, kind=post.kind, name=post.place))
    if not held or find_start(held[0], zone) <= post.entered_at:
        return post
    promised = find_promised(terms, tx.appointments(body.id))
    seat = next((seat for seat in group.seats if not holders.get(seat) and seat not in promised), None)
    if seat is None:
        cancel(tx, post)
        tell_not_appointed(tx, body, post, "no-place")
        return None
    tx.update(Appointment, post.id, place=seat)
    return replace(post, place=seat)


def _due(tx: Transaction, body: Body, day: str) -> list[Appointment]:
    """Return the appointments due to end, then those due to start, by date. Seats wait during a meeting.

    Elections are left out, and so is the end of an office whose holder may stay as a member.
    """
    posts = tx.appointments(body.id)
    elections = list_coming_elections(tx.terms(body.terms), posts)
    succeeded = {(post.kind, post.place) for post in elections if post.since <= day}
    due = [
        post
        for post in posts
        if post.state is AppointmentState.COMING
        and post.since <= day
        and post not in elections
        and not is_office_move(post)
    ]
    due += [
        post
        for post in posts
        if _has_run_out(post, day) and not outlasts_office(post, day)
        if post.ended_why or (post.kind, post.place) not in succeeded
    ]
    if any(entry.kind is PlaceKind.SEAT for entry in due) and is_meeting_under_way(tx, body):
        due = [entry for entry in due if entry.kind is not PlaceKind.SEAT]
    return sorted(due, key=lambda entry: (entry.state is AppointmentState.COMING, entry.since or entry.until, entry.id))


def _take_place(tx: Transaction, appointment: Appointment) -> None:
    match appointment.kind:
        case PlaceKind.SEAT:
            tx.appoint(appointment.body, appointment.place, appointment.person)
            end_earlier_cover(tx, appointment)
        case PlaceKind.ATTENDEE:
            tx.attend(appointment.body, appointment.place, appointment.person)
        case PlaceKind.OFFICE:
            tx.name_officer(appointment.body, appointment.place, appointment.person)
            if (body := tx.body(appointment.body)) is not None:
                end_appointed_contacts(tx, body)
    pass_on_requests(tx, appointment)


def pass_on_requests(tx: Transaction, appointment: Appointment) -> None:
    """Bring open votes and unanswered requests up to date, once someone is in their new place."""
    if appointment.kind is PlaceKind.SEAT:
        for decision in tx.decisions(appointment.body, DecisionState.OPEN, limit=LOOKED_THROUGH):
            reseat_interests(tx, decision)
            ask_for_stand_in(tx, decision)
    forward_all_requests(tx, appointment.body)
    forward_correction_requests(tx, appointment.body)
    reassign_requests(tx, appointment.body)
    reassign_proposals(tx, appointment.body, appointment.person)
    refresh_handover_requests(tx, appointment)
    forward_agreement_requests(tx, appointment)
    forward_rule_requests(tx, appointment.body)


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
