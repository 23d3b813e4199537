"""Keep the attendance given in the ratification form as the meeting's own, if the meeting was not run in Quorate."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.meetings.attendance import note
from bot.services.people.at_meeting import change, load_meeting
from bot.services.people.attendance import load_attendance_list
from storage.facts import PresenceState

if TYPE_CHECKING:
    from collections.abc import Collection

    from bot.rules.facts.record import MeetingVote
    from bot.services.record.ratification_votes import MeetingAsked
    from storage.transaction import Transaction


def list_reported_seats(tx: Transaction, asked: MeetingAsked) -> tuple[str, ...]:
    """Return the seats that count on this ratification and are already on the meeting's attendance list."""
    present = tx.present_seats(asked.meeting.id)
    return tuple(seat for seat in asked.people if seat in present)


def record_reported_attendance(
    tx: Transaction, asked: MeetingAsked, vote: MeetingVote, *, everyone: bool, reported: Collection[str] = ()
) -> None:
    """Update the attendance list from the form. Someone who was listed for an earlier item, and is not now, has left.

    Recused members are not in `vote.present`, so they are added if `reported` lists them or `everyone` was present.
    """
    meeting = None if asked.noted else load_meeting(tx, asked.meeting.id)
    if meeting is None:
        return
    now = tx.now()
    if not meeting.stored:
        meeting = change(tx, meeting, called_at=now)
    for seat, person in {**asked.people, **asked.deputies}.items():
        if seat not in vote.present:
            if seat in meeting.there:
                note(tx, meeting, seat, meeting.there[seat], PresenceState.LEFT, now)
        elif meeting.there.get(seat) != person:
            note(
                tx,
                meeting,
                seat,
                person,
                PresenceState.ACTING if seat in asked.deputies else PresenceState.PRESENT,
                now,
            )
    absent = load_attendance_list(tx, meeting.meeting.id, meeting.holders).apologies
    for seat in vote.recused:
        was_present = seat in reported or (everyone and seat not in absent)
        if was_present and seat not in {*meeting.there, *vote.present} and (holder := meeting.holders.get(seat)):
            note(tx, meeting, seat, holder, PresenceState.PRESENT, now)
