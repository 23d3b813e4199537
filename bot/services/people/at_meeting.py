"""Load a meeting, and work out a person's role and permissions there."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime, timedelta
from typing import TYPE_CHECKING

from bot.rules.conduct.acting import named_until
from bot.rules.conduct.meetings import sets_agenda
from bot.rules.facts.findings import Finding
from bot.services.common.agenda_posts import list_agenda_posts
from bot.services.common.cover import is_in_force, list_accepted_cover, list_meeting_cover, list_register
from bot.services.common.crowds import told_alone
from bot.services.common.permissions import PERMISSIONS, check_role, not_met
from bot.services.common.roles import Phase, Role
from bot.services.people.came import begun_for, sent_enough
from bot.services.people.chairs_deputy import list_covered_offices
from bot.services.people.elected_officers import list_elected
from bot.services.people.meeting_cover import list_ended_since
from bot.services.people.meeting_facts import MeetingFacts
from bot.services.people.missed import lapsed_by
from bot.services.people.moves import reseat_cover
from bot.services.people.on_decision import ROLE_NOBODY, ROLE_SECRETARIAT, SECRETARIAT
from bot.services.people.seats import as_at_meeting, judged_as_of, seated_at, terms_on
from bot.services.people.unconfirmed_alternates import map_nominees
from bot.terms.bank_holidays import bank_holidays
from storage.facts import (
    DecisionState,
    ItemState,
    Mandate,
    MandateKind,
    PlaceKind,
    Sitting,
    SittingState,
)

if TYPE_CHECKING:
    from collections.abc import Collection, Container, Mapping
    from datetime import date

    from bot.rules.terms.parts import Terms
    from storage.facts import AgendaItem, Decision
    from storage.transaction import Transaction

JUST_AFTER = timedelta(microseconds=1)
PAPERS_CHANGED = "papers-changed"
"""The kind of message that offers to tell members that the papers have changed."""


def load_meeting(tx: Transaction, meeting: str, *, lock: bool = True) -> MeetingFacts | None:
    """Load a meeting with its body, terms, members and attendance, or return None if it doesn't exist.

    A meeting that is entered days later gets the terms and members of its own day.
    """
    at = tx.lock_meeting(meeting) if lock else tx.meeting(meeting)
    body = tx.body(at.body) if at else None
    if at is None or body is None:
        return None
    sitting, in_post = tx.sitting(meeting), tx.holders(body.id)
    holders = in_post
    if (sitting is None or sitting.closed_at is None) and (then := judged_as_of(at, tx.now())) < tx.now():
        body = replace(body, terms=terms_on(tx, body.id, then))
        holders = seated_at(tx, at, tx.terms(body.terms), tx.now())
    elif sitting is not None and sitting.reopened_at is not None:
        holders = as_at_meeting(tx, at, in_post, tx.present_seats(meeting))
    terms = tx.terms(body.terms)
    return MeetingFacts(
        meeting=at,
        body=body,
        terms=terms,
        sitting=sitting or Sitting(team=at.team, meeting=at.id, body=body.id, called_by="", called_at=at.held_at),
        holders=holders,
        in_post=in_post,
        there=tx.present_seats(meeting),
        stored=sitting is not None,
        put_there=put_there(tx, terms, meeting, holders),
        item_chairs={item: hand_over.seat for item, hand_over in tx.item_chairs(meeting).items()},
        elected=list_elected(tx, terms, at) if sitting is not None and sitting.began_at else (),
        begun=begun_for(tx, terms, meeting, holders),
        lapses=lapsed_by(tx, body.id, terms, min(at.held_at, tx.now())),
        named_until=named_until(terms, at.held_at, days_off(terms, at.held_at)),
    )


def without_unconfirmed_nominee(tx: Transaction, meeting: MeetingFacts) -> MeetingFacts:
    """Return the meeting's facts without a nomination that the Chair has yet to confirm."""
    confirmed = put_there(tx, meeting.terms, meeting.meeting.id, meeting.holders, answers=(True,))
    return replace(meeting, put_there=meeting.put_there & confirmed, nominee_answers=(True,))


def roles_at(tx: Transaction, house: MeetingFacts, person: str) -> frozenset[Role]:
    """Return a person's roles at a meeting. Every seat that may preside counts as Chair or Vice-Chair."""
    held = house.rights_of(person)
    named = tuple(seat for seat in named_for(tx, house, person) if not has_changed_hands(tx, house, seat))
    chairs = house.terms.may_preside
    officers = {house.holders.get(seat) for seat in chairs} - {None}
    sat_in = [seat for seat, who in house.there.items() if who == person and seat in house.holders]
    acting = [seat for seat in sat_in if seat not in held and not has_changed_hands(tx, house, seat)]
    registered = {mandate.seat for mandate in list_register(tx, house.body.id) if mandate.person == person}
    named += tuple(registered.intersection(acting))
    covered = list_covered_offices(tx, house.body.id, house.terms, person)
    has_role = {
        Role.HOLDER: bool(held),
        Role.CHAIR: bool(chairs[:1]) and chairs[0] in held,
        Role.VICE_CHAIR: any(seat in held for seat in chairs[1:]),
        Role.CHAIRS_ALTERNATE: house.stand_in in held or any(house.holders.get(seat) in officers for seat in named),
        Role.PRESIDING: bool(person) and house.presider == person and house.chair_seat in (*held, *acting),
        Role.ALTERNATE: bool(acting or named or registered or covered),
        Role.ATTENDEE: person in (*tx.attendees(house.body.id).values(), *tx.guests(house.meeting.id)),
        Role.AGENDA_SETTER: not set(sets_agenda(house.terms)).isdisjoint((*held, *covered)),
        Role.INVITED: any(guest.person == person for guest in tx.invitations(house.meeting.id)),
        Role.SECRETARIAT: person in tx.officers(house.body.id, SECRETARIAT),
    }
    return frozenset(role for role, applies in has_role.items() if applies)


def has_changed_hands(tx: Transaction, meeting: MeetingFacts, seat: str) -> bool:
    """Return whether a seat's member has left it since the meeting. That ends their deputy's powers too."""
    since = judged_as_of(meeting.meeting, meeting.sitting.closed_at or tx.now())
    return any(
        post.ended_at is not None and post.ended_at > since and post.person != meeting.in_post.get(seat)
        for post in tx.appointments(meeting.body.id)
        if (post.kind, post.place) == (PlaceKind.SEAT, seat)
    )


def named_for(tx: Transaction, house: MeetingFacts, person: str) -> tuple[str, ...]:
    """Return the seats for which a person is an accepted deputy at this meeting, in order of rank."""
    return _list_deputy_seats(tx, house, person, list_meeting_cover(tx, house.meeting, MandateKind.ALTERNATE))


def list_notified_seats(tx: Transaction, meeting: MeetingFacts, person: str) -> tuple[str, ...]:
    """Return the seats in which a person can be marked as deputy without the member's confirmation."""
    others = [*list_register(tx, meeting.body.id), *list_ended_since(tx, meeting.meeting, meeting.sitting)]
    deputies = [mandate for mandate in others if mandate.kind is MandateKind.ALTERNATE]
    return (*named_for(tx, meeting, person), *_list_deputy_seats(tx, meeting, person, deputies))


def _list_deputy_seats(tx: Transaction, house: MeetingFacts, person: str, cover: list[Mandate]) -> tuple[str, ...]:
    cover = reseat_cover(tx, cover, house.holders)
    own = (offer for offer in cover if (offer.person, offer.given_by) == (person, house.holders.get(offer.seat)))
    lasting = filter(house.in_time, own)
    seats = (offer.seat for offer in sorted(lasting, key=lambda offer: offer.rank))
    return tuple(seat for seat in seats if sent_enough(tx, house.terms, house.meeting, seat) is None)


def unfit_at(tx: Transaction, act: str, house: MeetingFacts, person: str) -> Finding | None:
    """Return why a person's role or the meeting's phase doesn't permit an act, or None if it is permitted."""
    finding = check_role(act, roles_at(tx, house, person), house.terms, presiding=house.chair_seat)
    when = PERMISSIONS[act].when
    return out_of_phase(house, when) if finding is None and isinstance(when, Phase) else finding


def out_of_phase(house: MeetingFacts, phase: Phase) -> Finding | None:
    """Return a finding if the meeting is not in the required phase, and otherwise None."""
    state = house.sitting.state
    held = house.meeting.held_at.isoformat()
    later = phase in (Phase.AFTER, Phase.WHENEVER)
    if state is SittingState.STOOD_DOWN or (state is SittingState.CLOSED and not later):
        return not_met(house.terms, "meeting-over", "meeting", held_at=held, state=state.value)
    if phase is Phase.AFTER and state is not SittingState.CLOSED:
        return not_met(house.terms, "minutes-not-due", "meeting")
    if phase is Phase.DURING and state is SittingState.CALLED:
        return not_met(house.terms, "meeting-not-begun", "meeting", held_at=held)
    if phase is Phase.AHEAD and state is SittingState.SITTING:
        return not_met(house.terms, "meeting-begun", "meeting")
    return None


def actors_at(tx: Transaction, house: MeetingFacts, person: str) -> tuple[str, ...]:
    """Return the rules engine's names for a person at a meeting: their seats, chairs first, or another role."""
    acted = [seat for seat, who in house.there.items() if who == person and seat in house.holders]
    known = (seat for seat in house.rights_of(person) if seat in house.holders)
    seats = dict.fromkeys((*known, *acted))
    named = sorted(seats, key=lambda seat: seat not in house.terms.may_preside)
    if person in tx.officers(house.body.id, SECRETARIAT):
        named.append(ROLE_SECRETARIAT)
    places = [place for place, who in tx.attendees(house.body.id).items() if who == person]
    return tuple(named) or tuple(places[:1]) or (ROLE_NOBODY,)


def first_met(findings: list[Finding]) -> Finding:
    """Return the first finding that is met, or else the first in the list."""
    return next((finding for finding in findings if finding.met), findings[0])


def open_at(tx: Transaction, meeting: str) -> tuple[Decision, ...]:
    """Return the decisions put to this meeting that are still open."""
    motions = (tx.decision(tabled.decision) for tabled in tx.tabled_at(meeting))
    return tuple(motion for motion in motions if motion is not None and motion.state is DecisionState.OPEN)


def after_votes(tx: Transaction, meeting: str, now: datetime) -> datetime:
    """Return the timestamp for an entry at a meeting: now, but after every closed vote if the clock went back."""
    put = (tx.decision(tabled.decision) for tabled in tx.tabled_at(meeting))
    closed = (motion.closed_at for motion in put if motion is not None and motion.closed_at is not None)
    return max([now, *(at + JUST_AFTER for at in closed)])


def days_off(terms: Terms, at: datetime) -> Container[date]:
    """Return the non-working days around a moment, from the terms' bank holidays, named days and working week."""
    return terms.meetings.off(bank_holidays(terms.holidays, at.year))


def unsettled(items: tuple[AgendaItem, ...]) -> tuple[AgendaItem, ...]:
    """Return the agenda items that are still to be taken."""
    return tuple(item for item in items if item.state is ItemState.ACCEPTED)


def list_agenda_recipients(tx: Transaction, meeting: MeetingFacts) -> tuple[str, ...]:
    """Return the members who get their own copy of the agenda."""
    has_confidential = any(item.confidential is not None for item in tx.items(meeting.meeting.id))
    return members(meeting) if has_confidential else told_alone(members(meeting))


def list_direct_attendees(tx: Transaction, meeting: MeetingFacts) -> tuple[str, ...]:
    """Return the standing attendees who get their own copy of the agenda."""
    return told_alone(tuple(filter(None, tx.attendees(meeting.body.id).values())))


def name_papers_offer(meeting: MeetingFacts) -> str:
    """Return the key part of the offer to tell members about papers. There is one after each posting of the agenda."""
    return f"{meeting.meeting.id}:{len((meeting.sitting.agenda_posts or '').split())}"


def find_first_agenda_post(meeting: MeetingFacts) -> datetime | None:
    return min(map(datetime.fromisoformat, list_agenda_posts(meeting.sitting)), default=None)


def members(house: MeetingFacts) -> tuple[str, ...]:
    """Return the user IDs of a meeting's members, without duplicates."""
    return tuple(dict.fromkeys(person for person in house.holders.values() if person is not None))


def list_meeting_deputies(tx: Transaction, meeting: MeetingFacts) -> tuple[str, ...]:
    """Return the deputies who hear about a meeting: those who cover any of it, and those whose cover is in force."""
    now, held_at = tx.now(), meeting.meeting.held_at
    deputies = (
        mandate.person
        for mandate in list_accepted_cover(tx, meeting.body.id, MandateKind.ALTERNATE)
        if meeting.holders.get(mandate.seat) == mandate.given_by
        if meeting.meeting.id not in mandate.exception_ids
        if mandate.meeting == meeting.meeting.id or is_in_force(mandate, held_at) or is_in_force(mandate, now)
    )
    return tuple(dict.fromkeys(deputies))


def put_there(
    tx: Transaction,
    terms: Terms,
    meeting: str,
    holders: Mapping[str, str | None],
    until: datetime | None = None,
    *,
    item: str = "",
    answers: Collection[bool | None] = (True, None),
) -> frozenset[str]:
    """Return the seats that count as the chair's nominated deputy while they preside, as of `until` (None: now).

    They are those that the chair named for the meeting, and the one that took over `item` from the chair or a deputy.
    There are none unless the terms let a member stand in. A nomination that someone else recorded counts if the
    chair's answer is among `answers`, where None means that there is none yet.
    """
    chair = holders.get(terms.chair or "")
    if terms.stand_in is None or chair is None:
        return frozenset()
    others = [entry for entry in tx.chairings(meeting) if entry.seat != terms.chair]
    seats = {entry.seat for entry in others if entry.said_by == chair and (until is None or entry.at <= until)}
    if answers and others:
        seats |= {seat for seat, answer in map_nominees(tx.sendings(meeting), until).items() if answer in answers}
    hand_over = tx.item_chairs(meeting, until).get(item) if item else None
    if hand_over is not None and tx.presided(meeting, hand_over.at) in {terms.chair, *seats}:
        seats.add(hand_over.seat)
    return frozenset(seats)
