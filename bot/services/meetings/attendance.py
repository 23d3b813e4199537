"""Record attendance at a meeting: who is present, has sent apologies, has left or is acting as an alternate."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, field, replace
from datetime import timedelta
from typing import TYPE_CHECKING
from zlib import crc32

from bot.rules.conduct.acting import get_deputy_limit
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.terms.counting_seats import map_second_seats
from bot.services.alternates.absence_messages import set_apologies_sent
from bot.services.alternates.at_meetings import gives_way, may_act_here, named_since, put_out, take_seat, vouch
from bot.services.alternates.cover_choices import record_choice
from bot.services.alternates.seat_returns import (
    follow_rulings,
    is_replaced,
    map_displaced_members,
    return_vacated_seats,
)
from bot.services.alternates.settling_cover import settle_cover
from bot.services.common.cover import list_meeting_cover
from bot.services.common.messages import refresh_card
from bot.services.common.permissions import not_met
from bot.services.common.refusals import refuse_unknown
from bot.services.common.roles import Phase
from bot.services.common.write_ups import has_card
from bot.services.decisions.casting_vote import review_ties
from bot.services.decisions.meeting_denials import list_business
from bot.services.decisions.presence_denied import dispute_attendance
from bot.services.meetings.apologies import ask_absent, sent_apologies, welcome_back
from bot.services.meetings.mistaken_hands import has_voted_personally, set_aside_hands
from bot.services.meetings.vote_requests import ask_members_present
from bot.services.people.address_checks import request_address_checks
from bot.services.people.at_meeting import list_notified_seats, load_meeting, named_for, open_at, out_of_phase, unfit_at
from bot.services.people.attendance import load_attendance_list
from bot.services.people.away import list_absences
from bot.services.people.chair_order import find_absentees
from bot.services.people.meeting_facts import MeetingFacts
from bot.services.people.meeting_hours import dispersed
from bot.services.people.meeting_messages import limit_to_own_messages, refresh_panel
from bot.services.people.meeting_refusals import refuse_at
from bot.services.people.proxy_notices import update_proxy_notices
from bot.services.people.proxy_vote_receipts import has_apologies_message
from bot.services.people.ruling_requests import forward_meeting_requests
from bot.services.people.secretaries import map_secretary_lines
from bot.services.people.sitting_changes import change, store_presence
from bot.services.people.stays import NOT_THERE, find_attenders, list_doubtful_stays
from bot.services.record.displaced_votes import ask_freed_deputies, void_displaced_votes
from bot.services.record.roll import list_mandates
from bot.services.record.rules_input import load_facts
from bot.services.record.second_votes import would_displace_vote
from bot.services.record.set_aside_votes import NEVER_THERE
from bot.services.record.voteless import find_seats_over_limit
from storage.facts import Act, MandateKind, PresenceState, SittingState
from storage.facts.absences import CoverAnswer
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from datetime import datetime

    from storage.transaction import Transaction

GUEST = "guest."
"""The prefix of a guest's form key. Members and attendees are keyed by their seat or place."""
SILENT = timedelta(minutes=15)
"""How long the chair must be inactive during a vote before others can record that they have left."""


@dataclass(frozen=True, slots=True, kw_only=True)
class NoteSelf:
    """The acting user's own attendance."""

    act: Act
    meeting: str
    state: PresenceState


@dataclass(frozen=True, slots=True, kw_only=True)
class NoteOthers:
    """Other people's attendance. `seats` maps a seat or place to its new state; an empty state changes nothing.

    For someone who was marked present, `apologies` means that they have left. Only `expected` says that they were
    never there, so it must come from an explicit answer.
    """

    act: Act
    meeting: str
    seats: Mapping[str, str] = field(default_factory=dict)
    departed: tuple[str, ...] = ()
    """The seats or guests, such as those in `Noted.doubts`, who are confirmed to have been there and left."""
    members_left: tuple[str, ...] = ()
    """The seats whose member has left since making room for a deputy. In `seats`, leaving applies to the deputy."""


@dataclass(frozen=True, slots=True, kw_only=True)
class NoteActing:
    """`person` is present as the alternate for `seat`. If the member did not name them, the member must confirm."""

    act: Act
    meeting: str
    seat: str
    person: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class Noted:
    """The meeting's attendance after a change: the number of seats present, and the seat in the chair."""

    meeting: str
    there: int
    presiding: str
    doubts: tuple[str, ...] = ()
    """The seats or guests just removed, who may have left or may have been marked present by mistake."""
    has_left: bool = False
    """The acting user recorded their own departure, perhaps by sending apologies."""


def note_self(tx: Transaction, command: NoteSelf, *, is_for_period: bool = False) -> Noted | Refusal:
    """Record that the acting user is present or has left, or, before the meeting, will attend or sends apologies.

    Apologies from someone who has been there mean that they have left.
    `is_for_period` means that this is part of starting or ending an absence, which has its own confirmation.
    """
    meeting = load_meeting(tx, command.meeting)
    if meeting is None:
        return refuse_unknown("no-such-meeting-here")
    person = command.act.person
    seat, state = own_place(tx, meeting, person, command.state)
    if state is PresenceState.APOLOGIES and has_attended(tx, meeting, person):
        state = PresenceState.LEFT
    displaced = map_displaced_members(tx, meeting) if state is PresenceState.LEFT else {}
    lent = [own for own, member in displaced.items() if member == person]
    finding = _check_own_reply(tx, meeting, command, "" if seat in lent else seat, state)
    if finding is not None:
        return refuse_at(tx, "presence", finding, meeting)

    _note_members_left(tx, meeting, lent)
    if seat not in lent:
        meeting = _store_own_reply(tx, meeting, seat, state, is_for_period=is_for_period)
    return replace(noted(tx, meeting), has_left=state is PresenceState.LEFT)


def _store_own_reply(
    tx: Transaction, meeting: MeetingFacts, seat: str, state: PresenceState, *, is_for_period: bool
) -> MeetingFacts:
    person = tx.act.person
    now = tx.now()
    is_back = state is PresenceState.EXPECTED and sent_apologies(tx, meeting, person)
    is_repeat = state is PresenceState.APOLOGIES and sent_apologies(tx, meeting, person)
    was_away = state is PresenceState.EXPECTED and person in find_absentees(tx, meeting)
    if not meeting.stored:
        meeting = change(tx, meeting, called_at=now)
    if was_away and not is_for_period:
        _record_attending(tx, meeting, person)
    with _offer_freed_places(tx, meeting):
        if is_for_period:
            note(tx, meeting, seat, person, state, now)
        else:
            note_reply(tx, meeting, seat, person, state, now)
    if seat and state is PresenceState.APOLOGIES:
        ask_absent(tx, meeting, seat, person, is_for_period=is_for_period, is_repeat=is_repeat)
    if seat and is_back and not is_for_period:
        welcome_back(tx, meeting, seat, person)
    _start_deputising(tx, meeting, seat, state, now)
    if state is PresenceState.EXPECTED and not was_away:
        limit_to_own_messages(tx, meeting, person)
    return meeting


def has_attended(tx: Transaction, meeting: MeetingFacts, person: str) -> bool:
    """Return whether someone has been at a meeting. Their apologies then say nothing about what it has done so far."""
    return any(who == person for _, who in find_attenders(tx, meeting.meeting.id))


def _record_attending(tx: Transaction, meeting: MeetingFacts, member: str) -> None:
    """Store that a member who was to be away will attend, so that their absence no longer lists these apologies."""
    record_choice(tx, meeting.body.id, member, meeting.meeting.id, CoverAnswer.ATTENDING)
    for absence in list_absences(tx, meeting.body.id, member):
        if meeting.meeting.id in absence.meeting_ids:
            set_apologies_sent(tx, absence, meeting.meeting.id, is_sent=False)


def _check_own_reply(
    tx: Transaction, meeting: MeetingFacts, command: NoteSelf, seat: str, state: PresenceState
) -> Finding | None:
    person = command.act.person
    finding = unfit_at(tx, "presence", meeting, person)
    if finding is None and command.state is PresenceState.EXPECTED:
        finding = out_of_phase(meeting, Phase.AHEAD)
    elif finding is None and command.state is not PresenceState.APOLOGIES:
        finding = _check_timing(meeting, tx.now())
    elif finding is None and state is PresenceState.LEFT:
        finding = dispersed(meeting.terms, meeting.meeting, tx.now())
    finding = finding or _check_seat_free(meeting, seat, person)
    if finding is None and command.state is PresenceState.PRESENT:
        covered = _find_seat_to_cover(tx, meeting, person) if state is PresenceState.PRESENT else ""
        finding = _check_other_role(tx, meeting, covered or seat, person)
    return finding


def _start_deputising(tx: Transaction, meeting: MeetingFacts, seat: str, state: PresenceState, now: datetime) -> None:
    """Give the person who has just arrived in `seat` the vote of the member for whom they deputise, if any."""
    person = tx.act.person
    if state is PresenceState.PRESENT and (covered := _find_seat_to_cover(tx, meeting, person)):
        seat, state = covered, PresenceState.ACTING
        note(tx, meeting, seat, person, state, now)
    if state is PresenceState.ACTING:
        named_since(tx, meeting, seat, person, now)
        _seat_deputy(tx, meeting, seat, person, now)
    elif state in (PresenceState.PRESENT, PresenceState.ATTENDING):
        follow_rulings(tx, meeting.body.id)


def _seat_deputy(tx: Transaction, meeting: MeetingFacts, seat: str, person: str, now: datetime) -> None:
    take_seat(tx, meeting, seat, person, now)
    for decision in open_at(tx, meeting.meeting.id):
        void_displaced_votes(tx, decision)


@contextmanager
def _offer_freed_places(tx: Transaction, meeting: MeetingFacts) -> Iterator[None]:
    """Ask for the vote of any deputy over the limit to whom a change of attendance gives a place on an open motion."""
    motions = () if get_deputy_limit(meeting.terms) is None else open_at(tx, meeting.meeting.id)
    before = [(motion, find_seats_over_limit(tx.terms_on(motion), load_facts(tx, motion))) for motion in motions]
    yield
    for motion, was_over in before:
        ask_freed_deputies(tx, motion, was_over=was_over)


def _find_seat_to_cover(tx: Transaction, meeting: MeetingFacts, person: str) -> str:
    """Return the seat in which a non-voting member who arrives also deputises, or "".

    They would attend anyway, so a standing nomination applies only if the voting member has sent apologies.
    """
    free = [seat for seat in named_for(tx, meeting, person) if seat not in meeting.there]
    away = {
        mandate.seat
        for mandate in (list_meeting_cover(tx, meeting.meeting, MandateKind.ALTERNATE) if free else ())
        if mandate.person == person and (mandate.is_for_absence or sent_apologies(tx, meeting, mandate.given_by))
    }
    return next((seat for seat in free if seat in away), "")


def _check_timing(meeting: MeetingFacts, now: datetime) -> Finding | None:
    """Return why people cannot mark themselves as present or as having left at this time, or None."""
    if meeting.sitting.state is SittingState.SITTING:
        return dispersed(meeting.terms, meeting.meeting, now)
    return not_met(meeting.terms, "meeting-not-begun", "meeting", held_at=meeting.meeting.held_at.isoformat())


def own_place(tx: Transaction, house: MeetingFacts, person: str, state: PresenceState) -> tuple[str, PresenceState]:
    """Return the seat or place under which to record a person's attendance, and the state to record.

    Someone with two roles is recorded in the one that counts.
    """
    acted = [seat for seat, who in house.there.items() if who == person]
    seat = next(iter((*acted, *house.seats_of(person))), "")
    if seat:
        acts = state is PresenceState.PRESENT and house.holders.get(seat) != person
        return seat, PresenceState.ACTING if acts else state
    if state is PresenceState.PRESENT:
        notified = list_notified_seats(tx, house, person)  # A deputy who is only named waits to be ticked.
        vacated = (seat for seat in notified if sent_apologies(tx, house, house.holders.get(seat) or ""))
        named = (*named_for(tx, house, person), *vacated)
        free = [seat for seat in named if seat not in house.there or gives_way(tx, house, seat, person)]
        if free:
            return free[0], PresenceState.ACTING
    place = next((name for name, who in tx.attendees(house.body.id).items() if who == person), "")
    return place, PresenceState.ATTENDING if state is PresenceState.PRESENT else state


def _check_seat_free(meeting: MeetingFacts, seat: str, person: str) -> Finding | None:
    """Return a finding if an alternate occupies the member's seat.

    The person running the meeting hands the seat back between items.
    """
    acting = meeting.there.get(seat)
    if acting is None or acting == person or meeting.holders.get(seat) != person:
        return None
    return not_met(meeting.terms, "alternate-at-the-meeting", "alternates", seat=seat, alternate=acting)


def _check_other_role(tx: Transaction, meeting: MeetingFacts, seat: str, person: str) -> Finding | None:
    """Return a finding if a deputy has cast the member's vote on an open motion in their other role. It stands."""
    has_other_role = len(meeting.seats_of(meeting.holders.get(seat) or "")) > 1
    for vote in open_at(tx, meeting.meeting.id) if has_other_role else ():
        if would_displace_vote(load_facts(tx, vote), seat, person):
            return not_met(meeting.terms, "vote-still-open", "alternates", ref=vote.ref)
    return None


def guest_key(who: str) -> str:
    """Return the key that identifies a guest in a form. The guest may be only a name, with no Slack account."""
    return f"{GUEST}{crc32(who.encode()):08x}"


def note_others(tx: Transaction, command: NoteOthers) -> Noted | Refusal:
    """Record attendance for several seats at once. An alternate's seat is handed back only while no vote is open."""
    meeting = load_meeting(tx, command.meeting)
    if meeting is None:
        return refuse_unknown("no-such-meeting-here")
    finding = unfit_at(tx, "attendance", meeting, command.act.person)
    changes = _merge_second_seats(meeting, {seat: state for seat, state in command.seats.items() if state})
    changes, excused = _read_apologies(tx, meeting, changes)
    if finding is None:
        finding = next(
            (
                f
                for seat, state_name in changes.items()
                if (f := _check_attendance_change(tx, meeting, seat, state_name)) is not None
            ),
            None,
        )
    if finding is not None:
        return refuse_at(tx, "attendance", finding, meeting)

    now = tx.now()
    places = _find_places(tx, meeting)
    attenders = find_attenders(tx, meeting.meeting.id) if list_business(tx, meeting.meeting.id) else set()
    for seat, state_name in changes.items():
        state = PresenceState(state_name)
        if seat in places:
            is_present = state is PresenceState.PRESENT
            place = "" if seat.startswith(GUEST) else seat
            note(tx, meeting, place, places[seat], PresenceState.ATTENDING if is_present else state, now)
        elif (holder := meeting.holders.get(seat)) is not None:
            occupant = meeting.there.get(seat, holder)
            if state is PresenceState.EXPECTED and (seat, occupant) in attenders:
                dispute_attendance(tx, meeting.meeting.id, seat, occupant)
            with _offer_freed_places(tx, meeting):
                _note_seat(tx, meeting, seat, state, now, has_occupant_left=seat in command.departed)
    removed = [seat for seat, state_name in changes.items() if state_name == PresenceState.LEFT]
    doubtful = list_doubtful_stays(tx, meeting.meeting.id) if removed or command.departed else ()
    stays = {stay.seat or guest_key(stay.person): stay for stay in doubtful}
    for stay in (stays[seat] for seat in command.departed if seat in stays):
        note(tx, meeting, stay.seat, stay.person, PresenceState.LEFT, now)
    _note_members_left(tx, meeting, sorted({*command.members_left, *excused}))
    doubts = tuple(seat for seat in removed if seat in stays)
    return replace(noted(tx, meeting, is_attendance_taken=True), doubts=doubts)


def _read_apologies(
    tx: Transaction, meeting: MeetingFacts, changes: Mapping[str, str]
) -> tuple[dict[str, str], set[str]]:
    """Turn the apologies of anyone who is there into a departure, and drop those of anyone who has already left.

    A member's apologies say nothing about a deputy in their seat. Any such member who is there is returned separately.
    """
    excused = {key for key, state in changes.items() if state == PresenceState.APOLOGIES}
    if not excused:
        return dict(changes), set()
    people = {**_find_places(tx, meeting), **meeting.holders}
    present = load_attendance_list(tx, meeting.meeting.id).present
    result = dict(changes)
    for key in excused:
        if (person := people.get(key)) is None:
            continue
        occupant = present.get(person if key.startswith(GUEST) else key)
        if occupant == person:
            result[key] = PresenceState.LEFT
        elif occupant is not None or has_attended(tx, meeting, person):
            del result[key]
    return result, excused.intersection(map_displaced_members(tx, meeting))


def _note_members_left(tx: Transaction, meeting: MeetingFacts, seats: Collection[str]) -> None:
    """Record that members who made room for a deputy have left. A deputy who is still there keeps the seat.

    If the member says so themselves, `return_seats` empties the seat when the deputy's item ends.
    """
    for seat in seats:
        if (member := meeting.holders.get(seat)) is not None:
            occupant = tx.present_seats(meeting.meeting.id).get(seat, member)
            note(tx, meeting, seat, member, PresenceState.LEFT, tx.now())
            if occupant != member:
                note(tx, meeting, seat, occupant, PresenceState.ACTING, tx.now())


def _note_seat(
    tx: Transaction, meeting: MeetingFacts, seat: str, state: PresenceState, now: datetime, *, has_occupant_left: bool
) -> None:
    """Record a state for a seat's member. If a deputy has the seat, leaving or never being there applies to them."""
    holder = meeting.holders[seat] or ""
    occupant = meeting.there.get(seat, holder)
    if occupant != holder and state is PresenceState.EXPECTED:
        set_aside_hands(tx, meeting.meeting.id, occupant)
        put_out(tx, meeting, seat, occupant, NEVER_THERE)
        was = tx.presence_of(meeting.meeting.id, seat, holder)
        state = was.state if was is not None and was.state is PresenceState.APOLOGIES else state
    note_reply(tx, meeting, seat, occupant if state is PresenceState.LEFT else holder, state, now)
    displaces_deputy = state is PresenceState.PRESENT and occupant != holder and not has_occupant_left
    if displaces_deputy and is_replaced(tx, meeting.sitting.item, holder):
        # The member makes room at once, and so gets the seat back when the item ends.
        note(tx, meeting, seat, occupant, PresenceState.ACTING, now)


def _merge_second_seats(meeting: MeetingFacts, changes: Mapping[str, str]) -> dict[str, str]:
    """Apply a change under either of a member's roles to their one line. If the two differ, they are present."""
    seconds = map_second_seats(meeting.terms, meeting.holders)
    merged: dict[str, str] = {}
    for seat, state in changes.items():
        person, first = meeting.holders.get(seat), seconds.get(seat, seat)
        lines = [seat]
        if person and first in seconds.values() and meeting.there.get(seat, person) == person:
            lines = [own for own in meeting.seats_of(person) if meeting.there.get(own) == person] or [first]
        merged |= {line: state for line in lines if merged.get(line) != PresenceState.PRESENT}
    return merged


def _find_places(tx: Transaction, meeting: MeetingFacts) -> dict[str, str]:
    """Map the form key of each attendee, and of each listed person with no place, such as the secretary, to them."""
    entries = load_attendance_list(tx, meeting.meeting.id).entries
    others = {guest_key(entry.person): entry.person for entry in entries if not entry.seat}
    deputies = [mandate.person for mandate in list_meeting_cover(tx, meeting.meeting, MandateKind.ALTERNATE)]
    deputies += [mandate.person for mandate in list_mandates(tx, meeting) if mandate.kind is MandateKind.ALTERNATE]
    others |= {guest_key(person): person for person in (*map_secretary_lines(tx, meeting), *deputies)}
    return tx.attendees(meeting.body.id) | others


def _check_attendance_change(tx: Transaction, meeting: MeetingFacts, seat: str, state: str) -> Finding | None:
    """Return why this attendance state cannot be recorded for the seat, or None."""
    if seat not in meeting.holders and seat in _find_places(tx, meeting):
        return None
    holder = meeting.holders.get(seat)
    if holder is None:
        return not_met(meeting.terms, "seat-vacant", "membership", seat=seat)
    gone = state != PresenceState.PRESENT and seat == meeting.chair_seat
    if gone and (finding := _check_chair_idle(tx, meeting)) is not None:
        return finding
    if state == PresenceState.PRESENT and (finding := _check_other_role(tx, meeting, seat, holder)) is not None:
        return finding
    acting = meeting.there.get(seat, holder)
    open_votes = open_at(tx, meeting.meeting.id) if acting != holder else ()
    if state == PresenceState.EXPECTED:  # The deputy was never there, so only a vote of their own is in the way.
        open_votes = tuple(vote for vote in open_votes if has_voted_personally(tx, vote, acting))
    return not_met(meeting.terms, "vote-still-open", "alternates", ref=open_votes[0].ref) if open_votes else None


def _check_chair_idle(tx: Transaction, meeting: MeetingFacts) -> Finding | None:
    """Return a finding if a vote is open and the chair was recently active, so others cannot mark them absent."""
    open_votes, person = open_at(tx, meeting.meeting.id), meeting.presider
    if not open_votes or person is None or person == tx.act.person:
        return None
    voted = [ballot.cast_at for vote in open_votes for ballot in tx.ballots(vote.id) if ballot.cast_by == person]
    noted = load_attendance_list(tx, meeting.meeting.id).list_times_recorded_by(person)
    idle_at = max([*(vote.opened_at for vote in open_votes), *voted, *noted]) + SILENT
    if tx.now() >= idle_at:
        return None
    seat = meeting.chair_seat
    return not_met(meeting.terms, "presides-over-a-vote", "membership", seat=seat, begins_at=idle_at.isoformat())


def note_acting(tx: Transaction, command: NoteActing) -> Noted | Refusal:
    """Record an alternate as present for a member. They count and vote in that seat until the member returns."""
    meeting = load_meeting(tx, command.meeting)
    if meeting is None:
        return refuse_unknown("no-such-meeting-here")
    finding = unfit_at(tx, "attendance", meeting, command.act.person)
    finding = finding or may_act_here(tx, meeting, command.seat, command.person)
    finding = finding or _check_other_role(tx, meeting, command.seat, command.person)
    if finding is not None:
        return refuse_at(tx, "attendance", finding, meeting)

    now = tx.now()
    vouch(tx, meeting, command.seat, command.person, now)
    note(tx, meeting, command.seat, command.person, PresenceState.ACTING, now)
    _seat_deputy(tx, meeting, command.seat, command.person, now)
    request_address_checks(tx, meeting.body.id)
    return noted(tx, meeting)


def note(tx: Transaction, house: MeetingFacts, seat: str, person: str, state: PresenceState, now: datetime) -> None:  # noqa: PLR0917 - one row of one table
    """Store and log a change in one person's attendance. Someone who was never there raised no hand."""
    store_presence(tx, house, seat, person, state, now=now)
    if state in NOT_THERE and seat and house.sitting.state is SittingState.SITTING:
        set_aside_hands(tx, house.meeting.id, person)
    other_seats = [other for other, who in house.there.items() if who == person and other != seat]
    if state is PresenceState.LEFT and len(other_seats) == 1 and _is_member_and_deputy(house, person):
        note(tx, replace(house, there={}), other_seats[0], person, state, now)
    elif state is PresenceState.LEFT and person == tx.act.person and house.holders.get(seat) not in (None, person):
        # A deputy who votes under a ruling is also in attendance.
        for entry in load_attendance_list(tx, house.meeting.id).entries:
            if (entry.person, entry.state) == (person, PresenceState.ATTENDING):
                store_presence(tx, house, entry.seat, person, state, now=now)


def note_reply(  # noqa: PLR0917 - as for `note`
    tx: Transaction, meeting: MeetingFacts, seat: str, person: str, state: PresenceState, now: datetime
) -> None:
    """Store a change in attendance. Until the meeting is due to start, a member's apologies call their deputy."""
    is_started = meeting.sitting.state is not SittingState.CALLED
    is_ahead = tx.now() < meeting.meeting.held_at and (not is_started or state is PresenceState.APOLOGIES)
    is_member_ahead = is_ahead and meeting.holders.get(seat) == person
    if is_member_ahead and state is PresenceState.APOLOGIES and not sent_apologies(tx, meeting, person):
        record_choice(tx, meeting.body.id, person, meeting.meeting.id, CoverAnswer.AWAY)
    note(tx, meeting, seat, person, state, now)
    if is_member_ahead:
        is_confirmed = person != tx.act.person or not has_apologies_message(tx, meeting.meeting.id, person)
        # The reply's receipt names the deputy.
        settle_cover(tx, meeting.body.id, confirmed=person if is_confirmed and not is_started else "")


def _is_member_and_deputy(meeting: MeetingFacts, person: str) -> bool:
    holders = [meeting.holders.get(seat) for seat, who in meeting.there.items() if who == person]
    return person in holders and any(holder not in {person, None} for holder in holders)


def noted(tx: Transaction, house: MeetingFacts, *, is_attendance_taken: bool = False) -> Noted:
    """Post the panel, review open votes and ties after attendance changes, and return the new attendance summary."""
    house = return_vacated_seats(tx, replace(house, there=tx.present_seats(house.meeting.id)))
    if house.sitting.state is SittingState.SITTING:
        refresh_panel(tx, house)
    for decision in open_at(tx, house.meeting.id):
        refresh_card(tx, decision)
        if has_card(tx, decision):
            ask_members_present(tx, house, decision)
    update_proxy_notices(tx, house, is_attendance_taken=is_attendance_taken)
    review_ties(tx, house.meeting.id)
    seats = [seat for seat in house.there if seat in house.holders]
    if len(seats) > 1:  # Until attendance is taken, the Chair is not known to be absent.
        forward_meeting_requests(tx, house.meeting.id)
    return Noted(meeting=house.meeting.id, there=len(seats), presiding=house.sitting.presiding)
