"""Store changes to a meeting's state and its attendance list."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime
from typing import TYPE_CHECKING

from bot.services.people.at_meeting import after_votes
from bot.services.people.meeting_facts import MeetingFacts
from storage.facts import Presence, PresenceState, Sitting

if TYPE_CHECKING:
    from storage.transaction import Transaction


def change(tx: Transaction, house: MeetingFacts, **changes: object) -> MeetingFacts:
    """Store changes to a meeting's `Sitting`, creating the row if necessary, and return the updated facts."""
    sitting = replace(house.sitting, **changes)  # type: ignore[arg-type]  # names and values are those of Sitting
    if house.stored:
        tx.update(Sitting, house.meeting.id, **changes)
    else:
        tx.add(sitting)
    return replace(house, sitting=sitting, stored=True)


def store_presence(
    tx: Transaction, meeting: MeetingFacts, seat: str, person: str, state: PresenceState, *, now: datetime
) -> None:
    """Add one entry to the attendance list, and log it."""
    fact = Presence(
        team=meeting.meeting.team,
        id=tx.new_id(),
        meeting=meeting.meeting.id,
        seat=seat,
        person=person,
        state=state,
        recorded_by=tx.act.person,
        at=after_votes(tx, meeting.meeting.id, now),
    )
    tx.add(fact)
    is_outside_slack = not seat and tx.person(person) is None
    who = {"guest": tx.text(person)} if is_outside_slack else {"person": person}
    data = {"meeting": meeting.meeting.id, "of_seat": seat, "state": state.value, **who}
    tx.log(meeting.body.id, "slack:meeting:presence", data)
