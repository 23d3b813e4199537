"""Save the attendance form, which can say that ticks were mistakes. So does a move from Present to Apologies."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding, Refusal
from bot.services.alternates.seat_returns import follow_rulings
from bot.services.common.fields import FieldErrors
from bot.services.corrections.checks import UNCHANGED, check_change
from bot.services.corrections.drafts import Drafted, build_draft, load_for_correction, store_drafts
from bot.services.corrections.options import list_attendance
from bot.services.corrections.waiting import put_slip_right
from bot.services.meetings.attendance import Noted, NoteOthers, note_others
from bot.services.people.at_meeting import load_meeting, unfit_at
from bot.services.people.stays import NOT_THERE, find_attenders
from storage.facts import PresenceState
from storage.facts.record_corrections import AttendanceChange

if TYPE_CHECKING:
    from storage.facts import Act
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class CorrectTicks:
    """`ticks` has a seat, a person and what has been true of them since the start of the meeting."""

    act: Act
    meeting: str
    ticks: tuple[tuple[str, str, PresenceState], ...]


def correct_ticks(tx: Transaction, command: CorrectTicks) -> Drafted | Refusal | FieldErrors:
    """Count the changes together, so that swapping two names never leaves a decision short of its quorum."""
    meeting = load_for_correction(tx, command.meeting)
    if isinstance(meeting, Refusal):
        return meeting
    arrivals = {(row.seat, row.person): row.arrives_as for row in list_attendance(tx, meeting, with_every_deputy=True)}
    changes = []
    for seat, person, ticked in command.ticks:
        state = ticked if ticked in NOT_THERE else arrivals.get((seat, person), ticked)
        change = AttendanceChange(seat=seat, person=person, state=state)
        if state not in NOT_THERE and meeting.sitting.closed_at is None:
            change = replace(change, has_left=False)
        error = next(iter(check_change(tx, meeting, change).values()), None)
        if error is None:
            changes.append(change)
        elif error.code != UNCHANGED:
            return FieldErrors(errors={"present": error})
    if not changes:
        return FieldErrors(errors={"present": Finding(code=UNCHANGED, met=False, reading="entry")})
    return store_drafts(tx, meeting, changes)


def save_attendance(tx: Transaction, command: NoteOthers) -> Noted | Refusal:
    """Undo each mistaken tick that is a slip, record everything else as `note_others` does, and follow the rulings."""
    seats = dict(command.seats)
    changes = _list_mistakes(tx, command)
    if changes and not _is_refused(tx, command):
        for change in changes:
            if _undo_tick(tx, command.meeting, change):
                del seats[change.seat]
    result = note_others(tx, replace(command, seats=seats))
    arrivals = {seat for seat, state in seats.items() if state == PresenceState.PRESENT} - set(command.departed)
    if isinstance(result, Noted) and arrivals and (meeting := tx.meeting(command.meeting)) is not None:
        follow_rulings(tx, meeting.body)
    return result


def _list_mistakes(tx: Transaction, command: NoteOthers) -> list[AttendanceChange]:
    """A member's apologies say nothing about a deputy who is in their seat."""
    absent = {seat: PresenceState(state) for seat, state in command.seats.items() if state in NOT_THERE}
    meeting = load_meeting(tx, command.meeting) if absent else None
    if meeting is None or unfit_at(tx, "item", meeting, tx.act.person):
        return []
    attenders = find_attenders(tx, command.meeting)
    changes = []
    for seat, state in absent.items():
        holder = meeting.holders.get(seat) or ""
        person = meeting.there.get(seat, holder)
        if (seat, person) in attenders and (person == holder or state is PresenceState.EXPECTED):
            changes.append(AttendanceChange(seat=seat, person=person, state=state))
    return changes


def _is_refused(tx: Transaction, command: NoteOthers) -> bool:
    with tx.rehearse() as trial:
        return isinstance(note_others(trial, command), Refusal)


def _undo_tick(tx: Transaction, meeting_id: str, change: AttendanceChange) -> bool:
    meeting = load_for_correction(tx, meeting_id)
    if isinstance(meeting, Refusal) or check_change(tx, meeting, change):
        return False
    return put_slip_right(tx, meeting, [build_draft(tx, meeting.meeting, change)])
