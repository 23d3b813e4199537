"""Keep the attendance given in the ratification form as the meeting's own, if the meeting was not run in Quorate."""

from __future__ import annotations

from contextlib import contextmanager
from dataclasses import replace
from typing import TYPE_CHECKING

from bot.services.alternates.seat_returns import choose_deputies, list_emptied_seats, map_seat_changes, unseat_deputy
from bot.services.matters.interests import list_interests
from bot.services.meetings.attendance import note
from bot.services.people.at_meeting import JUST_AFTER, load_meeting, open_at
from bot.services.people.attendance import load_attendance_list
from bot.services.people.recusals import list_deputy_rulings
from bot.services.people.sitting_changes import change
from bot.services.record.ratification_roll import load_as_held
from bot.services.record.ratification_votes import find_ratification_item
from storage.facts import PresenceState, SittingState

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable, Iterator, Mapping
    from datetime import datetime

    from bot.rules.facts.record import MeetingVote
    from bot.services.people.meeting_facts import MeetingFacts
    from bot.services.record.ratification_votes import MeetingAsked
    from storage.facts import Decision, Meeting
    from storage.transaction import Transaction


def list_reported_seats(tx: Transaction, asked: MeetingAsked) -> tuple[str, ...]:
    """Return the seats that count on this ratification and are already on the meeting's attendance list."""
    present = tx.present_seats(asked.meeting.id)
    return tuple(seat for seat in asked.people if seat in present)


def map_ruled_seats(
    tx: Transaction,
    decision: Decision,
    meeting: Meeting,
    present: Collection[str] = (),
    *,
    deputies: Iterable[tuple[str, str]] | None = None,
    beside: Collection[tuple[str, str]] = (),
) -> dict[str, str]:
    """Return who takes each seat because of the rulings on a ratification, if the meeting has not moved to its item.

    A seat that is left empty has "".
    The form's attendance, which is as for `Ratify`, is used if the meeting was not run in Quorate. The form doesn't
    ask who chaired, so unless that is on record, it was the most senior officer present.
    """
    sitting = tx.sitting(meeting.id)
    if sitting is not None and sitting.began_at is not None:
        item = find_ratification_item(tx, decision, meeting) if sitting.state is SittingState.SITTING else None
        if (
            item is None
            or item.id == sitting.item
            or not list_deputy_rulings(tx, meeting.id)
            or open_at(tx, meeting.id)
        ):
            return {}
        held = load_as_held(tx, meeting)
        return map_seat_changes(tx, held, item, None) | dict.fromkeys(list_emptied_seats(tx, held, item), "")
    if not beside:
        return {}
    held, item = load_as_held(tx, meeting), find_ratification_item(tx, decision, meeting)
    there = {seat: person for seat in present if (person := held.holders.get(seat))} | dict(deputies or ())
    chair = next((seat for seat in (held.sitting.presiding, *held.officers.values()) if seat in there), "")
    held = replace(held, there=there, sitting=replace(held.sitting, item=item.id if item else "", presiding=chair))
    return choose_deputies(tx, held, list_interests(tx, decision.matter), {person for _, person in beside})


@contextmanager
def change_seats(tx: Transaction, asked: MeetingAsked, at: datetime) -> Iterator[None]:
    """Put people in the seats that they take for the answer given at this time, and then put the others back.

    A seat that is emptied stays empty, because the item that its deputy was finishing is over.
    """
    meeting = load_meeting(tx, asked.meeting.id) if asked.seat_changes else None
    if meeting is None:
        yield
        return
    there = tx.present_seats(asked.meeting.id, until=at)
    changes = {seat: person for seat, person in asked.seat_changes.items() if there.get(seat, person) != person}
    for seat in [seat for seat, person in changes.items() if not person]:
        unseat_deputy(tx, meeting, seat, at)
        del changes[seat]
    _seat_people(tx, meeting, changes, at)
    yield
    _seat_people(tx, meeting, {seat: there[seat] for seat in changes}, at + JUST_AFTER)


def _seat_people(tx: Transaction, meeting: MeetingFacts, people: Mapping[str, str], at: datetime) -> None:
    for seat, person in people.items():
        state = PresenceState.PRESENT if meeting.holders.get(seat) == person else PresenceState.ACTING
        note(tx, meeting, seat, person, state, at)


def record_reported_attendance(
    tx: Transaction,
    asked: MeetingAsked,
    vote: MeetingVote,
    *,
    everyone: bool,
    reported: Collection[str] = (),
    at: datetime | None = None,
) -> None:
    """Update the attendance list from the form. Someone who was listed for an earlier item, and is not now, has left.

    Recused members are not in `vote.present`, so they are added if `reported` lists them or `everyone` was present.
    """
    meeting = None if asked.noted else load_meeting(tx, asked.meeting.id)
    if meeting is None:
        return
    now = at or tx.now()
    if not meeting.stored:
        meeting = change(tx, meeting, called_at=now)
    for seat, person in {**asked.people, **asked.deputies}.items():
        if seat in asked.seat_changes:
            _record_member_and_deputy(tx, meeting, asked.holders[seat], seat, person, now)
        elif seat not in vote.present:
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
        if (
            was_present
            and seat not in {*meeting.there, *vote.present, *asked.seat_changes}
            and (holder := meeting.holders.get(seat))
        ):
            note(tx, meeting, seat, holder, PresenceState.PRESENT, now)


def _record_member_and_deputy(  # noqa: PLR0917 - as for `note`
    tx: Transaction, meeting: MeetingFacts, member: str, seat: str, deputy: str, now: datetime
) -> None:
    if meeting.there.get(seat) != member:
        note(tx, meeting, seat, member, PresenceState.PRESENT, now)
    listed = load_attendance_list(tx, meeting.meeting.id).present.values()
    if deputy not in {*listed, *meeting.holders.values()}:
        place = next((place for place, person in tx.attendees(meeting.body.id).items() if person == deputy), "")
        note(tx, meeting, place, deputy, PresenceState.ATTENDING, now)
