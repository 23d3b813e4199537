"""Correct who was at each item of a meeting, by replacing the entries on its attendance list."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.services.alternates.seat_returns import is_replaced
from bot.services.corrections.displaced import is_cover, map_displaced, map_regained_cover
from bot.services.corrections.timeline import ONWARDS, find_made_room, list_entries, list_history
from bot.services.people.at_meeting import JUST_AFTER
from bot.services.people.stays import ARRIVED, NOT_THERE, find_attenders
from storage.facts import Presence, PresenceState
from storage.facts.record_corrections import CorrectionState

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator, Mapping, Sequence
    from datetime import datetime

    from bot.services.corrections.timeline import Timeline
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts.record_corrections import AttendanceChange, RecordCorrection
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True)
class _Occupant:
    person: str
    state: PresenceState
    is_beside_member: bool = False
    """They are a deputy who votes instead of a member who is still at the meeting."""


def correct_attendance(
    tx: Transaction, meeting: MeetingFacts, timeline: Timeline, change: AttendanceChange, correction: RecordCorrection
) -> list[tuple[str, str]]:
    """Put a person where the change says. If it takes them away from an item, they did not deputise on it either.

    Return each (seat, person) that is put back, because the change undoes what had taken them out of that seat.
    """
    missed = set(change.missed)
    if (made_at := _find_moment_made(tx, meeting, timeline, correction)) is not None:
        timeline = timeline.stop_at(made_at)
        if change.has_left or (change.has_left is None and timeline.moments[-2][1] in missed):
            missed.add(ONWARDS)
    attended = [item for item in timeline.items if item not in missed and change.state in ARRIVED]
    before = timeline.map_attended(list_history(tx, meeting.meeting.id), change.person)
    displaced = map_displaced(tx, meeting, timeline, change, attended)
    regained = map_regained_cover(tx, meeting, timeline, change, attended)
    _replace_entries(tx, meeting, timeline, change, correction, attended=attended, displaced=displaced)
    covers = [seat for seat in before | regained if is_cover(meeting, seat, change.person)]
    away = set() if change.seat in covers else set(before.get(change.seat, ())).difference(attended)
    for seat in (seat for seat in covers if seat in regained or away.intersection(before[seat])):
        kept = [item for item in (*before.get(seat, ()), *regained.get(seat, ())) if item not in away]
        state = PresenceState.ACTING if kept else PresenceState.EXPECTED
        others = tuple(item for item in timeline.items if kept and item not in (*kept, ONWARDS))
        cover = replace(change, seat=seat, state=state, missed=others)
        _replace_entries(tx, meeting, timeline, cover, correction, attended=kept, displaced={})
    people = dict.fromkeys(entry.person for entry in displaced.values())
    return [*((change.seat, person) for person in people), *((seat, change.person) for seat in regained)]


def _replace_entries(
    tx: Transaction,
    meeting: MeetingFacts,
    timeline: Timeline,
    change: AttendanceChange,
    correction: RecordCorrection,
    *,
    attended: Collection[str],
    displaced: Mapping[str, Presence],
) -> None:
    """Replace a seat's entries with ones that have this person at the items attended, and anyone else as before.

    `displaced` has whoever takes the seat for an item that this person gives up.
    """
    entries = list_entries(tx, meeting.meeting.id, change.seat or change.person)
    later = [entry for entry in entries if ONWARDS in timeline.items and entry.at > timeline.moments[-1][0]]
    member = meeting.holders.get(change.seat) or change.person
    made_room = find_made_room(entries, member)
    recorded = {
        item: _Occupant(entry.person, entry.state, is_beside_member=entry.id in made_room)
        for item, entry in timeline.map_occupants(entries).items()
    }
    occupants = _correct_occupants(tx, recorded, change, member, attended)
    occupants |= {item: _Occupant(entry.person, entry.state) for item, entry in displaced.items()}
    if change.person == member:
        is_opening_only = change.state in ARRIVED and not attended and change.has_left is not False
    else:
        is_opening_only = _left_before_business(tx, meeting, timeline, change.seat, member)
    rows = [(member, _find_reply(entries, change, member), timeline.began - JUST_AFTER)]
    since = timeline.began
    if is_opening_only:
        arrival = change.state if change.person == member else PresenceState.PRESENT
        rows += [(member, arrival, timeline.began), (member, PresenceState.LEFT, timeline.opened)]
        since = timeline.opened + JUST_AFTER
    rows += _list_movements(timeline, occupants, member, since)
    recorders = {entry.person: entry.recorded_by for entry in entries if entry.state in ARRIVED}
    for person, state, at in rows:
        # Someone with no place who is `expected` on another's word has been invited, and so may read the papers.
        recorder = recorders.get(person, correction.author) if change.seat or state in ARRIVED else person
        entry = Presence(
            team=tx.team,
            id=tx.new_id(),
            meeting=meeting.meeting.id,
            seat=change.seat,
            person=person,
            state=state,
            recorded_by=recorder,
            at=at,
            correction=correction.id,
        )
        tx.add_presence(entry)
    for entry in later:
        tx.add_presence(replace(entry, id=tx.new_id(), correction=correction.id))
    who = {"person": change.person} if tx.person(change.person) else {"guest": tx.text(change.person)}
    data = {"meeting": meeting.meeting.id, "correction": correction.id, "of_seat": change.seat, **who}
    is_filled = bool(occupants) or is_opening_only
    data_of_seat = {"state": change.state.value, "missed": list(change.missed), "attended": is_filled}
    tx.log(meeting.body.id, "slack:meeting:presence-corrected", data | data_of_seat)


def _left_before_business(tx: Transaction, meeting: MeetingFacts, timeline: Timeline, seat: str, member: str) -> bool:
    """Return whether the record has a member at the meeting, but only before its first item of business."""
    own = [entry for entry in list_entries(tx, meeting.meeting.id, seat) if entry.person == member]
    has_left = bool(own) and own[-1].state is PresenceState.LEFT and own[-1].at < timeline.moments[0][0]
    return has_left and (seat, member) in find_attenders(tx, meeting.meeting.id)


def _correct_occupants(
    tx: Transaction, recorded: Mapping[str, _Occupant], change: AttendanceChange, member: str, attended: Collection[str]
) -> dict[str, _Occupant]:
    """Return who had the seat for each item. Where a deputy may vote instead, neither displaces the other."""
    occupants = dict.fromkeys(attended, _Occupant(change.person, change.state))
    for item, was in recorded.items():
        if was.person == change.person:
            if was.is_beside_member:
                occupants[item] = was if item in attended else _Occupant(member, PresenceState.PRESENT)
        elif item not in attended:
            occupants[item] = replace(was, is_beside_member=False) if change.person == member else was
        elif was.is_beside_member or (member in (was.person, change.person) and is_replaced(tx, item, member)):
            deputy = was if change.person == member else occupants[item]
            occupants[item] = replace(deputy, is_beside_member=True)
    return occupants


def _list_movements(
    timeline: Timeline, occupants: Mapping[str, _Occupant], member: str, since: datetime
) -> Iterator[tuple[str, PresenceState, datetime]]:
    """Yield the arrivals and departures that give a seat these occupants, as the meeting would have recorded them."""
    current = None
    for at, item in timeline.moments:
        if (occupant := occupants.get(item)) != current:
            for person, state in _pass_seat(current, occupant, member):
                yield person, state, min(since, at)
        current, since = occupant, at + JUST_AFTER
    if current is not None and current.is_beside_member and ONWARDS not in timeline.items:
        yield member, PresenceState.PRESENT, since


def _pass_seat(old: _Occupant | None, new: _Occupant | None, member: str) -> Iterator[tuple[str, PresenceState]]:
    """A deputy who votes instead takes the seat from its member and gives it back. Any other waits until they leave."""
    seated = old.person if old else None
    if seated != member and any(occupant and occupant.is_beside_member for occupant in (old, new)):
        seated = member
        yield member, PresenceState.PRESENT
    if new is not None and new.person == seated:
        return
    if seated and (new is None or (seated == member and not new.is_beside_member)):
        yield seated, PresenceState.LEFT
    if new is not None:
        yield new.person, new.state


def _find_moment_made(
    tx: Transaction, meeting: MeetingFacts, timeline: Timeline, correction: RecordCorrection
) -> datetime | None:
    """Return when a correction was made, or None if that was after the close. The meeting may have gone on since."""
    closed = meeting.sitting.closed_at
    if correction.state is CorrectionState.WAITING and correction.at < (closed or tx.now()):
        return correction.at
    return None if closed else max(tx.now(), timeline.moments[-1][0])


def _find_reply(entries: Sequence[Presence], change: AttendanceChange, member: str) -> PresenceState:
    """Return whether a seat's own member sent apologies. It counts only if they did not come."""
    if change.person == member:
        return change.state if change.state in NOT_THERE else PresenceState.EXPECTED
    replies = (entry.state for entry in reversed(entries) if entry.person == member and entry.state in NOT_THERE)
    return next(replies, PresenceState.EXPECTED)
