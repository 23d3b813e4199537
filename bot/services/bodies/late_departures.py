"""Give open votes and an open meeting the members that they would have had if departures had been entered on time.

What that meeting has already decided is counted again as a correction, so a changed result waits for a second person.
"""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.services.bodies.leavers import lock_open_votes
from bot.services.corrections.options import list_attendance
from bot.services.corrections.ratifications import list_questions
from bot.services.corrections.timeline import list_history
from bot.services.corrections.waiting import (
    end_correction,
    enter_corrections,
    get_preview,
    list_waiting,
    review_waiting,
)
from bot.services.decisions.departures import apply_to_open_vote
from bot.services.meetings.attendance import note, noted
from bot.services.people.at_meeting import JUST_AFTER, load_meeting, open_at
from bot.services.people.departures import list_departures
from bot.services.people.seats import held_at_meeting
from bot.services.people.stays import ARRIVED
from bot.services.record.ratification_roll import load_as_held
from storage.facts import PresenceState
from storage.facts.record_corrections import (
    AttendanceChange,
    CorrectionState,
    DepartureChange,
    RecordCorrection,
    SeatVote,
)

if TYPE_CHECKING:
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import Body
    from storage.facts.departures import Departure
    from storage.transaction import Transaction


def apply_departures(tx: Transaction, body: Body) -> None:
    """Call this after a change of members. It is safe to repeat. The caller must lock the body."""
    if not any(post.member_until and post.ended_by for post in tx.appointments(body.id)):
        return
    zone, sitting = ZoneInfo(tx.terms(body.terms).time_zone), tx.sitting_now(body.id)
    meeting = load_meeting(tx, sitting) if sitting else None
    for vote in lock_open_votes(tx, body.id):
        holders = {elector.seat: elector.person for elector in tx.frozen_electorate(vote.id)}
        departures = list_departures(tx, body.id, zone, holders, start=vote.opened_at, entered_from=vote.opened_at)
        apply_to_open_vote(tx, vote, departures)
    if meeting is not None and (began_at := meeting.sitting.began_at) is not None:
        held_at = meeting.meeting.held_at
        holders = held_at_meeting(tx, meeting.meeting, meeting.terms, min(held_at, began_at) - JUST_AFTER)
        departures = list_departures(tx, body.id, zone, holders, start=held_at, entered_from=began_at)
        _apply_to_meeting(tx, meeting, tuple(row for row in departures if row.is_before))


def _apply_to_meeting(tx: Transaction, meeting: MeetingFacts, departures: tuple[Departure, ...]) -> None:
    held = meeting.meeting
    attended = {entry.person for entry in list_history(tx, held.id) if entry.state is PresenceState.ACTING}
    rows = [(row, row.change) for row in tx.record_corrections(held.id) if isinstance(row.change, DepartureChange)]
    applied = next(
        (change for row, change in reversed(rows) if row.state is CorrectionState.APPLIED), DepartureChange()
    )
    attended |= {line.person for line in applied.removed}
    departures = tuple(row for row in departures if row.seat or row.person in attended)
    for motion in open_at(tx, held.id):
        apply_to_open_vote(tx, tx.lock_decision(motion.id, exclusive=True) or motion, departures)
    waiting = [(row, change) for row, change in rows if row.state is CorrectionState.WAITING]
    left_out = [line for _, change in waiting for line in change.removed if line not in applied.removed]
    if departures == applied.departures:
        for row, _ in waiting:
            _withdraw(tx, meeting, row, left_out)
    elif not rows or departures != rows[-1][1].departures:
        change = _describe_change(tx, meeting, departures, applied, left_out)
        draft = RecordCorrection(
            team=tx.team,
            id=tx.new_id(),
            body=held.body,
            meeting=held.id,
            author=tx.act.person or (departures or applied.departures)[-1].entered_by[0],
            change=change,
            state=CorrectionState.DRAFT,
            at=tx.now(),
        )
        if enter_corrections(tx, meeting, [draft], None):
            _leave_out_meanwhile(tx, load_meeting(tx, held.id) or meeting, change)
        _bring_back(tx, meeting, [line for line in left_out if line not in change.removed])


def _withdraw(
    tx: Transaction, meeting: MeetingFacts, correction: RecordCorrection, lines: list[AttendanceChange]
) -> None:
    """Withdraw the correction for a departure that was undone while it waited, and bring back those left out."""
    before = get_preview(list_waiting(tx, correction.meeting))
    end_correction(tx, correction, CorrectionState.WITHDRAWN)
    _bring_back(tx, meeting, lines)
    review_waiting(tx, load_meeting(tx, correction.meeting) or meeting, None, before=before)


def _bring_back(tx: Transaction, meeting: MeetingFacts, lines: list[AttendanceChange]) -> None:
    meeting = load_meeting(tx, meeting.meeting.id) or meeting
    for line in lines:
        if line.has_left is False and line.seat not in meeting.there:
            note(tx, meeting, line.seat, line.person, line.state, tx.now())
    noted(tx, meeting)


def _describe_change(
    tx: Transaction,
    meeting: MeetingFacts,
    departures: tuple[Departure, ...],
    applied: DepartureChange,
    left_out: list[AttendanceChange],
) -> DepartureChange:
    """Work out who comes off the attendance list, and who goes back on it, since the change that was last applied.

    `left_out` has the lines, as they were entered, of those whom a waiting change already keeps out.
    """
    as_entered = replace(
        meeting, holders={**meeting.holders, **{row.seat: row.person for row in departures if row.seat}}
    )
    lines = [
        AttendanceChange(seat=row.seat, person=row.person, state=row.state, missed=row.missed, has_left=row.has_left)
        for row in list_attendance(tx, as_entered)
        if row.state in ARRIVED
    ]
    earlier = {(line.seat, line.person): line for line in left_out}
    lines = [earlier.get((line.seat, line.person), line) for line in lines]
    removed = [line for line in (*applied.removed, *lines) if any(_removes(row, line) for row in departures)]
    added = [line for line in applied.removed if line not in removed]
    other_seats = {
        line.seat: seat
        for line in lines
        if line in removed and line.state is PresenceState.PRESENT
        for seat in [seat for seat in meeting.seats_of(line.person) if meeting.in_post.get(seat) == line.person][:1]
        if seat != line.seat
    }
    added += [replace(line, seat=other_seats[line.seat]) for line in lines if line.seat in other_seats]
    returned = {row.person for row in applied.departures} - {row.person for row in departures}
    seats = {line.seat for line in removed}
    votes = [
        SeatVote(decision=question.decision.id, seat=seat, choice=choice)
        for question in list_questions(tx, load_as_held(tx, meeting.meeting))
        for seat, choice in question.choices.items()
    ]
    moved = (replace(vote, seat=other) for vote in votes if (other := other_seats.get(vote.seat)))
    return DepartureChange(
        departures=departures,
        removed=tuple(removed),
        removed_votes=tuple(vote for vote in (*applied.removed_votes, *votes) if vote.seat in seats),
        added=tuple(added),
        added_votes=(*(vote for vote in applied.removed_votes if vote.seat not in seats), *moved),
        returned=tuple(sorted(returned)),
    )


def _removes(departure: Departure, line: AttendanceChange) -> bool:
    if departure.seat and line.seat == departure.seat:
        return line.person != departure.successor
    return line.person == departure.person and line.state is PresenceState.ACTING and not departure.has_other_role


def _leave_out_meanwhile(tx: Transaction, meeting: MeetingFacts, change: DepartureChange) -> None:
    """Keep the leavers and their deputies out of the meeting's later business while the correction waits."""
    for line in change.removed:
        if meeting.there.get(line.seat) == line.person:
            note(tx, meeting, line.seat, line.person, PresenceState.LEFT, tx.now())
    noted(tx, meeting)
