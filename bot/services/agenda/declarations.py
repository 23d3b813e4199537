"""Declarations of interest for a meeting. Members are asked in advance, and must be asked before any vote opens."""

from dataclasses import dataclass

from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.record import MeetingVote
from bot.rules.parsing.text import clean_notes
from bot.rules.terms.parts import Terms
from bot.services.agenda.items import note_outcome
from bot.services.agenda.notes import NOTE_LIMIT, merge_notes
from bot.services.checks.fields import REASON_LIMIT, FieldErrors, check_words
from bot.services.checks.permissions import not_met
from bot.services.participants.attendance import load_attendance, load_attendance_list
from bot.services.participants.body_roles import acting_in
from bot.services.participants.meeting_facts import MeetingFacts, list_logged
from bot.services.participants.meeting_roles import load_meeting, unfit_at
from bot.services.participants.recusals import list_declared_at
from bot.services.participants.seats import find_seat
from bot.services.shared_writes.meeting_messages import limit_to_own_messages
from bot.services.shared_writes.refusals import refuse_at, refuse_unknown
from storage.facts import Act, AgendaItem, ItemKind, ItemState, Meeting, SittingState
from storage.facts.around_meetings import NothingDeclared
from storage.queries.inbox import service_result
from storage.transaction import Transaction

NOBODY_DECLARES = "slack:meeting:nobody-declares"
DECLARED_OPENLY = "slack:item-conflict:declared-openly"


@dataclass(frozen=True, slots=True, kw_only=True)
class DeclareNothing:
    """Command to record that the acting user has nothing to declare, in their own seat or as an alternate."""

    act: Act
    meeting: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class DeclaredNothing:
    """`left` is the number of seats that have not answered yet."""

    meeting: str
    seat: str
    left: int


def find_open_interests(tx: Transaction, house: MeetingFacts) -> frozenset[str]:
    """Return the IDs of the interests that were last recorded as declared in open session."""
    latest = {data["conflict"]: data["open"] for data in list_logged(tx, house, DECLARED_OPENLY)}
    return frozenset(interest for interest, is_open in latest.items() if is_open)


def declare_nothing(tx: Transaction, command: DeclareNothing) -> DeclaredNothing | Refusal:
    """Record that a member has nothing to declare for a meeting. They can still declare an interest later."""
    meeting = load_meeting(tx, command.meeting)
    if meeting is None:
        return refuse_unknown("no-such-meeting-here")
    person = command.act.person
    finding = unfit_at(tx, "nothing-declared", meeting, person)
    seat = seat_at(tx, meeting, person)
    if seat is None:
        finding = finding or not_met(meeting.terms, "no-seat-to-declare-for", "declaring")
        return refuse_at(tx, "nothing-declared", finding, meeting)
    finding = finding or _check_no_interest(tx, meeting, seat)
    if finding is not None:
        return refuse_at(tx, "nothing-declared", finding, meeting)

    if seat not in list_nil_seats(tx, meeting):
        fact = NothingDeclared(
            team=tx.team, id=tx.new_id(), meeting=meeting.meeting.id, seat=seat, person=person, at=tx.now()
        )
        tx.add(fact)
    tx.log(meeting.body.id, "slack:meeting:nothing-declared", {"meeting": meeting.meeting.id, "of_seat": seat})
    limit_to_own_messages(tx, meeting, meeting.holders.get(seat) or person)
    return DeclaredNothing(meeting=meeting.meeting.id, seat=seat, left=len(silent_seats(tx, meeting)))


def _check_no_interest(tx: Transaction, meeting: MeetingFacts, seat: str) -> Finding | None:
    """Return a finding if the seat has already declared an interest."""
    if seat in _find_declaring_seats(tx, meeting):
        return not_met(meeting.terms, "declared-something", "declaring", seat=seat)
    return None


def answered_seats(tx: Transaction, house: MeetingFacts) -> frozenset[str]:
    """Return the seats that have declared an interest in an item, or that they have nothing to declare."""
    return frozenset({*list_nil_seats(tx, house), *_find_declaring_seats(tx, house)})


def list_nil_seats(tx: Transaction, meeting: MeetingFacts) -> tuple[str, ...]:
    """Return the seats with nothing to declare. An answer goes with someone who has changed office since giving it."""
    answers = tx.all(NothingDeclared, meeting=meeting.meeting.id)
    return tuple(dict.fromkeys(_find_seat_now(tx, meeting, answer.seat, answer.person) for answer in answers))


def _find_declaring_seats(tx: Transaction, meeting: MeetingFacts) -> set[str]:
    return {
        _find_seat_now(tx, meeting, entry.seat, entry.declared_by) for entry in list_declared_at(tx, meeting.meeting.id)
    }


def _find_seat_now(tx: Transaction, meeting: MeetingFacts, seat: str, person: str) -> str:
    return seat if meeting.there.get(seat) == person else find_seat(tx, meeting.body.id, meeting.holders, seat, person)


def silent_seats(tx: Transaction, house: MeetingFacts) -> tuple[str, ...]:
    """Return the filled seats that have not answered on declarations, in the terms' order, except known absentees."""
    answered = answered_seats(tx, house)
    away = load_attendance_list(tx, house.meeting.id, house.holders).absent
    order = [seat.id for seat in house.terms.seats]
    return tuple(
        seat for seat in order if house.holders.get(seat) is not None and seat not in answered and seat not in away
    )


def unanswered(tx: Transaction, house: MeetingFacts) -> tuple[str, ...]:
    """Return the seats that attended a meeting without answering on declarations, if the terms require them."""
    if not asks_at_meetings(house.terms):
        return ()
    attended = {stay.seat for stay in load_attendance(tx, house.meeting.id).stays}
    answered = answered_seats(tx, house)
    return tuple(seat.id for seat in house.terms.seats if seat.id in attended and seat.id not in answered)


def asks_at_meetings(terms: Terms) -> bool:
    """Return whether the terms require declarations of interest at each meeting."""
    return any(duty.name == "declarations" for duty in terms.duties)


def undeclared(tx: Transaction, house: MeetingFacts) -> tuple[str, ...]:
    """Return the seats present that have not said whether they have anything to declare, in the terms' order.

    The result is empty if the terms require no declarations at meetings, or if that agenda item is done.
    """
    if not asks_at_meetings(house.terms):
        return ()
    item = declarations_item(tx, house)
    if item is not None and item.state is ItemState.DONE:
        return ()
    return tuple(seat for seat in silent_seats(tx, house) if seat in house.there)


def unasked(tx: Transaction, house: MeetingFacts, said: str) -> Finding | None:
    """Return a finding if a vote cannot open because declarations have not been invited, or None.

    `said` is a note of how they were invited. If it is given, it need only be valid and fit in the item's notes.
    """
    words = clean_notes(said)
    if words:
        item = declarations_item(tx, house)
        saved = item.note if item is not None and item.state is not ItemState.DONE else ""
        error = check_words(words, name="note", limit=REASON_LIMIT)
        return error or check_words(merge_notes("", words, saved), name="note", limit=NOTE_LIMIT)
    waiting = undeclared(tx, house)
    return not_met(house.terms, "declarations-unasked", "declaring", count=len(waiting)) if waiting else None


def note_asked(tx: Transaction, house: MeetingFacts, said: str) -> None:
    """Complete the declarations item, adding `said` to its notes for the minutes. Do nothing if `said` is empty."""
    note, item = clean_notes(said), declarations_item(tx, house)
    if not note or item is None or item.state is ItemState.DONE:
        return
    note_outcome(tx, house, item, ItemState.DONE, merge_notes("", note, item.note))


def declarations_item(tx: Transaction, house: MeetingFacts) -> AgendaItem | None:
    """Return the agenda item for declarations of interest, if there is one."""
    return next((item for item in tx.items(house.meeting.id) if item.kind is ItemKind.DECLARATIONS), None)


def declarations_first(
    tx: Transaction, meeting: Meeting, said: str, vote: MeetingVote | FieldErrors
) -> MeetingVote | FieldErrors:
    """Return the vote unchanged, or a form error if a meeting in progress has not yet invited declarations.

    `said` is a note of how they were invited, and is recorded for the minutes.
    """
    facts = load_meeting(tx, meeting.id)
    if isinstance(vote, FieldErrors) or facts is None or facts.sitting.state is not SittingState.SITTING:
        return vote
    if (missing := unasked(tx, facts, said)) is not None:
        return FieldErrors(errors={"declared": missing})
    note_asked(tx, facts, said)
    return vote


def seat_at(tx: Transaction, house: MeetingFacts, person: str) -> str | None:
    """Return the seat that a person holds or deputises in at the meeting, or None."""
    occupied = (seat for seat, who in house.there.items() if who == person and seat in house.holders)
    deputising = (seat for seat in occupied if house.holders[seat] != person)
    seats = (*deputising, *house.seats_of(person), *acting_in(tx, house.body).get(person, ()))
    return seats[0] if seats else None
