"""Save the attendance form, in which moving someone from Present to Apologies says that their tick was a mistake."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Refusal
from bot.services.corrections.checks import check_change
from bot.services.corrections.drafts import build_draft, load_for_correction
from bot.services.corrections.waiting import put_slip_right
from bot.services.meetings.attendance import Noted, NoteOthers, note_others
from bot.services.people.at_meeting import load_meeting, unfit_at
from bot.services.people.stays import NOT_THERE, find_attenders
from storage.facts import PresenceState
from storage.facts.record_corrections import AttendanceChange

if TYPE_CHECKING:
    from storage.transaction import Transaction


def save_attendance(tx: Transaction, command: NoteOthers) -> Noted | Refusal:
    """Undo each mistaken tick that is a slip, and record everything else as `note_others` does."""
    seats = dict(command.seats)
    changes = _list_mistakes(tx, command)
    if changes and not _is_refused(tx, command):
        for change in changes:
            if _undo_tick(tx, command.meeting, change):
                del seats[change.seat]
    return note_others(tx, replace(command, seats=seats))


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
