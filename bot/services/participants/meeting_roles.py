"""Load a meeting, and work out each person's role and permissions there, including whom a deputy covers.

What a deputy covers decides which confidential business they read. Cover that has ended since a meeting gives no
powers, but the meeting's record needs it.
"""

import json
from collections.abc import Collection, Container, Iterable, Mapping
from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta
from zoneinfo import ZoneInfo

from bot.rules.conduct.actors import named_until
from bot.rules.conduct.meetings import sets_agenda
from bot.rules.days.dates import day_of
from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Channel
from bot.rules.terms.parts import Terms
from bot.services.checks.permissions import PERMISSIONS, Phase, Role, check_role, not_met
from bot.services.matters.headings import find_scope
from bot.services.participants.attendance import ARRIVED, find_attenders, load_attendance, map_nominees
from bot.services.participants.attendance_history import begun_for, get_first_day, lapsed_by, sent_enough
from bot.services.participants.contacts import find_unconfirmed, told_alone
from bot.services.participants.cover import (
    HOLDER_LEFT,
    MEETING_LENGTH,
    is_in_force,
    lasts,
    list_accepted_cover,
    list_cover_at,
    list_cover_ended_after,
    list_current_cover,
    list_item_cover,
    list_meeting_cover,
    list_register,
)
from bot.services.participants.decision_roles import (
    ROLE_NOBODY,
    ROLE_SECRETARIAT,
    SECRETARIAT,
    actors,
    check_period,
    get_seat_holders,
)
from bot.services.participants.meeting_facts import TOGETHER, MeetingFacts, list_agenda_posts
from bot.services.participants.recusals import find_replaced_members, recusals_on
from bot.services.participants.seats import (
    as_at_meeting,
    held_on,
    judged_as_of,
    list_departures,
    list_elected,
    reseat_cover,
    seated_at,
    terms_on,
)
from bot.terms.countries import bank_holidays
from storage.facts import (
    AgendaItem,
    Appointment,
    AppointmentState,
    Decision,
    DecisionState,
    ItemState,
    Mandate,
    MandateKind,
    Meeting,
    MinutesState,
    Nomination,
    OfferState,
    PlaceKind,
    PresenceState,
    Sitting,
    SittingState,
)
from storage.facts.around_meetings import ViewShared
from storage.transaction import Transaction

JUST_AFTER = timedelta(microseconds=1)
PAPERS_CHANGED = "papers-changed"
"""The kind of message that offers to tell members that the papers have changed."""


def list_officers_cover(tx: Transaction, body: str, terms: Terms) -> list[tuple[str, Mandate]]:
    """Return (office's seat, cover) for each deputy who has an absent officer's powers now.

    A deputy whose email address is unconfirmed has none, because proposals and drafts can be confidential.
    """
    if terms.chairs_deputy is None:
        return []
    deputies = [cover for cover in list_cover_at(tx, body, tx.now(), MandateKind.ALTERNATE) if cover.begins_at]
    holders = tx.holders(body) if deputies else {}
    return [
        (seat, cover)
        for seat in terms.may_preside
        for cover in deputies
        if cover.given_by == holders.get(seat) and find_unconfirmed(tx, body, cover.person) is None
    ]


def list_covered_offices(tx: Transaction, body: str, terms: Terms, person: str) -> tuple[str, ...]:
    """Return the seats of the officers whose powers a person has now."""
    return tuple(seat for seat, cover in list_officers_cover(tx, body, terms) if cover.person == person)


def add_deputies(tx: Transaction, body: str, terms: Terms, people: Iterable[str]) -> tuple[str, ...]:
    """Return these people, followed by the deputies of any absent officers among them."""
    listed = tuple(people)
    deputies = (cover.person for _, cover in list_officers_cover(tx, body, terms) if cover.given_by in listed)
    return tuple(dict.fromkeys((*listed, *deputies)))


def list_arranging_actors(tx: Transaction, body: str, terms: Terms, person: str) -> tuple[str, ...]:
    """Return the capacities in which a person may start a vote or arrange a meeting."""
    return (*list_covered_offices(tx, body, terms, person), *actors(tx, body, terms, person))


def list_opening_actors(tx: Transaction, body: str, terms: Terms, person: str, way: Channel) -> tuple[str, ...]:
    """Return the capacities in which a person may open a decision. Chair's action never passes to a deputy."""
    return (list_arranging_actors if way is Channel.REMOTE else actors)(tx, body, terms, person)


def list_agreeing_seats(tx: Transaction, meeting: MeetingFacts, person: str) -> tuple[str, ...]:
    """Return the seats for which a person can agree a meeting's agenda or its cancellation."""
    return (*list_covered_offices(tx, meeting.body.id, meeting.terms, person), *meeting.rights_of(person))


def find_excused_setters(tx: Transaction, meeting: MeetingFacts) -> set[str]:
    """Return the seats whose holders are away from now until the meeting, and have no deputy to agree its agenda.

    There are none unless the committee has adopted `chairs_deputy`, and an officer or their deputy can still agree it.
    """
    terms, body = meeting.terms, meeting.body.id
    seats = {seat for seat in sets_agenda(terms) if meeting.in_post.get(seat)}
    absences = tx.absences(body) if terms.chairs_deputy is not None and len(seats) > 1 else ()
    away = {entry.person for entry in absences if entry.includes(tx.now()) and entry.includes(meeting.meeting.held_at)}
    excused = {seat for seat in seats if meeting.in_post[seat] in away}
    if excused:
        excused -= {seat for seat, _ in list_officers_cover(tx, body, terms)}
    return set() if (seats - excused).isdisjoint(terms.may_preside) else excused


def find_covered_officer(tx: Transaction, body: str, terms: Terms, person: str, at: datetime) -> str:
    """Return the officer whose powers a person had at a past moment, or "". The record names them as that deputy."""
    members = {
        cover.given_by
        for cover in list_periods_ever(tx, body, terms)
        if cover.person == person and is_in_force(cover, at)
        if (cover.answered_at or at) <= at <= (cover.ended_at or at)
    }
    holders = held_on(tx, body, terms, at) if members else {}
    return next((holder for seat in terms.may_preside if (holder := holders.get(seat)) in members), None) or ""


def find_officer_started_for(tx: Transaction, decision: Decision) -> str:
    """Return the absent officer as whose deputy someone started a vote between meetings, or ""."""
    if decision.channel is not Channel.REMOTE:
        return ""
    if any(elector.person == decision.opened_by for elector in tx.electorate(decision.id)):
        return ""
    return find_covered_officer(tx, decision.body, tx.terms_on(decision), decision.opened_by, decision.opened_at)


def list_periods_ever(tx: Transaction, body: str, terms: Terms) -> list[Mandate]:
    """Return every period that a deputy accepted, even if it is over. There are none if the terms pass on no powers."""
    return [
        cover
        for cover in (tx.mandates_ever(body) if terms.chairs_deputy else ())
        if cover.kind is MandateKind.ALTERNATE and cover.begins_at
        if cover.answered_at and cover.state is not OfferState.DECLINED
    ]


def list_ended_since(tx: Transaction, meeting: Meeting, sitting: Sitting | None) -> list[Mandate]:
    """Return the cover and named deputies that were ended only after a meeting, as they stood at it."""
    began_at, closed_at = (sitting.began_at, sitting.closed_at) if sitting else (None, None)
    now = tx.now()
    at = judged_as_of(meeting, closed_at or now)
    if at >= now:
        return []

    def was_ended_during(mandate: Mandate) -> bool:
        ended_at = mandate.ended_at or now
        is_open = began_at is not None and began_at <= ended_at <= (closed_at or now)
        return is_open and ended_at <= meeting.held_at + TOGETHER

    def has_deputy_left(mandate: Mandate) -> bool:
        """Return whether the deputy had left by then, although that was entered later."""
        if (mandate.kind, mandate.why) != (MandateKind.ALTERNATE, HOLDER_LEFT):
            return False
        zone = ZoneInfo(meeting.zone)
        departures = list_departures(tx, meeting.body, zone, {}, start=meeting.held_at, entered_from=meeting.held_at)
        own = (row for row in departures if row.person == mandate.person and not row.has_other_role)
        return any(row.is_before and row.until <= (closed_at or now) for row in own)

    return [
        replace(mandate, state=OfferState.ACCEPTED)
        for mandate in list_cover_ended_after(tx, meeting.body, at)
        if (mandate.only_when_away or lasts(mandate, at, meeting.id)) and not was_ended_during(mandate)
        if not has_deputy_left(mandate)
    ]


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


def lock_item(tx: Transaction, item_id: str) -> tuple[AgendaItem | None, MeetingFacts | None]:
    """Lock and load an item's meeting, and read the item again under that lock."""
    item = tx.item(item_id)
    meeting = load_meeting(tx, item.meeting) if item else None
    return tx.item(item_id), meeting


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


@dataclass(frozen=True, slots=True)
class _Place:
    """A deputy's place at a meeting. With `needs_ruling` the member is there too, and keeps all other business."""

    deputy: str
    seat: str
    member: str
    needs_ruling: bool
    has_acted: bool = False
    item: str | None = None
    """The only item, with its parts, for which the deputy was called."""


def list_current_deputies(tx: Transaction, body: str) -> set[str]:
    """Return the deputies whose cover is not over, including any that lies ahead."""
    return {mandate.person for mandate in list_current_cover(tx, body, MandateKind.ALTERNATE)}


def get_end_time(decision: Decision) -> datetime | None:
    """Return when a decision closed or was withdrawn, or None if it is open."""
    return decision.processed_at if decision.state is DecisionState.WITHDRAWN else decision.closed_at


def list_covered_on_decision(tx: Transaction, decision: Decision, deputy: str) -> set[str]:
    """Return the members for whom a deputy covers a decision, or a meeting that is to ratify or note it."""
    tabled = tx.tabled(decision.id)
    members = _list_nominators(tx, decision, deputy, at_meeting=tabled is not None)
    items = [item for item in tx.matter_items(decision.matter) if item.decision == decision.id]
    if tabled is not None:
        own = tx.item(tabled.item)
        items += [replace(own, motion_covers=tabled.covers)] if own else []
    elif deputy in list_current_deputies(tx, decision.body):
        ended_at = get_end_time(decision)
        cover = list_cover_at(tx, decision.body, ended_at or tx.now(), MandateKind.ALTERNATE)
        cover = [entry for entry in cover if decision.id not in entry.exception_ids]
        members |= {entry.given_by for entry in cover if entry.person == deputy and _was_accepted_by(entry, ended_at)}
    return members.union(*(list_covered_on_item(tx, item, deputy) for item in items if item.body == decision.body))


def list_covered_on_item(tx: Transaction, item: AgendaItem, deputy: str) -> set[str]:
    """Return the members for whom a deputy covers an item. Beside a member who came, that takes a ruling."""
    facts = load_meeting(tx, item.meeting, lock=False)
    places = [place for place in (_list_places(tx, facts) if facts else ()) if place.deputy == deputy]
    if any(place.item for place in places):
        scope = find_scope(tx, item, (item.motion_covers or "").split())
        related = {None, *(business.id for business in (item, *scope.headings, *scope.parts))}
        places = [place for place in places if place.item in related]
    replaced = find_replaced_members(tx, item) if any(place.needs_ruling for place in places) else set()
    return {place.member for place in places if not place.needs_ruling or place.member in replaced}


def list_covered_at_meeting(tx: Transaction, body: str, meeting: str, deputy: str) -> set[str]:
    """Return the members whose place a deputy took at a meeting, or who named them for it and have not come."""
    facts = load_meeting(tx, meeting, lock=False)
    return map_meeting_deputies(tx, facts).get(deputy, set()) if facts and facts.body.id == body else set()


def map_meeting_deputies(tx: Transaction, facts: MeetingFacts) -> dict[str, set[str]]:
    """Map each deputy who covers or covered a meeting to their members. This lasts until the member leaves."""
    deputies: dict[str, set[str]] = {}
    for place in _list_places(tx, facts):
        if place.has_acted or not place.needs_ruling:
            deputies.setdefault(place.deputy, set()).add(place.member)
    return deputies


def _list_places(tx: Transaction, facts: MeetingFacts) -> list[_Place]:
    state, attendance = facts.sitting.state, load_attendance(tx, facts.meeting.id)
    if state is SittingState.STOOD_DOWN:
        return []
    over_at = (
        None if state is SittingState.SITTING else facts.sitting.closed_at or facts.meeting.held_at + MEETING_LENGTH
    )
    came, was_run = {stay.person for stay in attendance.stays}, facts.sitting.began_at is not None
    places = [
        _Place(stay.person, stay.seat, member, was_run and attendance.is_beside_member(stay), has_acted=True)
        for stay in attendance.stays
        if stay.is_deputy and (member := facts.holders.get(stay.seat))
    ]
    places += [
        _Place(mandate.person, mandate.seat, mandate.given_by, needs_ruling=mandate.given_by in came)
        for mandate in list_meeting_cover(tx, facts.meeting, MandateKind.ALTERNATE)
        if _was_accepted_by(mandate, over_at)
    ]
    places += [
        _Place(mandate.person, mandate.seat, mandate.given_by, needs_ruling=True, item=mandate.item)
        for mandate in list_item_cover(tx, facts.body.id, facts.meeting.id)
    ]
    return [
        place
        for place in places
        if facts.in_post.get(place.seat) == place.member and not has_changed_hands(tx, facts, place.seat)
    ]


def list_covered_meetings(tx: Transaction, body: str, deputy: str) -> list[str]:
    """Return the meetings that a deputy covered, from their start until their minutes are approved."""
    return [
        sitting.meeting
        for sitting in tx.sittings_at_hand(body)
        if sitting.began_at is not None and sitting.minutes is not MinutesState.APPROVED
        if list_covered_at_meeting(tx, body, sitting.meeting, deputy)
    ]


def _was_accepted_by(mandate: Mandate, over_at: datetime | None) -> bool:
    """Return whether cover was accepted before the business was over. Standing cover has no first day."""
    return over_at is None or (mandate.answered_at or mandate.given_at) < over_at


def _list_nominators(tx: Transaction, decision: Decision, deputy: str, *, at_meeting: bool) -> set[str]:
    """Return the members for whom a deputy was asked to vote on this decision, unless the period ran out first."""
    nominations = [
        nomination
        for nomination in tx.nominations(decision=decision.id)
        if (nomination.person, nomination.state) == (deputy, OfferState.ACCEPTED)
        # A standing deputy is entered on every motion, even if the member is there.
        and not (at_meeting and nomination.standing)
        and check_period(tx, decision, tx.terms_on(decision), nomination) is None
        and not _ran_out(tx, decision, nomination)
    ]
    holders = get_seat_holders(tx, decision, tx.electorate(decision.id)) if nominations else {}
    return {holders.get(nomination.seat) or nomination.nominated_by for nomination in nominations}


def _ran_out(tx: Transaction, decision: Decision, nomination: Nomination) -> bool:
    """Return whether a vote between meetings outlasted a deputy's period, and no later cover or ruling kept them on."""
    over_at = get_end_time(decision) if decision.channel is Channel.REMOTE else None
    mandate = tx.mandate(nomination.mandate) if over_at and nomination.mandate else None
    if over_at is None or mandate is None or mandate.ends_at is None or over_at <= mandate.ends_at:
        return False
    later = list_cover_at(tx, decision.body, over_at, MandateKind.ALTERNATE)
    is_renewed = any((cover.seat, cover.person) == (mandate.seat, mandate.person) for cover in later)
    return not is_renewed and mandate.seat not in recusals_on(tx, decision.id).for_alternates


def _list_posts(tx: Transaction, meeting: MeetingFacts) -> list[Appointment]:
    posts = tx.appointments(meeting.body.id)
    return [post for post in posts if (post.kind, post.place) == (PlaceKind.OFFICE, SECRETARIAT)]


def find_secretaries(tx: Transaction, meeting: MeetingFacts) -> frozenset[str]:
    """Return the secretaries at the meeting's close, or today's if it is not closed."""
    moment = meeting.sitting.closed_at or tx.now()
    return frozenset(
        post.person for post in _list_posts(tx, meeting) if post.entered_at <= moment <= (post.ended_at or moment)
    )


def map_secretary_lines(tx: Transaction, meeting: MeetingFacts) -> dict[str, bool]:
    """Map each secretary who is not a member or attendee to whether they were already in post on the day."""
    zone, held_at = ZoneInfo(meeting.meeting.zone), meeting.meeting.held_at
    day = day_of(max(held_at, tx.versions(meeting.body.id)[0].entered_at), zone)
    listed = {*meeting.holders.values(), *tx.attendees(meeting.body.id).values()}
    posts = [post for post in _list_posts(tx, meeting) if post.state is not AppointmentState.COMING]
    in_post = {
        post.person for post in posts if get_first_day(post, zone) <= day and held_at <= (post.ended_at or held_at)
    }
    people = (in_post | find_secretaries(tx, meeting)) - listed
    return {post.person: post.person in in_post for post in posts if post.person in people}


def were_secretaries_listed(tx: Transaction, meeting: MeetingFacts) -> bool:
    """Return whether the form that started the meeting asked about its secretaries."""
    starts = (json.loads(event.bytes)["data"] for event in tx.entries_of(meeting.body.id, "slack:meeting:begun"))
    return any(data["meeting"] == meeting.meeting.id and data.get("lists_secretaries") for data in starts)


def list_implied_secretaries(tx: Transaction, meeting: MeetingFacts, secretaries: Collection[str]) -> list[str]:
    """List those who recorded others' attendance and were never asked about their own. They are minuted as there."""
    began, closed = meeting.sitting.began_at, meeting.sitting.closed_at
    entries = tx.comings(meeting.meeting.id)
    during = [entry for entry in entries if began and began <= entry.at <= (closed or entry.at)]
    listed = {entry.person for entry in entries if entry.state in ARRIVED or (entry.correction and not entry.seat)}
    listed |= {
        entry.person for entry in during if entry.recorded_by == entry.person or entry.state is PresenceState.LEFT
    }
    recorders = dict.fromkeys(entry.recorded_by for entry in during)
    implied = [who for who in recorders if who in secretaries and who not in listed]
    return [] if not implied or were_secretaries_listed(tx, meeting) else implied


@dataclass(frozen=True, slots=True, kw_only=True)
class AbsentPartner:
    """An absent partner. `positions` are its members' written views on one item, or all if `item` is empty."""

    organisation: str
    positions: tuple[ViewShared, ...]

    def on(self, item: str) -> tuple[ViewShared, ...]:
        """Return the partner's written positions that apply to an agenda item."""
        return tuple(view for view in self.positions if view.item in ("", item))


def absent_partners(tx: Transaction, house: MeetingFacts) -> tuple[AbsentPartner, ...]:
    """List the partners with no voting member present, if the terms say that no one else can commit them.

    The list is empty before the meeting starts. For a closed meeting, it has those that never attended.
    """
    if house.terms.absence is None or house.sitting.state not in (SittingState.SITTING, SittingState.CLOSED):
        return ()
    there = set(house.there)
    if house.sitting.state is SittingState.CLOSED:
        there |= {seat for seat, _ in find_attenders(tx, house.meeting.id)}
    views = tx.all(ViewShared, meeting=house.meeting.id)
    partners = []
    for organisation in house.terms.organisations:
        seats = {seat.id for seat in house.terms.seats if seat.votes and organisation in seat.organisations}
        if seats and seats.isdisjoint(there):
            positions = tuple(view for view in views if view.seat in seats)
            partners.append(AbsentPartner(organisation=organisation, positions=positions))
    return tuple(partners)


def partner_of(tx: Transaction, house: MeetingFacts, person: str) -> AbsentPartner | None:
    """Return the absent partner that a person represents. None if any partner that they represent is present."""
    seats = {*house.seats_of(person), *named_for(tx, house, person)}
    theirs = {name for seat in seats for name in house.terms.seat(seat).organisations}
    absent = {partner.organisation: partner for partner in absent_partners(tx, house)}
    if not theirs or not theirs <= absent.keys():
        return None
    return absent[min(theirs)]
