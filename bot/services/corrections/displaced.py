"""Find who gets a seat back when a correction undoes the entry that took them out of it."""

from __future__ import annotations

from itertools import pairwise, takewhile
from typing import TYPE_CHECKING

from bot.services.alternates.seat_returns import is_replaced, may_vote_instead
from bot.services.corrections.timeline import find_chair, list_history
from bot.services.matters.shared_interests import list_item_interests
from bot.services.people.recusals import find_replaced_at
from bot.services.people.stays import was_real_stay
from bot.services.record.ratification_roll import list_named_deputies
from storage.facts import PresenceState
from storage.facts.record_corrections import AttendanceChange

if TYPE_CHECKING:
    from collections.abc import Callable, Collection, Sequence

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
    history = list_history(tx, meeting.meeting.id)
    current = timeline.map_attended(history, change.person).get(change.seat, ())
    given_up = [item for item in _list_items_before(timeline, attended) if item in current]
    if change.seat not in meeting.holders or not given_up:
        return {}
    trusted = _list_trusted(tx, meeting, lambda other: other.seat == change.seat and other.person != change.person)
    entries = [entry for entry in trusted if entry.seat == change.seat]
    return {
        item: entry
        for item, entry in _map_without_takeover(tx, timeline, entries, given_up).items()
        if item in given_up and entry.person != change.person and _was_free(meeting, timeline, history, entry, item)
    }


def map_regained_cover(
    tx: Transaction, meeting: MeetingFacts, timeline: Timeline, change: AttendanceChange, attended: Collection[str]
) -> dict[str, list[str]]:
    """Return, by seat, the items on which someone deputised until a correction said that they were not there."""
    history, person, regained = list_history(tx, meeting.meeting.id), change.person, {}
    gained = set(attended).difference(timeline.map_attended(history, person).get(change.seat, ()))
    if not gained or is_cover(meeting, change.seat, person):
        return {}
    trusted = _list_trusted(tx, meeting, lambda other: other.person == person and other.seat != change.seat)
    for seat in dict.fromkeys(row.seat for row in trusted if (row.person, row.state) == (person, PresenceState.ACTING)):
        held = timeline.map_attended(history, meeting.holders.get(seat) or "").get(seat, ())
        entries = [entry for entry in trusted if entry.seat == seat]
        recorded = _map_without_takeover(tx, timeline, entries, _list_items_before(timeline, held))
        covered = (item for item, entry in recorded.items() if entry.person == person and item in gained)
        occupants = timeline.map_occupants([entry for entry in history if entry.seat == seat])
        if items := [item for item in covered if _has_room(tx, item, occupants.get(item))]:
            regained[seat] = items
    return regained


def map_ruled_cover(
    tx: Transaction, meeting: MeetingFacts, timeline: Timeline, change: AttendanceChange, gained: Collection[str]
) -> dict[tuple[str, str], list[str]]:
    """Return all the items of each (seat, deputy) who now votes under a ruling, as they would have at the meeting.

    `gained` has the items that a change, which is already stored, adds for the deputy or for their member.
    """
    replaced = find_replaced_at(tx, meeting.meeting.id) if gained else set()
    if not replaced or is_cover(meeting, change.seat, change.person):
        return {}
    history, ruled = list_history(tx, meeting.meeting.id), {}
    filled: set[tuple[str, str]] = set()
    for seat, deputy in list_named_deputies(tx, meeting):
        member = meeting.holders.get(seat) or ""
        if member not in replaced or change.person not in (member, deputy):
            continue
        places = timeline.map_attended(history, deputy)
        own = {item for place, items in places.items() if not is_cover(meeting, place, deputy) for item in items}
        busy = {item for place, items in places.items() if is_cover(meeting, place, deputy) for item in items}
        together = (own - busy).intersection(gained, timeline.map_attended(history, member).get(seat, ()))
        free = (item for item in together if filled.isdisjoint({(seat, item), (deputy, item)}))
        if items := [item for item in free if can_vote_instead(tx, timeline, item, member, deputy)]:
            ruled[seat, deputy] = [*places.get(seat, ()), *items]
            filled |= {(taken, item) for taken in (seat, deputy) for item in items}
    return ruled


def can_vote_instead(tx: Transaction, timeline: Timeline, item_id: str, member: str, deputy: str) -> bool:
    if (item := tx.item(item_id)) is None:
        return False
    interests = list_item_interests(tx, item, (item.motion_covers or "").split())
    ended_at = max(at for at, other in timeline.moments if other == item_id)
    return may_vote_instead(interests, member, deputy, find_chair(tx, item.meeting, item_id, ended_at))


def _list_items_before(timeline: Timeline, items: Collection[str]) -> list[str]:
    return list(takewhile(lambda item: item not in items, timeline.items))


def _list_trusted(
    tx: Transaction, meeting: MeetingFacts, is_kept: Callable[[AttendanceChange], bool]
) -> Sequence[Presence]:
    """Return the attendance list as it would be with only some of its corrections."""
    rows = tx.record_corrections(meeting.meeting.id)
    ignored = {row.id for row in rows if isinstance(row.change, AttendanceChange) and not is_kept(row.change)}
    return list_history(tx, meeting.meeting.id, without=ignored)


def _map_without_takeover(
    tx: Transaction, timeline: Timeline, entries: Sequence[Presence], items: Collection[str]
) -> dict[str, Presence]:
    """Return who had a seat for each item, if its member had not yet taken over from a deputy for these items."""
    occupants = timeline.map_occupants(entries)
    if _took_over_from_deputy(tx, entries):
        others = timeline.map_occupants([entry for entry in entries if entry.state is not PresenceState.PRESENT])
        occupants |= {item: others[item] for item in items if item in others}
    return occupants


def _took_over_from_deputy(tx: Transaction, entries: Sequence[Presence]) -> bool:
    """Return whether a member was first ticked in place of a deputy, whom no one had said to have left."""
    first = next((entry for entry in entries if entry.state is PresenceState.PRESENT), None)
    return any(
        before.state is PresenceState.ACTING and was_real_stay(tx, before, entry)
        for before, entry in pairwise(entries)
        if entry is first and not entry.correction
    )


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
