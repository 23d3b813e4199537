"""Find who gets a seat back when a correction undoes the entry that took them out of it."""

from __future__ import annotations

from itertools import pairwise, takewhile
from typing import TYPE_CHECKING

from bot.services.alternates.seat_returns import is_replaced
from bot.services.corrections.timeline import list_history
from bot.services.people.stays import ARRIVED, find_attenders
from storage.facts import PresenceState
from storage.facts.record_corrections import AttendanceChange

if TYPE_CHECKING:
    from collections.abc import Collection, Sequence

    from bot.services.corrections.timeline import Timeline
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import Presence
    from storage.transaction import Transaction


def is_cover(meeting: MeetingFacts, seat: str, person: str) -> bool:
    """Return whether a person would be in this seat as a deputy."""
    return meeting.holders.get(seat) not in (None, person)


def map_displaced(
    tx: Transaction, meeting: MeetingFacts, timeline: Timeline, change: AttendanceChange, attended: Collection[str]
) -> dict[str, Presence]:
    """Return, by item, who keeps a seat because the person who displaced them came later or never.

    An absence after someone has arrived puts no one back, because the seat had really changed hands by then.
    """
    if change.seat not in meeting.holders or (change.state in ARRIVED and not attended):
        return {}
    history = list_history(tx, meeting.meeting.id)
    current = timeline.map_attended(history, change.person).get(change.seat, ())
    given_up = [item for item in takewhile(lambda item: item not in attended, timeline.items) if item in current]
    if not given_up:
        return {}
    entries = [entry for entry in _list_uncorrected(tx, meeting, change) if entry.seat == change.seat]
    if _took_over_from_deputy(tx, meeting, entries, change.person):
        entries = [entry for entry in entries if entry.person != change.person or entry.state not in ARRIVED]
    return {
        item: entry
        for item, entry in timeline.map_occupants(entries).items()
        if item in given_up and entry.person != change.person and _was_free(meeting, timeline, history, entry, item)
    }


def map_regained_cover(
    tx: Transaction, meeting: MeetingFacts, timeline: Timeline, change: AttendanceChange, attended: Collection[str]
) -> dict[str, list[str]]:
    """Return, by seat, the items on which someone deputised until a correction said that they were not there."""
    history, regained = list_history(tx, meeting.meeting.id), {}
    for seat, items in timeline.map_attended(_list_uncorrected(tx, meeting, change), change.person).items():
        if seat == change.seat or not is_cover(meeting, seat, change.person):
            continue
        occupants = timeline.map_occupants([entry for entry in history if entry.seat == seat])
        if lost := [item for item in items if item in attended and _has_room(tx, item, occupants.get(item))]:
            regained[seat] = lost
    return regained


def _list_uncorrected(tx: Transaction, meeting: MeetingFacts, change: AttendanceChange) -> Sequence[Presence]:
    """Return the attendance list as it would be without the earlier corrections to the same person and seat."""
    earlier = {
        row.id
        for row in tx.record_corrections(meeting.meeting.id)
        if isinstance(row.change, AttendanceChange)
        if (row.change.seat, row.change.person) == (change.seat, change.person)
    }
    return list_history(tx, meeting.meeting.id, without=earlier)


def _took_over_from_deputy(tx: Transaction, meeting: MeetingFacts, entries: Sequence[Presence], member: str) -> bool:
    """Return whether a member was first ticked in place of a deputy, whom no one had said to have left."""
    first = next((entry for entry in entries if (entry.person, entry.state) == (member, PresenceState.PRESENT)), None)
    deputy = next((before for before, entry in pairwise(entries) if entry is first and not entry.correction), None)
    if deputy is None or deputy.state is not PresenceState.ACTING:
        return False
    return (deputy.seat, deputy.person) in find_attenders(tx, meeting.meeting.id)


def _was_free(
    meeting: MeetingFacts, timeline: Timeline, history: Sequence[Presence], entry: Presence, item: str
) -> bool:
    """Return whether someone was there for an item in any role of their own, and was deputising for no one else."""
    others = timeline.map_attended(history, entry.person)
    return all(
        (item in items) is not is_cover(meeting, seat, entry.person)
        for seat, items in others.items()
        if seat not in ("", entry.seat)
    )


def _has_room(tx: Transaction, item: str, occupant: Presence | None) -> bool:
    """Return whether a seat is empty for an item, or a deputy may vote instead of the member who is in it."""
    return occupant is None or (occupant.state is PresenceState.PRESENT and is_replaced(tx, item, occupant.person))
