"""Save the attendance form, which says either that people came and went, or that ticks were mistakes."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding, Refusal
from bot.services.alternates.seat_returns import follow_rulings
from bot.services.common.fields import FieldErrors
from bot.services.corrections.checks import UNCHANGED, check_change
from bot.services.corrections.drafts import Drafted, load_for_correction, store_drafts
from bot.services.corrections.options import list_attendance
from bot.services.meetings.attendance import Noted, NoteOthers, note_others
from bot.services.people.stays import NOT_THERE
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
    """Record arrivals and departures as `note_others` does, and then seat anyone whom a ruling now lets vote."""
    result = note_others(tx, command)
    arrivals = {seat for seat, state in command.seats.items() if state == PresenceState.PRESENT} - set(command.departed)
    if isinstance(result, Noted) and arrivals and (meeting := tx.meeting(command.meeting)) is not None:
        follow_rulings(tx, meeting.body)
    return result
