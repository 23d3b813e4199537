"""Declarations for a meeting: each member is asked before it, and no vote is opened there before all were."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import timedelta
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.facts.findings import Finding, Refusal
from bot.services.agenda.items import note_outcome
from bot.services.common.crowds import told_alone
from bot.services.common.fields import REASON_LIMIT, FieldErrors, check_words, clean_text
from bot.services.common.permissions import not_met
from bot.services.common.refusals import refuse_unknown
from bot.services.people.at_meeting import load_meeting, members, refresh_panel, refuse_at, tell_at, unfit_at
from bot.services.people.in_body import acting_in
from bot.services.people.meeting_facts import MeetingFacts
from bot.services.people.meeting_notices import redraw_invited
from bot.services.people.stays import load_attendance
from storage.facts import Act, ItemKind, ItemState, PresenceState, SittingState
from storage.facts.around_meetings import NothingDeclared
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from bot.rules.facts.record import MeetingVote
    from bot.rules.terms.parts import Terms
    from storage.facts import AgendaItem, Meeting
    from storage.transaction import Transaction

DAY_BEFORE = timedelta(days=1)
ABSENT = frozenset({PresenceState.APOLOGIES, PresenceState.LEFT})


@dataclass(frozen=True, slots=True, kw_only=True)
class DeclareNothing:
    """Whoever acts has nothing to declare for this meeting, in the seat that they hold or act in."""

    act: Act
    meeting: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class DeclaredNothing:
    """`left`: how many seats have not answered yet."""

    meeting: str
    seat: str
    left: int


def declare_nothing(tx: Transaction, command: DeclareNothing) -> DeclaredNothing | Refusal:
    """Record that a member has nothing to declare for a meeting. What they declare later stands beside it."""
    house = load_meeting(tx, command.meeting)
    if house is None:
        return refuse_unknown("no-such-meeting-here")
    person = command.act.person
    finding = unfit_at(tx, "nothing-declared", house, person)
    seat = seat_at(tx, house, person)
    if seat is None:
        finding = finding or not_met(house.terms, "no-seat-to-declare-for", "declaring")
        return refuse_at(tx, "nothing-declared", finding, house)
    finding = finding or _said_already(tx, house, seat)
    if finding is not None:
        return refuse_at(tx, "nothing-declared", finding, house)

    fact = NothingDeclared(
        team=tx.team, id=tx.new_id(), meeting=house.meeting.id, seat=seat, person=person, at=tx.now()
    )
    tx.add_nothing_declared(fact)
    tx.log(house.body.id, "slack:meeting:nothing-declared", {"meeting": house.meeting.id, "of_seat": seat})
    holder = house.holders.get(seat)

    for one in filter(None, dict.fromkeys((person, holder))):
        redraw_invited(tx, house, one)
    if house.sitting.state is SittingState.SITTING:
        refresh_panel(tx, house)
    return DeclaredNothing(meeting=house.meeting.id, seat=seat, left=len(silent_seats(tx, house)))


def _said_already(tx: Transaction, house: MeetingFacts, seat: str) -> Finding | None:
    """A second nil return says nothing new; and after a conflict was declared there is something to declare."""
    if any(one.seat == seat and not one.raised_by for one in tx.item_conflicts(house.meeting.id)):
        return not_met(house.terms, "declared-something", "declaring", seat=seat)
    if any(one.seat == seat for one in tx.nothing_declared(house.meeting.id)):
        return not_met(house.terms, "declared-nothing-already", "declaring", seat=seat)
    return None


def answered_seats(tx: Transaction, house: MeetingFacts) -> frozenset[str]:
    """Seats that have said that there is nothing to declare, or have declared on an item."""
    said = {one.seat for one in tx.nothing_declared(house.meeting.id)}
    return frozenset(said | {one.seat for one in tx.item_conflicts(house.meeting.id) if not one.raised_by})


def silent_seats(tx: Transaction, house: MeetingFacts) -> tuple[str, ...]:
    """Seats in post that have not answered, in the order of the terms; not of those who are known not to come."""
    said = answered_seats(tx, house)
    away = {one.seat for one in tx.presences(house.meeting.id) if one.state in ABSENT}
    order = [seat.id for seat in house.terms.seats]
    return tuple(
        seat for seat in order if house.holders.get(seat) is not None and seat not in said and seat not in away
    )


def unanswered(tx: Transaction, house: MeetingFacts) -> tuple[str, ...]:
    """Seats whose members came to a meeting and never answered, where the terms ask for declarations there."""
    if not asks_at_meetings(house.terms):
        return ()
    came = {stay.seat for stay in load_attendance(tx, house.meeting.id).stays}
    said = answered_seats(tx, house)
    return tuple(seat.id for seat in house.terms.seats if seat.id in came and seat.id not in said)


def asks_at_meetings(terms: Terms) -> bool:
    """Whether the terms have declarations taken at each meeting."""
    return any(duty.name == "declarations" for duty in terms.duties)


def ask_to_declare(tx: Transaction, house: MeetingFacts) -> None:
    """Ask every member who has not answered, where the agenda is set as late as the day before the meeting.

    Where it is set earlier, the message of the day before asks them, with the time, the place and the agenda. Very many
    are asked at the meeting.
    """
    zone = ZoneInfo(house.terms.time_zone)
    if house.meeting.held_at.astimezone(zone).date() - tx.now().astimezone(zone).date() > DAY_BEFORE:
        return
    waiting = {house.holders.get(seat) for seat in silent_seats(tx, house)}
    for person in told_alone(members(house)):
        if person in waiting:
            tell_at(tx, "declare-asked", house, person)


def undeclared(tx: Transaction, house: MeetingFacts) -> tuple[str, ...]:
    """Seats of those who are there and have not said whether they have anything to declare, in the terms' order.

    None where the terms ask for no declarations at meetings, or the agenda item for them has been dealt with.
    """
    if not asks_at_meetings(house.terms):
        return ()
    item = declarations_item(tx, house)
    if item is not None and item.state is ItemState.DONE:
        return ()
    return tuple(seat for seat in silent_seats(tx, house) if seat in house.there)


def unasked(tx: Transaction, house: MeetingFacts, said: str) -> Finding | None:
    """Why no vote may be opened yet. `said`: how whoever runs the meeting says that declarations were asked for."""
    words = clean_text(said, lines=True)
    if words:
        return check_words(words, name="note", limit=REASON_LIMIT)
    waiting = undeclared(tx, house)
    return not_met(house.terms, "declarations-unasked", "declaring", count=len(waiting)) if waiting else None


def note_asked(tx: Transaction, house: MeetingFacts, said: str) -> None:
    """Keep what was said, for the minutes: the agenda item for declarations is dealt with by it."""
    note, item = clean_text(said, lines=True), declarations_item(tx, house)
    if not note or item is None or item.state is ItemState.DONE:
        return
    note_outcome(tx, house, item, ItemState.DONE, note)


def declarations_item(tx: Transaction, house: MeetingFacts) -> AgendaItem | None:
    """The item of the agenda under which interests are declared."""
    return next((one for one in tx.items(house.meeting.id) if one.kind is ItemKind.DECLARATIONS), None)


def declarations_first(
    tx: Transaction, meeting: Meeting, said: str, vote: MeetingVote | FieldErrors
) -> MeetingVote | FieldErrors:
    """The vote, once declarations were asked for or it is `said` how: as before anything else is put to a meeting."""
    house = load_meeting(tx, meeting.id)
    if isinstance(vote, FieldErrors) or house is None or house.sitting.state is not SittingState.SITTING:
        return vote
    if (missing := unasked(tx, house, said)) is not None:
        return FieldErrors(errors={"declared": missing})
    note_asked(tx, house, said)
    return vote


def seat_at(tx: Transaction, house: MeetingFacts, person: str) -> str | None:
    """The seat that somebody holds, or in which they act."""
    there = (seat for seat, who in house.there.items() if who == person and seat in house.holders)
    deputising = (seat for seat in there if house.holders[seat] != person)
    seats = (*deputising, *house.seats_of(person), *acting_in(tx, house.body).get(person, ()))
    return seats[0] if seats else None
