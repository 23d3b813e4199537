"""Correct who was at each item of a meeting, by replacing the entries on its attendance list."""

from __future__ import annotations

from dataclasses import dataclass, replace
from itertools import pairwise
from typing import TYPE_CHECKING

from bot.services.alternates.seat_returns import follow_rulings, is_replaced
from bot.services.corrections.displaced import is_cover, map_displaced, map_regained_cover, map_ruled_cover
from bot.services.corrections.timeline import ONWARDS, find_made_room, list_entries, list_history
from bot.services.people.at_meeting import JUST_AFTER
from bot.services.people.stays import ARRIVED, NOT_THERE, find_attenders, load_attendance
from storage.facts import ItemKind, Presence, PresenceState
from storage.facts.record_corrections import AttendanceChange, CorrectionState

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator, Mapping, Sequence
    from datetime import datetime

    from bot.services.corrections.ratifications import Question
    from bot.services.corrections.timeline import Timeline
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts.record_corrections import RecordCorrection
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

    Return each (seat, person) that is put back, because the change undoes what had taken them out of that seat,
    or because it brings together a member and the deputy whom a ruling lets vote instead.
    """
    missed = set(change.missed)
    if (made_at := _find_moment_made(tx, meeting, timeline, correction)) is not None:
        timeline = timeline.stop_at(made_at)
        if change.has_left or (change.has_left is None and timeline.moments[-2][1] in missed):
            missed.add(ONWARDS)
    attended = [item for item in timeline.items if item not in missed and change.state in ARRIVED]
    before = timeline.map_attended(list_history(tx, meeting.meeting.id), change.person)
    has_left_early = _is_without_items(change, attended) and not _came_last(tx, meeting, timeline, change, attended)
    displaced = {} if has_left_early else map_displaced(tx, meeting, timeline, change, attended)
    regained = map_regained_cover(tx, meeting, timeline, change, attended)
    _replace_entries(tx, meeting, timeline, change, correction, attended=attended, displaced=displaced)
    for seat, kept in _follow_own_line(meeting, change, before, attended, regained).items():
        replace_cover(tx, meeting, timeline, replace(change, seat=seat), correction, items=kept)
    gained = [item for item in attended if item not in before.get(change.seat, ())]
    ruled = map_ruled_cover(tx, meeting, timeline, change, gained)
    for (seat, deputy), items in ruled.items():
        replace_cover(tx, meeting, timeline, replace(change, seat=seat, person=deputy), correction, items=items)
    if ONWARDS in gained and not is_cover(meeting, change.seat, change.person):
        follow_rulings(tx, meeting.body.id)
    people = dict.fromkeys(entry.person for entry in displaced.values())
    return [*((change.seat, person) for person in people), *((seat, change.person) for seat in regained), *ruled]


def remove_from_seat(
    tx: Transaction,
    meeting: MeetingFacts,
    timeline: Timeline,
    lines: Sequence[AttendanceChange],
    correction: RecordCorrection,
) -> None:
    """Take the people on these lines out of one seat altogether, including anything entered since the correction.

    They go together, because a correction's entries for a seat replace earlier ones, but add to its own.
    """
    if (made_at := _find_moment_made(tx, meeting, timeline, correction)) is not None:
        timeline = timeline.stop_at(made_at)
    absent = replace(lines[0], state=PresenceState.EXPECTED, missed=(), has_left=None)
    people = {line.person for line in lines}
    _replace_entries(tx, meeting, timeline, absent, correction, attended=(), displaced={}, without=people)


def store_seat_changes(
    tx: Transaction, meeting: MeetingFacts, timeline: Timeline, question: Question, correction: RecordCorrection
) -> list[tuple[str, str]]:
    """Seat people for a ratification that a correction answers, and return each (seat, deputy) who is seated."""
    if question.item is None:
        return []
    item, seated = question.item.id, []
    there = tx.present_seats(meeting.meeting.id, until=question.at)
    for seat, person in question.asked.seat_changes.items():
        deputy = person if is_cover(meeting, seat, person) else there[seat]
        covered = timeline.map_attended(list_history(tx, meeting.meeting.id), deputy).get(seat, ())
        items = [other for other in covered if other != item]
        if deputy == person:
            items.append(item)
            seated.append((seat, deputy))
        line = AttendanceChange(seat=seat, person=deputy, state=PresenceState.ACTING)
        replace_cover(tx, meeting, timeline, line, correction, items=items)
    return seated


def replace_cover(
    tx: Transaction,
    meeting: MeetingFacts,
    timeline: Timeline,
    line: AttendanceChange,
    correction: RecordCorrection,
    *,
    items: Collection[str],
) -> None:
    """Make the person on this line the deputy in its seat for exactly these items."""
    state = PresenceState.ACTING if items else PresenceState.EXPECTED
    others = tuple(item for item in timeline.items if items and item not in (*items, ONWARDS))
    cover = replace(line, state=state, missed=others)
    _replace_entries(tx, meeting, timeline, cover, correction, attended=items, displaced={})


def add_attending(
    tx: Transaction,
    meeting: MeetingFacts,
    timeline: Timeline,
    deputy: str,
    correction: RecordCorrection,
    *,
    items: Collection[str],
) -> None:
    """Keep a deputy in the room for items on which they lose a seat, if they are on the list in no other way."""
    places = timeline.map_attended(list_history(tx, meeting.meeting.id), deputy)
    own = {seat: attended for seat, attended in places.items() if not is_cover(meeting, seat, deputy)}
    if own.keys() - {""} or set(items) <= set(own.get("", ())):
        return
    attended = {*own.get("", ()), *items}
    missed = tuple(item for item in timeline.items if item not in (*attended, ONWARDS))
    line = AttendanceChange(seat="", person=deputy, state=PresenceState.ATTENDING, missed=missed)
    _replace_entries(tx, meeting, timeline, line, correction, attended=attended, displaced={})


def _follow_own_line(
    meeting: MeetingFacts,
    change: AttendanceChange,
    before: Mapping[str, Sequence[str]],
    attended: Collection[str],
    regained: Mapping[str, Sequence[str]],
) -> dict[str, list[str]]:
    """Return the items on which someone now deputises, for each seat that a change to their own role affects."""
    if is_cover(meeting, change.seat, change.person):
        return {}
    away = set(before.get(change.seat, ())).difference(attended)
    return {
        seat: [item for item in (*before.get(seat, ()), *regained.get(seat, ())) if item not in away]
        for seat in {**before, **regained}
        if is_cover(meeting, seat, change.person)
        if seat in regained or away.intersection(before[seat]) or (change.state not in ARRIVED and not before[seat])
    }


def _replace_entries(
    tx: Transaction,
    meeting: MeetingFacts,
    timeline: Timeline,
    change: AttendanceChange,
    correction: RecordCorrection,
    *,
    attended: Collection[str],
    displaced: Mapping[str, Presence],
    without: Collection[str] = (),
) -> None:
    """Replace a seat's entries with ones that have this person at the items attended, and anyone else as before.

    `displaced` has whoever takes the seat for an item that this person gives up. No entry is kept for anyone `without`.
    """
    entries = list_entries(tx, meeting.meeting.id, change.seat or change.person)
    entries = [entry for entry in entries if entry.person not in without]
    later = [entry for entry in entries if ONWARDS in timeline.items and entry.at > timeline.moments[-1][0]]
    member = meeting.holders.get(change.seat) or change.person
    made_room = find_made_room(entries, member)
    recorded = {
        item: _Occupant(entry.person, entry.state, is_beside_member=entry.id in made_room)
        for item, entry in timeline.map_occupants(entries).items()
    }
    occupants = _correct_occupants(tx, recorded, change, member, attended)
    occupants |= {item: _Occupant(entry.person, entry.state) for item, entry in displaced.items()}
    is_last = _came_last(tx, meeting, timeline, change, attended)
    if _is_without_items(change, attended) and not is_last:
        opener: _Occupant | None = _Occupant(change.person, change.state)
    else:
        opener = _find_opener(tx, meeting, timeline, change, entries)
    rows = [(member, _find_reply(entries, change, member), timeline.began - JUST_AFTER)]
    rows += _list_movements(timeline, opener, occupants, member, _list_missed_answers(tx, timeline, entries, occupants))
    if is_last:
        rows.append((member, PresenceState.PRESENT, timeline.moments[-1][0] + JUST_AFTER))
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
        tx.add(entry)
    for entry in later:
        tx.add(replace(entry, id=tx.new_id(), correction=correction.id))
    who = {"person": change.person} if tx.person(change.person) else {"guest": tx.text(change.person)}
    data = {"meeting": meeting.meeting.id, "correction": correction.id, "of_seat": change.seat, **who}
    is_filled = bool(occupants) or opener is not None or is_last
    data_of_seat = {"state": change.state.value, "missed": list(change.missed), "attended": is_filled}
    tx.log(meeting.body.id, "slack:meeting:presence-corrected", data | data_of_seat)


def _is_without_items(change: AttendanceChange, attended: Collection[str]) -> bool:
    """Return whether a change has someone at the meeting, but for none of its business."""
    return change.state in ARRIVED and not attended and change.has_left is not False


def _find_opener(
    tx: Transaction, meeting: MeetingFacts, timeline: Timeline, change: AttendanceChange, entries: Sequence[Presence]
) -> _Occupant | None:
    """Return anyone else who had the seat at the meeting, but only before its first item of business."""
    occupants = {entry.person for entry in timeline.map_occupants(entries).values()}
    made_room = find_made_room(entries, meeting.holders.get(change.seat) or "")
    for entry, ending in pairwise(entries):
        is_other = entry.person not in (change.person, *occupants) and entry.state in ARRIVED
        is_early = ending.at <= timeline.moments[0][0] and ending.id not in made_room
        if is_other and is_early and (entry.seat, entry.person) in find_attenders(tx, meeting.meeting.id):
            return _Occupant(entry.person, entry.state)
    return None


def _came_last(
    tx: Transaction, meeting: MeetingFacts, timeline: Timeline, change: AttendanceChange, attended: Collection[str]
) -> bool:
    """Return whether a seat's member took over from a deputy only after the last item of a meeting that is over."""
    member = meeting.holders.get(change.seat)
    if member is None or ONWARDS in timeline.items:
        return False
    stays = [stay for stay in load_attendance(tx, meeting.meeting.id).stays if stay.seat == change.seat]
    arrival = next((stay.since for stay in stays if stay.person == member), None)
    if arrival is None or not stays[0].is_deputy:
        return False
    return _is_without_items(change, attended) if change.person == member else arrival > timeline.moments[-1][0]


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


def _list_missed_answers(
    tx: Transaction, timeline: Timeline, entries: Sequence[Presence], occupants: Collection[str]
) -> list[datetime]:
    """Return the moments at which a seat stays empty, because it was filled for only one of a ratification's answers.

    Adding the item before or after such a moment says that the person came earlier, or left later.
    """
    recorded, missed = timeline.map_occupants(entries), []
    for index, (at, name) in enumerate(timeline.moments):
        latest = next((entry for entry in reversed(entries) if entry.at <= at), None)
        if name not in recorded or (latest is not None and latest.state in ARRIVED):
            continue
        nearby = (other for _, other in timeline.moments[max(index - 1, 0) : index + 2])
        is_extended = any(other in occupants and other not in recorded for other in nearby)
        if not is_extended and (item := tx.item(name)) is not None and item.kind is ItemKind.RATIFICATION:
            missed.append(at)
    return missed


def _list_movements(
    timeline: Timeline,
    opener: _Occupant | None,
    occupants: Mapping[str, _Occupant],
    member: str,
    missed: Collection[datetime],
) -> Iterator[tuple[str, PresenceState, datetime]]:
    """Yield the arrivals and departures that give a seat these occupants, as the meeting would have recorded them."""
    current, since = opener, timeline.began
    if opener is not None:
        yield opener.person, opener.state, since
        since = timeline.opened + JUST_AFTER
    for at, item in timeline.moments:
        occupant = None if at in missed else occupants.get(item)
        if occupant != current:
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
