"""Read a meeting's attendance list as it stands: who has replied, who has sent apologies and who is there.

`stays` says who attended a meeting that is over, and `Transaction.present_seats` who was in each seat at a moment.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime

from bot.services.people.departures import find_left_out
from bot.services.people.stays import ARRIVED
from storage.facts import Presence, PresenceState
from storage.transaction import Transaction

ABSENT = frozenset({PresenceState.APOLOGIES, PresenceState.LEFT})
ATTENDED = ARRIVED | {PresenceState.LEFT}


@dataclass(frozen=True, slots=True)
class AttendanceList:
    """The latest entry for each seat, and for each person who has no seat."""

    entries: tuple[Presence, ...] = ()

    def get_entry(self, seat: str) -> Presence | None:
        return next((entry for entry in self.entries if entry.seat == seat), None)

    def find_people(self, *states: PresenceState) -> dict[str, str]:
        """Return the people in any of these states, by seat. Someone with no seat is their own key."""
        return {entry.seat or entry.person: entry.person for entry in self.entries if entry.state in states}

    @property
    def apologies(self) -> dict[str, str]:
        return self.find_people(PresenceState.APOLOGIES)

    @property
    def absent(self) -> dict[str, str]:
        """Those who have sent apologies or have left."""
        return self.find_people(*ABSENT)

    @property
    def present(self) -> dict[str, str]:
        """The members, deputies, attendees and guests who are there."""
        return self.find_people(*ARRIVED)

    @property
    def listed(self) -> dict[str, str]:
        return self.find_people(*PresenceState)

    @property
    def self_recorded(self) -> set[str]:
        return {entry.person for entry in self.entries if entry.recorded_by == entry.person}

    def list_times_recorded_by(self, person: str) -> list[datetime]:
        return [entry.at for entry in self.entries if entry.recorded_by == person]


def load_attendance_list(
    tx: Transaction, meeting: str, members: Mapping[str, str | None] | None = None
) -> AttendanceList:
    """Load the list. Pass the meeting's `members`, by seat, to ask about seats rather than people.

    A reply is personal, so that of someone who has since left the seat is dropped, and their successor is asked afresh.
    """
    history = tx.comings(meeting)
    attended = {(entry.seat, entry.person) for entry in history if entry.state in ATTENDED}
    latest = {
        entry.seat or entry.person: entry
        for entry in history
        if (entry.seat, entry.person) in attended or (members or {}).get(entry.seat, entry.person) == entry.person
    }
    left_out = find_left_out(tx, meeting, history)
    return AttendanceList(tuple(entry for entry in latest.values() if entry.id not in left_out))


def list_apologies_ever(tx: Transaction, meeting: str) -> list[str]:
    """Return the seat of every apology for a meeting, including any withdrawn. Pressing twice counts once."""
    seats = []
    previous: dict[str, PresenceState] = {}
    for seat, person, state in tx.attendance_history(meeting):
        if seat and state is PresenceState.APOLOGIES and previous.get(person) is not state:
            seats.append(seat)
        previous[person] = state
    return seats
