"""Appoint people to seats, places in attendance and offices, end appointments, and announce both."""

import re
from collections.abc import Collection, Mapping
from dataclasses import dataclass, replace
from datetime import date, timedelta
from typing import Any

from bot.rules.facts.findings import Finding, Refusal
from bot.rules.terms.offices import (
    CHAIR,
    list_own_seats,
    map_attached_offices,
    map_offices,
    map_rival_seats,
    map_second_seats,
)
from bot.rules.terms.parts import Terms
from bot.rules.terms.titles import find_role_group, label_seats
from bot.services.alternates.address_checks import request_address_checks
from bot.services.bodies.departures import apply_departures
from bot.services.bodies.elections import apply_elections, apply_office_moves, cancel_fallen, follow_appointment
from bot.services.bodies.handover_requests import check_may_appoint, is_still_recorder
from bot.services.bodies.holders import (
    Place,
    Reseated,
    SettlePlaces,
    Term,
    current,
    enrol,
    first_day,
    leave,
    leave_from,
    map_current_posts,
    settle_places,
    today,
)
from bot.services.bodies.seating import (
    ANY_OF,
    LEAVES,
    OFFICE_PLACES,
    STAYS,
    UNANSWERED,
    Election,
    Succession,
    choose_office,
    find_next_place,
    forecast_holders,
    forecast_move,
    forecast_succession,
    get_title,
    has_fallen,
    is_awaited,
    is_election,
    map_secretary_seats,
)
from bot.services.checks.fields import FieldErrors, check_words, clean_text, entry_error
from bot.services.checks.visibility import WITHHELD
from bot.services.decisions.signature import ask_anew
from bot.services.participants.body_roles import in_charge, list_numbered_seats, list_ordinary_seats, may_sit, places_of
from bot.services.participants.contacts import is_crowd, select_outside
from bot.services.participants.parents import parent_here
from bot.services.participants.seats import is_signatory
from bot.services.results.rules_input import load_facts
from bot.services.results.voters import owing
from bot.services.shared_writes.meeting_messages import send_notices_to_appointee
from bot.services.shared_writes.messages import describe_body, notify_about_body, notify_channel
from bot.services.shared_writes.refusals import refuse_in, refuse_unknown
from storage.facts import Act, Appointment, AppointmentState, Body, DecisionState, PersonKind, PlaceKind
from storage.message_keys import make_key, name_appointment
from storage.queries.inbox import service_result
from storage.transaction import Transaction

AGREED_LIMIT = 300
_KINDS = frozenset(kind.value for kind in PlaceKind)
_DAY = re.compile(r"\d{4}-\d{2}-\d{2}")


def what_waits(tx: Transaction, body: Body, person: str) -> dict[str, object]:
    """Return message data for a new member: the title and deadline of each vote they owe, and the next meeting."""
    now = tx.now()
    votes = []
    for decision in tx.unsettled(body.id):
        closes = decision.closes_at
        if decision.state is DecisionState.OPEN and closes is not None and closes > now:
            voters = {voter for _, voter in owing(tx.terms_on(decision), load_facts(tx, decision))}
            title = decision.title if decision.confidential is None else WITHHELD  # It goes into a notification.
            votes += [[title, closes.isoformat()]] if person in voters else []
    ahead = next(iter(tx.meetings(body.id, after=now)), None)
    return {"votes": votes, "meeting": ahead.held_at.isoformat() if ahead else "", "body_id": body.id}


def welcome_members(tx: Transaction, body: Body, terms: Terms) -> None:
    """Send each member of a new body one introduction, naming the body, its Chair and the seat in which they count.

    In a very large body only those outside Slack get one, because the others read the announcement in the channel.
    """
    holders = tx.holders(body.id)
    members = {person for person in holders.values() if person}
    told = set(select_outside(tx, members)) if is_crowd(members) else members
    chair = next((holders[seat] for seat in terms.may_preside if holders.get(seat)), "")
    seconds = map_second_seats(terms, holders)
    for seat in terms.seats:
        person = holders.get(seat.id)
        if person is not None and person in told and seat.id not in seconds:
            data = {**describe_body(body, terms), "body_id": body.id, "title": seat.shown_title, "votes": seat.votes}
            data["chair"] = chair if chair != person else ""
            notify_about_body(tx, "body-joined", body, person, body.id, data=data)


# Appoint people to seats, places in attendance and offices, end appointments, and announce both.
# A seat that belongs to the chair of another body passes to that body's next chair.


@dataclass(frozen=True, slots=True, kw_only=True)
class Appoint:
    """Command to appoint a person to a place: `seat:dental`, `attendee:finance` or `office:secretariat`.

    `since` is the first day (ISO), and defaults to today. `until` is the last day, or empty for no end. `asked_by` is
    the original requester, if a second person is approving the appointment. `role:councillor-1` is the next free
    seat of that numbered role.
    """

    act: Act
    body: str
    place: str
    person: str
    agreed: str
    since: str = ""
    until: str = ""
    asked_by: str = ""
    outgoing: str = ""
    """What happens to an officer who is replaced, as in `seating`."""
    decision: str = ""
    """The motion that elected them. An office then changes only after its meeting, and if it stands."""
    takes_part: bool = False
    """They are at that meeting, and join it if they are not a member yet."""


@dataclass(frozen=True, slots=True, kw_only=True)
class EndAppointment:
    """Command to end an appointment from the day `since`, or after the last day `until` (both ISO).

    `person` says whose, because an office may have several holders.
    """

    act: Act
    body: str
    place: str
    agreed: str
    person: str = ""
    since: str = ""
    asked_by: str = ""
    until: str = ""
    takes_part: bool = False
    """The form says that they join a meeting, which is refused."""

    @property
    def leaves_on(self) -> str:
        """The first day without the role, or "" for now. The dates must be valid."""
        return _add_days(self.until, 1) if self.until else self.since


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
    succession: Succession | None = None
    title: str = ""
    """These two are given if it is a change of office."""
    is_backdated: bool = False
    """Its first day has passed. Not set for a change of office."""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class AppointmentEnded:
    appointment: str
    body: str
    place: str
    person: str
    since: str
    now: bool
    is_backdated: bool = False


def appoint(tx: Transaction, command: Appoint) -> Appointed | FieldErrors | Refusal:
    """Appoint a person to a place from a given day. The previous holder leaves, but their votes stand."""
    loaded = _lock_if_allowed(tx, command)
    if isinstance(loaded, Refusal):
        return loaded
    body, terms = loaded
    command = choose_place(tx, body, command)
    errors, place = _check_start(tx, body, terms, command)
    if errors or place is None:
        return FieldErrors(errors=errors)
    if is_change_of_office(tx, body, command):
        return _elect(tx, body, command, place)
    return start_appointment(tx, body, command)


def is_change_of_office(tx: Transaction, body: Body, command: Appoint) -> bool:
    """Return whether an appointment is an election. Simply filling a vacant office from outside is not."""
    if command.place in OFFICE_PLACES:
        return True
    if not command.place.startswith("seat:"):
        return False
    terms = tx.terms(body.terms)
    holders, seat = tx.holders(body.id), command.place.removeprefix("seat:")
    if seat in map_secretary_seats(tx, body.id, terms):
        return True
    if not is_election(terms, holders, seat, command.person, command.outgoing):
        return False
    return bool(command.decision or holders.get(seat)) or command.person in holders.values()


def _elect(tx: Transaction, body: Body, command: Appoint, place: Place) -> Appointed:
    """Record a change of office, and apply it at once if there is nothing to wait for."""
    terms, succession = tx.terms(body.terms), forecast_change(tx, body, command)
    since, agreed = _find_first_day(tx, body, command, place), clean_text(command.agreed, lines=True)
    is_move = command.place in OFFICE_PLACES
    title = "" if is_move else get_title(terms, place.name)
    about: dict[str, Any] = {"body": body.id, "place": command.place, "person": command.person, "title": title}
    if is_unchanged_office(tx, command, succession):
        post = map_current_posts(tx, body.id)[map_offices(terms)[place.name] if is_move else place.name]
        data = {"appointment": post.id, "until": post.until, "agreed": tx.text(agreed)}
        tx.log(body.id, "slack:appointment:renewed", data)
        return Appointed(**about, appointment=post.id, since=since, now=True, succession=succession)
    outgoing = "" if command.outgoing == UNANSWERED else command.outgoing
    term = Term(since=since, until=command.until, agreed=agreed, decision=command.decision or None, outgoing=outgoing)
    post = enrol(tx, place, command.person, term, coming=True)
    data = {"appointment": post.id, "kind": place.kind.value, "place": place.name, "person": post.person}
    data |= {"since": since, "until": command.until, "agreed": tx.text(agreed), "outgoing": outgoing}
    tx.log(body.id, "slack:appointment:made", data | ({"motion": command.decision} if command.decision else {}))
    if since > today(tx.now(), terms):
        tell_appointed(tx, body, terms, post)
    begun = next((other for other in _change_offices(tx, body) if other.id == post.id), None)
    set_aside = follow_appointment(tx, post)
    succession = succession and replace(succession, set_aside=set_aside)
    return Appointed(**about, appointment=post.id, since=(begun or post).since, now=bool(begun), succession=succession)


def is_unchanged_office(tx: Transaction, command: Appoint, succession: Succession | None) -> bool:
    """Return whether an officer is re-elected with the same last day. That is only logged, so it needs no agreement."""
    if succession is None or not succession.is_reelection:
        return False
    if command.place in OFFICE_PLACES:
        return True
    held = current(tx, Place(body=command.body, kind=PlaceKind.SEAT, name=command.place.removeprefix("seat:")))
    return [(post.person, post.until) for post in held] == [(command.person, command.until)]


def _change_offices(tx: Transaction, body: Body) -> tuple[Appointment, ...]:
    """Apply and announce the changes of office that are due, and return the appointments that were made."""
    members, changed_at = set(tx.holders(body.id).values()), tx.now()
    changes = apply_elections(tx, body)
    if changes.elected:
        apply_departures(tx, body, changed_at)
    _announce_offices(tx, body, changes, members)
    return (*changes.elected, *_move_offices(tx, body))


def _announce_offices(tx: Transaction, body: Body, changes: Reseated, members: Collection[str | None]) -> None:
    """Announce who has left or taken an office. `members` are those from before the changes."""
    terms, elected = tx.terms(body.terms), changes.elected
    day = today(tx.now(), terms)
    for post in changes.ended:
        if post.moved_to is None:
            tell_ended(tx, body, terms, post, day)
        elif all(other.person != post.person for other in elected):
            data = {**_describe_appointment(body, terms, post), "stays_as": get_title(terms, post.moved_to)}
            notify_about_body(tx, "office-over", body, post.person, post.id, data=data)
    for post in elected:
        tell_appointed(tx, body, terms, post, began=True, is_newcomer=post.person not in members)
        follow_chair(tx, body, post)


def _move_offices(tx: Transaction, body: Body) -> list[Appointment]:
    """Apply and announce the elections that move an office to another seat, and return them."""
    before = tx.terms(body.terms)
    elected, left = apply_office_moves(tx, body)
    if not elected:
        return []
    body = tx.body(body.id) or body
    terms, seats = tx.terms(body.terms), map_current_posts(tx, body.id)
    for post in left:
        tell_ended(tx, body, before, post, today(tx.now(), terms))
    for post in elected:
        tell_appointed(tx, body, terms, post, began=True, is_newcomer=False)
        if post.place == CHAIR and terms.chair in seats:
            follow_chair(tx, body, seats[terms.chair])
    for office, seat in map_offices(before).items():
        if seat in seats and seat not in map_offices(terms).values():
            data = {**describe_body(body, terms), "place": office, "title": "", "stays_as": get_title(terms, seat)}
            notify_about_body(tx, "office-over", body, seats[seat].person, elected[-1].id, data=data)
    return elected


def forecast_change(tx: Transaction, body: Body, command: Appoint) -> Succession | None:
    """Say what a change of office will do. Return None if the outgoing officer would have no place."""
    terms = tx.terms(body.terms)
    requests = () if command.asked_by else tx.handovers(body.id)  # One that is being agreed can't rely on the others.
    outgoing = "" if command.outgoing == UNANSWERED else command.outgoing
    if office := OFFICE_PLACES.get(command.place):
        succession = forecast_move(tx, body, office, command.person, outgoing=outgoing, requests=requests)
    else:
        holders, earlier = forecast_holders(tx, body.id, terms, command.since or today(tx.now(), terms), requests)
        election = Election(command.place.removeprefix("seat:"), command.person, outgoing)
        succession = forecast_succession(terms, holders, earlier, election, map_secretary_seats(tx, body.id, terms))
    return succession and replace(succession, waits=is_awaited(tx, command.decision))


def choose_election[Entry: (Appoint, EndAppointment)](tx: Transaction, body: Body, command: Entry) -> Entry:
    """Return the command as an election that moves the office, if the member could not otherwise keep their role."""
    if isinstance(command, EndAppointment):
        return command
    place = choose_office(tx.terms(body.terms), tx.holders(body.id), command.place, command.person)
    return replace(command, place=place)


def choose_place[Entry: (Appoint, EndAppointment)](tx: Transaction, body: Body, command: Entry) -> Entry:
    """Return the command with a numbered role turned into one seat: the next free one, or that of the person leaving.

    It is returned unchanged if there is no such seat, or if it names a seat in order to replace its holder.
    """
    command = choose_election(tx, body, command)
    terms, is_any = tx.terms(body.terms), command.place.startswith(ANY_OF)
    seat = command.place.removeprefix(ANY_OF if is_any else "seat:")
    group = find_role_group(terms, seat) if seat in list_numbered_seats(terms) else None
    if group is None:
        return command
    held = tx.holders(body.id)
    if isinstance(command, EndAppointment):
        seats = (other for other in group.seats if is_any and held.get(other) == command.person)
        return next((replace(command, place=f"seat:{other}") for other in seats), command)
    if (held.get(seat) and not is_any) or (command.since and not _is_day(command.since)):
        return command
    day = max(command.since, today(tx.now(), terms))
    holders, elections = forecast_holders(tx, body.id, terms, day, tx.handovers(body.id))
    is_member = not _can_take_seat(terms, holders, group.seats, command.person)
    free = None if is_member else find_next_place(terms, holders, elections, seat)
    if free and command.since and command.since < day:
        then = holders | _map_leavers(tx, body, command.since)
        former = (post.place for post in reversed(tx.appointments(body.id)) if post.person == command.person)
        own = next((place for place in former if place in group.seats), seat)  # This may undo their departure.
        free = find_next_place(terms, then, elections, own) or free
    return replace(command, place=f"seat:{free}" if free else f"{ANY_OF}{seat}")


def _map_leavers(tx: Transaction, body: Body, day: str) -> dict[str, str]:
    """Return, by seat, those who have left but whose last day in it was `day` or later."""
    terms = tx.terms(body.terms)
    return {
        post.place: post.person
        for post in tx.appointments(body.id)
        if post.kind is PlaceKind.SEAT and post.ended_at is not None
        if day <= min(filter(None, (post.until, post.member_until, today(post.ended_at, terms))))
    }


def _can_take_seat(terms: Terms, holders: Mapping[str, str | None], seats: Collection[str], person: str) -> bool:
    """Return whether someone has no role, or only roles of another kind, and so can be given one of these seats.

    An officer is an ordinary member already, but may take on a job, as a cluster's Lead may also be its GP lead.
    """
    own = [seat for seat in terms.seats if holders.get(seat.id) == person]
    if any(seat.id in seats for seat in own):
        return False
    return not list_ordinary_seats(terms) or all(seat.office is None for seat in own)


def _find_first_day(tx: Transaction, body: Body, command: Appoint, place: Place) -> str:
    terms = tx.terms(body.terms)
    if (command.decision or command.since) and is_change_of_office(tx, body, command):  # It waits for the meeting.
        return command.since or today(tx.now(), terms)
    return first_day(tx, body, terms, place.kind, command.since, seat=place.name)


def list_replaced_officers(tx: Transaction, command: Appoint) -> tuple[Appointment, ...]:
    """Return the holders of an office that can be shared, such as the secretary's, if the form says that they leave."""
    kind, _, name = command.place.partition(":")
    if kind != PlaceKind.OFFICE or command.outgoing != LEAVES:
        return ()
    return current(tx, Place(body=command.body, kind=PlaceKind.OFFICE, name=name))


def start_appointment(tx: Transaction, body: Body, command: Appoint) -> Appointed:
    """Record an appointment that has been checked, and is not a change of office."""
    terms, (kind, _, name) = tx.terms(body.terms), command.place.partition(":")
    changed_at = tx.now()
    place, day = Place(body=body.id, kind=PlaceKind(kind), name=name), today(changed_at, terms)
    since = _find_first_day(tx, body, command, place)
    coming = since > day
    if not coming and place.kind is not PlaceKind.OFFICE:
        for before in current(tx, place):
            if since < day:
                leave_from(tx, terms, before, since, "succeeded")
            else:
                leave(tx, before, "succeeded")
            tell_ended(tx, body, terms, before, since, is_backdated=since < day)
    agreed = clean_text(command.agreed, lines=True)
    term = Term(since=since, until=command.until, agreed=agreed)
    replaced = list_replaced_officers(tx, command)
    appointment = enrol(tx, place, command.person, term, coming=coming)
    data = {"appointment": appointment.id, "kind": place.kind.value, "place": place.name, "person": appointment.person}
    data |= {"since": since, "until": command.until, "agreed": tx.text(agreed)}
    tx.log(body.id, "slack:appointment:made", data)
    if place.kind is PlaceKind.SEAT and command.until and command.until < day:  # This is a late departure too.
        leave_from(tx, terms, appointment, _add_days(command.until, 1), "term-over")
    if not coming:
        apply_departures(tx, body, changed_at)
    tell_appointed(tx, body, terms, appointment)
    for before in replaced:
        if not before.until or before.until >= since:
            _end_from(tx, body, before, since, agreed, is_backdated=since < day)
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
        is_backdated=since < day,
    )


def end_appointment(tx: Transaction, command: EndAppointment) -> AppointmentEnded | FieldErrors | Refusal:
    """End an appointment from a given day. A seat is then vacant until someone else is appointed."""
    loaded = _lock_if_allowed(tx, command)
    if isinstance(loaded, Refusal):
        return loaded
    body, terms = loaded
    command = choose_place(tx, body, command)
    errors, held = _check_end(tx, body, terms, command)
    if errors:
        return FieldErrors(errors=errors)

    day = today(tx.now(), terms)
    (appointment,) = held
    is_backdated = (command.until or command.since or day) < day
    since = command.leaves_on if is_backdated else first_day(tx, body, terms, appointment.kind, command.leaves_on)
    _end_from(tx, body, appointment, since, clean_text(command.agreed, lines=True), is_backdated=is_backdated)
    if since <= day and is_signatory(terms, command.place):
        ask_anew(tx, body)
    about = {"appointment": appointment.id, "body": body.id, "place": command.place, "person": appointment.person}
    return AppointmentEnded(**about, since=since, now=since <= day, is_backdated=is_backdated)


def _end_from(
    tx: Transaction, body: Body, appointment: Appointment, since: str, agreed: str, *, is_backdated: bool
) -> None:
    """End an appointment now, or set its last day if `since` is still to come, and announce it."""
    terms = tx.terms(body.terms)
    if is_backdated:
        changed_at = tx.now()
        leave_from(tx, terms, appointment, since, agreed)
        apply_departures(tx, body, changed_at)
    elif since <= today(tx.now(), terms):
        leave(tx, appointment, agreed)
    else:
        until = _add_days(since, -1)
        tx.limit_appointment(appointment.id, until, agreed, tx.act.person)
        data = {"appointment": appointment.id, "until": until, "agreed": tx.text(agreed)}
        tx.log(body.id, "slack:appointment:limited", data)
    tell_ended(tx, body, terms, appointment, since, is_backdated=is_backdated)


def wrong_in(tx: Transaction, command: Appoint | EndAppointment) -> FieldErrors | Refusal | None:
    """Return the errors or refusal that would stop an appointment being made or ended, without applying it."""
    loaded = _lock_if_allowed(tx, command)
    if isinstance(loaded, Refusal):
        return loaded
    if isinstance(command, Appoint):
        errors, _ = _check_start(tx, *loaded, choose_place(tx, loaded[0], command))
    else:
        errors, _ = _check_end(tx, *loaded, choose_place(tx, loaded[0], command))
    return FieldErrors(errors=errors) if errors else None


def _check_start(
    tx: Transaction, body: Body, terms: Terms, command: Appoint
) -> tuple[dict[str, Finding], Place | None]:
    """Validate a new appointment, and return the errors by field and the parsed place."""
    errors, place = _check_fields(body, terms, command)
    since = _find_first_day(tx, body, command, place) if place else today(tx.now(), terms)
    if command.until and command.until < since:
        errors["until"] = entry_error("day-order")
    if not command.person:
        errors["person"] = entry_error("person-needed")
    elif not may_sit(tx.person(command.person)):
        errors["person"] = entry_error("holder-unknown", person=command.person)
    elif _is_unplaced(terms, command):
        errors.pop("place")
        if "since" not in errors:
            errors |= _explain_no_place(tx, body, command)
    elif place and is_change_of_office(tx, body, command):
        errors |= {} if errors else _check_election(tx, body, command)
    elif place and any(holder.person == command.person for holder in current(tx, place)):
        errors["person"] = Finding(code="place-taken", met=False, facts={"person": command.person}, reading="register")
    elif len(list_replaced_officers(tx, command)) > 1:
        errors["outgoing"] = entry_error("office-shared")
    if "person" in errors and _is_unplaced(terms, command):
        errors.pop("place", None)
    return errors, place


def _is_unplaced(terms: Terms, command: Appoint | EndAppointment) -> bool:
    """Return whether `choose_place` found no seat in a numbered role."""
    return command.place.startswith(ANY_OF) and command.place.removeprefix(ANY_OF) in list_numbered_seats(terms)


def _explain_no_place(tx: Transaction, body: Body, command: Appoint) -> dict[str, Finding]:
    terms = tx.terms(body.terms)
    holders, _ = forecast_holders(tx, body.id, terms, max(command.since, today(tx.now(), terms)))
    group = find_role_group(terms, command.place.removeprefix(ANY_OF))
    if not _can_take_seat(terms, holders, group.seats if group else (), command.person):
        return {"person": entry_error("already-member", person=command.person)}
    return {"place": entry_error("no-free-place")}


def _check_election(tx: Transaction, body: Body, command: Appoint) -> dict[str, Finding]:
    motion = tx.decision(command.decision) if command.decision else None
    if command.decision and (motion is None or motion.body != body.id or has_fallen(tx, motion.id)):
        return {"place": entry_error("election-fell")}
    succession = forecast_change(tx, body, command)
    if command.place in OFFICE_PLACES:
        return _check_move(tx, body, command, succession)
    if succession is None:
        is_attached = command.place.removeprefix("seat:") in map_attached_offices(tx.terms(body.terms)).values()
        code = "office-not-role" if is_attached and command.outgoing == STAYS else "no-place-to-stay"
        return {"outgoing": entry_error(code)}
    if command.outgoing == UNANSWERED and succession.outgoing and not succession.stays_as:
        facts = {"person": succession.outgoing}
        return {"outgoing": Finding(code="outgoing-needed", met=False, facts=facts, reading="entry")}
    return {}


def _check_move(tx: Transaction, body: Body, command: Appoint, succession: Succession | None) -> dict[str, Finding]:
    if command.person not in tx.holders(body.id).values():
        return {"person": entry_error("office-needs-member")}
    if succession is None:
        return {"person": entry_error("office-not-allowed")}
    return {"until": entry_error("office-has-no-end")} if command.until else {}


def _check_end(
    tx: Transaction, body: Body, terms: Terms, command: EndAppointment
) -> tuple[dict[str, Finding], tuple[Appointment, ...]]:
    """Validate the ending of an appointment, and return the errors by field and the matching appointments."""
    errors, place = _check_fields(body, terms, command)
    if errors.keys().isdisjoint(("since", "until")) and command.since not in ("", command.leaves_on):
        errors["since"] = entry_error("leaving-days-differ")
    if command.takes_part:
        errors["is_present"] = entry_error("leaver-cannot-join")
    held = current(tx, place) if place else ()
    held = tuple(holder for holder in held if command.person in ("", holder.person))
    if _is_unplaced(terms, command):
        errors.pop("place")
        errors["person"] = entry_error("not-in-role" if command.person else "person-needed")
    elif place and command.place in OFFICE_PLACES:
        errors["place"] = entry_error("office-needs-successor")
    elif place and not held:
        errors["place"] = Finding(code="place-empty", met=False, reading="register")
    elif len(held) > 1:
        errors["person"] = entry_error("person-needed")
    return errors, held


def settle(tx: Transaction, command: SettlePlaces) -> int:
    """Start and end the appointments that are due, announce those that began, and return how many began."""
    begun = settle_places(tx, command)
    body = tx.body(command.body)
    if body is None:
        return 0
    for appointment in begun:
        tell_appointed(tx, body, tx.terms(body.terms), appointment, began=True)
        follow_chair(tx, body, replace(appointment, state=AppointmentState.CURRENT))
    members = set(tx.holders(body.id).values())
    undone = cancel_fallen(tx, body)
    body = tx.body(body.id) or body
    _announce_offices(tx, body, undone, members)
    elected = _change_offices(tx, body)
    ask_anew(tx, body)
    return len(begun) + len(elected)


def _lock_if_allowed(tx: Transaction, command: Appoint | EndAppointment) -> tuple[Body, Terms] | Refusal:
    """Lock and return the body with its terms, or refuse if the requester may not change this appointment."""
    body = tx.lock_body(command.body)
    if body is None:
        return refuse_unknown("no-such-body")

    terms, by = tx.terms(body.terms), command.asked_by or command.act.person
    if isinstance(command, Appoint) and command.asked_by and is_still_recorder(tx, body, by, command.decision):
        return body, terms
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
    is_known = is_known or OFFICE_PLACES.get(command.place) in map_offices(terms)
    if not is_known:
        errors["place"] = entry_error("place-unknown", name=command.place[:60])
    for field in ("since", "until"):
        value = getattr(command, field)
        if value and not _is_day(value):
            errors[field] = entry_error("day-unreadable")
    agreed = clean_text(command.agreed, lines=True)
    if (error := check_words(agreed, name="agreed", limit=AGREED_LIMIT)) is not None:
        errors["agreed"] = error
    return errors, Place(body=body.id, kind=PlaceKind(kind), name=name) if is_known else None


def _add_days(day: str, days: int) -> str:
    return (date.fromisoformat(day) + timedelta(days=days)).isoformat()


def _is_day(text: str) -> bool:
    try:
        return bool(_DAY.fullmatch(text)) and date.min < date.fromisoformat(text) < date.max
    except ValueError:
        return False


def _describe_appointment(body: Body, terms: Terms, appointment: Appointment) -> dict[str, object]:
    titles = label_seats(terms) | {place.id: place.title for place in terms.attendees}
    return {
        **describe_body(body, terms),
        "person": appointment.person,
        "kind": appointment.kind.value,
        "place": appointment.place,
        "since": appointment.since,
        "until": appointment.until,
        "title": "" if appointment.kind is PlaceKind.OFFICE else titles.get(appointment.place, ""),
        "agreed": appointment.agreed,
    }


def tell_appointed(
    tx: Transaction, body: Body, terms: Terms, one: Appointment, *, began: bool = False, is_newcomer: bool = True
) -> None:
    """Announce an appointment to the appointee and the channel. A new member also gets the open votes.

    One that was announced in advance is announced again only if its details have changed. A new member is welcomed.
    """
    data = {
        **_describe_appointment(body, terms, one),
        "by": one.entered_by,
        "coming": one.state is AppointmentState.COMING,
    }
    data["coming"] = data["coming"] and not began
    about = name_appointment(one.id, has_begun=began)
    as_made = name_appointment(one.id, has_begun=False)
    seated = one.kind is PlaceKind.SEAT and not data["coming"] and is_newcomer
    waits = what_waits(tx, body, one.person) if seated else {}
    is_known = began and _has_announced(tx, make_key("appointed", as_made, one.person), data, ("since", "until"))
    if seated or not is_known:
        notify_about_body(tx, "appointed", body, one.person, about, data={**data, **waits, "is_known": is_known})
    by_email = (profile := tx.person(one.person)) is not None and profile.kind is PersonKind.OUTSIDE
    data |= _describe_two_roles(tx, terms, one)
    if not (began and _has_announced(tx, make_key("members-changed", as_made), data, ("since", "counts_as"))):
        notify_channel(tx, "members-changed", body, about, {**data, "ended": False, "by_email": by_email})
    if not data["coming"] and is_newcomer:
        send_notices_to_appointee(tx, body.id, one.person)
    request_address_checks(tx, body.id)


def _has_announced(tx: Transaction, key: str, data: Mapping[str, object], details: Collection[str]) -> bool:
    earlier = tx.message(key)
    return earlier is not None and all(earlier.data.get(name) == data.get(name) for name in details)


def _describe_two_roles(tx: Transaction, terms: Terms, post: Appointment) -> dict[str, object]:
    """Say which role counts, if an appointment gives a member a second where organisations vote."""
    if post.kind is not PlaceKind.SEAT or terms.ballots.unit != "organisation":
        return {}
    holders = tx.holders(post.body) | {post.place: post.person}
    first, *others = list_own_seats(terms, holders, post.person)
    if not others or first not in terms.voters:
        return {}
    return {"counts_as": terms.seat(first).shown_title, "has_choice": post.person in map_rival_seats(terms, holders)}


def tell_ended(
    tx: Transaction, body: Body, terms: Terms, one: Appointment, since: str, *, is_backdated: bool = False
) -> None:
    """Announce the end of an appointment to the person leaving and to the channel.

    Their last day is the one before `since`, unless they are leaving at this moment.
    """
    has_left = since <= today(tx.now(), terms)
    last_day = since if has_left and not is_backdated else _add_days(since, -1)
    data = {**_describe_appointment(body, terms, one), "by": tx.act.person, "since": since}
    data |= {"last_day": last_day, "has_left": has_left}
    notify_about_body(tx, "appointment-over", body, one.person, one.id, data=data)
    notify_channel(tx, "members-changed", body, f"{one.id}:ended", {**data, "ended": True})


def tell_role_removed(tx: Transaction, body: Body, before: Terms, appointment: Appointment, by: str) -> None:
    """Tell someone that new terms, which `by` entered, have ended their appointment today."""
    data = {**_describe_appointment(body, before, appointment), "by": by, "since": today(tx.now(), before)}
    data |= {"last_day": data["since"], "has_left": True}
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
        "title": parent_terms.seat(seat).shown_title,
        "since": since,
    }
    notice |= {"of": body.name, "before": before[0].person if before else ""}
    for person in sorted(frozenset().union(*in_charge(tx, above.id, parent_terms)) - {made.person}):
        notify_about_body(tx, "seat-follows", above, person, follows.id, data=notice)


def _find_parent_seat(tx: Transaction, above: Body, body: Body, new_chair: Appointment) -> str | None:
    """Return the parent body's seat that this body's former Chair holds, or None if the new one needs none."""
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
    return next(inherited, None)
