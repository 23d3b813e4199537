"""Slips in attendance and interests: whose entry a change replaces, and what is left to do once it is applied."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.agenda.declarations import answered_seats, declarations_item
from bot.services.alternates.at_meetings import put_out, take_seat
from bot.services.alternates.offers import nominations_for
from bot.services.alternates.seat_returns import follow_rulings
from bot.services.common.interest_receipts import discard_receipts, is_unsent
from bot.services.conflicts.recording import queue_interest_receipts
from bot.services.conflicts.subjects import load_item
from bot.services.corrections.interests import list_declared
from bot.services.corrections.timeline import list_entries
from bot.services.decisions.late_interests import discard_warnings
from bot.services.decisions.matter_interests import apply_interests
from bot.services.matters.interests import get_interest_id, has_interest
from bot.services.matters.interests import list_entries as list_copies
from bot.services.matters.shared_interests import list_ruled_matters
from bot.services.meetings.attendance import noted
from bot.services.meetings.mistaken_hands import has_voted_personally, restore_hands, set_aside_hands
from bot.services.people.at_meeting import load_meeting, open_at
from bot.services.people.stays import ARRIVED, NOT_THERE, find_attenders
from bot.services.record.restored import was_restored_since
from bot.services.record.set_aside_votes import NEVER_THERE
from storage.facts import InError, ItemConflict, ItemState, SittingState
from storage.facts.around_meetings import NothingDeclared
from storage.facts.record_corrections import AttendanceChange, InterestChange

if TYPE_CHECKING:
    from collections.abc import Sequence

    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts.record_corrections import Change
    from storage.transaction import Transaction


def is_own_entry(tx: Transaction, meeting: MeetingFacts, change: AttendanceChange | InterestChange) -> bool:
    """Return whether all that a change replaces was entered by the actor, and has been sent to no one."""
    if isinstance(change, InterestChange):
        return _is_own_interest(tx, change)
    entries = list_entries(tx, meeting.meeting.id, change.seat or change.person)
    if any(entry.recorded_by != tx.act.person for entry in entries if entry.state not in NOT_THERE):
        return False
    # A member is asked at once about a deputy whom they did not name, so removing that deputy is no slip.
    asked_about = {sending.person for sending in tx.sendings(meeting.meeting.id) if sending.seat == change.seat}
    kept = {change.person} if change.state in ARRIVED else set()
    return asked_about.isdisjoint({entry.person for entry in entries} - kept)


def _is_own_interest(tx: Transaction, change: InterestChange) -> bool:
    item = tx.item(change.item)
    if item is None or change.person == tx.act.person or has_interest(tx, item.matter, tx.act.person):
        return False
    attenders = {person for _, person in find_attenders(tx, item.meeting)}
    if change.ruling is not None and change.person not in attenders:  # It could not have been declared aloud.
        return False
    for entry in list_declared(tx, item, change.person):
        source = tx.get(ItemConflict, get_interest_id(entry))
        if source is None or source.meeting != item.meeting or entry.in_error or not is_unsent(tx, source):
            return False
        if was_restored_since(tx, item.body, source.declared_at):
            return False
    return True


def follow_entries(tx: Transaction, meeting_id: str, changes: Sequence[Change], *, is_slip: bool) -> None:
    """Bring a meeting that is still open up to date with its corrected attendance and interests."""
    entries = [change for change in changes if isinstance(change, AttendanceChange | InterestChange)]
    meeting = load_meeting(tx, meeting_id) if entries else None
    if meeting is None or meeting.sitting.state is not SittingState.SITTING:
        return
    for change in entries:
        if isinstance(change, InterestChange):
            _follow_interest(tx, change, is_slip=is_slip)
            continue
        occupied = (seat for seat, person in meeting.there.items() if person == change.person)
        for seat in sorted({change.seat, *occupied}.intersection(meeting.holders)):
            _update_open_votes(tx, meeting, seat)
        restore_hands(tx, meeting_id, change.person)
    if any(isinstance(change, InterestChange) for change in entries):
        follow_rulings(tx, meeting.body.id)
    on_time = {change.person for change in entries if isinstance(change, InterestChange) or not change.missed}
    _include_in_declarations(tx, meeting, on_time)
    noted(tx, meeting)


def _update_open_votes(tx: Transaction, meeting: MeetingFacts, seat: str) -> None:
    """Someone who was not there for a vote that is still open raised no hand in it. A deputy who is there can vote."""
    ident, holder = meeting.meeting.id, meeting.holders[seat]
    for vote in open_at(tx, ident):
        present = {meeting.there.get(seat), tx.present_seats(ident, until=vote.opened_at).get(seat)}
        deputies = {nomination.person for nomination in nominations_for(tx, vote, seat)}
        for person in sorted(filter(None, {holder, *deputies} - present)):
            set_aside_hands(tx, ident, person)
            if person != holder and not has_voted_personally(tx, vote, person):
                put_out(tx, meeting, seat, person, NEVER_THERE)
    if seat in meeting.there and meeting.there[seat] != holder:
        take_seat(tx, meeting, seat, meeting.there[seat], tx.now())


def _follow_interest(tx: Transaction, change: InterestChange, *, is_slip: bool) -> None:
    """Replace the interest's held receipts. If it was a slip and has been removed, remove every copy of it."""
    subject = load_item(tx, change.item)
    if subject is None:
        raise LookupError(change.item)
    discard_warnings(tx, subject.record, change.person)
    for entry in subject.list_entries():
        if entry.declared_by != change.person:
            continue
        was_unsent = is_unsent(tx, entry)
        discard_receipts(tx, entry)
        if entry.in_error is not InError.AGREED and (is_slip or was_unsent):
            queue_interest_receipts(tx, subject, entry, can_wait=is_slip)
        elif is_slip and was_unsent:
            for matter in list_ruled_matters(tx, subject.record.matter, entry.id):
                for copy in list_copies(tx, matter, entry.id):
                    tx.mark_in_error(copy, InError.SLIP)
    apply_interests(tx, subject.record.matter)


def _include_in_declarations(tx: Transaction, meeting: MeetingFacts, people: set[str]) -> None:
    """If everyone else who was there for the declarations was recorded as answering, that covered these people too."""
    ident, item = meeting.meeting.id, declarations_item(tx, meeting)
    if item is None or item.state is not ItemState.DONE:
        return
    there = tx.present_seats(ident, until=item.settled_at)
    seats = (there.keys() & meeting.holders.keys()) - answered_seats(tx, meeting)
    silent = {seat: there[seat] for seat in sorted(seats)}
    if not silent or not people.issuperset(silent.values()):
        return
    for seat, person in silent.items():
        tx.add(NothingDeclared(team=tx.team, id=tx.new_id(), meeting=ident, seat=seat, person=person, at=tx.now()))
    tx.log(meeting.body.id, "slack:meeting:nobody-declares", {"meeting": ident, "of_seats": list(silent)})
