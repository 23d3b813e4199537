"""Read and correct who was at each item of a meeting, and who chaired it."""

from __future__ import annotations

from dataclasses import dataclass, replace
from itertools import pairwise
from typing import TYPE_CHECKING

from bot.services.agenda.order import is_listed
from bot.services.alternates.seat_returns import is_replaced
from bot.services.corrections.early_answers import place_early_answers
from bot.services.people.at_meeting import JUST_AFTER
from bot.services.people.item_times import list_item_times
from bot.services.people.stays import ARRIVED, NOT_THERE, find_attenders
from bot.services.record.outcomes import list_motions
from storage.facts import ItemKind, Presence, PresenceState
from storage.facts.around_meetings import Chairing
from storage.facts.meetings import StandingItem
from storage.facts.record_corrections import CorrectionState

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator, Mapping, Sequence
    from datetime import datetime

    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts.record_corrections import AttendanceChange, ChairChange, RecordCorrection
    from storage.transaction import Transaction

_ONWARDS = "onwards"
"""Takes the place of an item, for the rest of a meeting that was corrected while it was open."""


@dataclass(frozen=True, slots=True)
class Timeline:
    """The moments at which a meeting was on each item, earliest first.

    The welcome and the declarations are left out, because the attendance list is still being ticked during them.
    """

    began: datetime
    moments: tuple[tuple[datetime, str], ...]
    opening: tuple[datetime, ...] = ()
    """When the welcome and the declarations were finished."""

    @property
    def opened(self) -> datetime:
        """The end of the opening items that came before any business."""
        return max((at for at in self.opening if self.began < at < self.moments[0][0]), default=self.began)

    @property
    def items(self) -> tuple[str, ...]:
        return tuple(dict.fromkeys(item for _, item in self.moments))

    def find_start(self, item: str) -> datetime:
        """Return a time that is after the earlier items, and no later than anything under this one."""
        index = next((index for index, (_, other) in enumerate(self.moments) if other == item), 0)
        return min(self.moments[index - 1][0] + JUST_AFTER, self.moments[index][0]) if index else self.began

    def stop_at(self, moment: datetime) -> Timeline:
        """Return the timeline as it was at a moment during the meeting, followed by the time from then on."""
        past = [(at, item) for at, item in self.moments if at <= moment] or [(self.began, "")]
        return replace(self, moments=(*past, (max(moment, past[-1][0] + JUST_AFTER), _ONWARDS)))

    def map_occupants(self, entries: Sequence[Presence]) -> dict[str, Presence]:
        """Return, by item, the arrival of the last person who was in one seat for any of it."""
        occupants = {}
        for at, item in self.moments:
            latest = next((entry for entry in reversed(entries) if entry.at <= at), None)
            if latest is not None and latest.state in ARRIVED:
                occupants[item] = latest
        return occupants


@dataclass(frozen=True, slots=True)
class _Occupant:
    person: str
    state: PresenceState
    is_beside_member: bool = False
    """They are a deputy who votes instead of a member who is still at the meeting."""


def load_timeline(tx: Transaction, meeting: MeetingFacts) -> Timeline:
    began = meeting.sitting.began_at or meeting.meeting.held_at
    items = list(filter(is_listed, tx.items(meeting.meeting.id)))
    opening = [item for item in items if item.kind is ItemKind.DECLARATIONS or item.standing == StandingItem.WELCOME]
    moments = [
        (at, item.place, item.id)
        for item in items
        if item not in opening
        for at, _ in list_item_times(item, list_motions(tx, item), began)
    ]
    moments += [(at, item.place, item.id) for item, at in place_early_answers(tx, meeting)]
    closed = meeting.sitting.closed_at or max((at for at, _, _ in moments), default=began)
    in_order = tuple((min(at, closed), item) for at, _, item in sorted(moments)) or ((closed, ""),)
    return Timeline(began, in_order, tuple(item.settled_at for item in opening if item.settled_at))


def list_history(tx: Transaction, meeting: str) -> Sequence[Presence]:
    """Return every attendance entry that no correction has replaced, including replies and ticks that were undone."""
    return tx.comings(meeting)


def list_entries(tx: Transaction, meeting: str, place: str) -> list[Presence]:
    """Return the attendance entries for a seat, an attendee's place or a guest."""
    return [entry for entry in list_history(tx, meeting) if (entry.seat or entry.person) == place]


def find_made_room(entries: Sequence[Presence], member: str) -> set[str]:
    """Return the IDs of the entries in which a deputy took the seat of a member who had not left."""
    return {
        entry.id
        for before, entry in pairwise(entries)
        if (before.person, before.state, entry.state) == (member, PresenceState.PRESENT, PresenceState.ACTING)
    }


def correct_attendance(
    tx: Transaction, meeting: MeetingFacts, timeline: Timeline, change: AttendanceChange, correction: RecordCorrection
) -> None:
    """Put a person where the change says. If it takes them away from an item, they did not deputise on it either."""
    missed = set(change.missed)
    if (made_at := _find_moment_made(tx, meeting, timeline, correction)) is not None:
        timeline = timeline.stop_at(made_at)
        if change.has_left or (change.has_left is None and timeline.moments[-2][1] in missed):
            missed.add(_ONWARDS)
    attended = [item for item in timeline.items if item not in missed and change.state in ARRIVED]
    before = _map_attended(tx, meeting, timeline, change.person)
    _replace_entries(tx, meeting, timeline, change, correction, attended=attended)
    covers = [seat for seat in before if meeting.holders.get(seat) not in (None, change.person)]
    away = set() if change.seat in covers else set(before.get(change.seat, ())).difference(attended)
    for seat in (seat for seat in covers if away.intersection(before[seat])):
        kept = [item for item in before[seat] if item not in away]
        state = PresenceState.ACTING if kept else PresenceState.EXPECTED
        others = tuple(item for item in timeline.items if kept and item not in (*kept, _ONWARDS))
        cover = replace(change, seat=seat, state=state, missed=others)
        _replace_entries(tx, meeting, timeline, cover, correction, attended=kept)


def _map_attended(tx: Transaction, meeting: MeetingFacts, timeline: Timeline, person: str) -> dict[str, list[str]]:
    """Return the items for which a person had each seat or place."""
    seats = dict.fromkeys(entry.seat for entry in list_history(tx, meeting.meeting.id) if entry.person == person)
    occupants = {seat: timeline.map_occupants(list_entries(tx, meeting.meeting.id, seat or person)) for seat in seats}
    return {seat: [item for item, entry in occupants[seat].items() if entry.person == person] for seat in seats}


def _replace_entries(
    tx: Transaction,
    meeting: MeetingFacts,
    timeline: Timeline,
    change: AttendanceChange,
    correction: RecordCorrection,
    *,
    attended: Collection[str],
) -> None:
    """Replace a seat's entries with ones that have this person at the items attended, and anyone else as before."""
    entries = list_entries(tx, meeting.meeting.id, change.seat or change.person)
    later = [entry for entry in entries if _ONWARDS in timeline.items and entry.at > timeline.moments[-1][0]]
    member = meeting.holders.get(change.seat) or change.person
    made_room = find_made_room(entries, member)
    recorded = {
        item: _Occupant(entry.person, entry.state, is_beside_member=entry.id in made_room)
        for item, entry in timeline.map_occupants(entries).items()
    }
    occupants = _correct_occupants(tx, recorded, change, member, attended)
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
    if current is not None and current.is_beside_member and _ONWARDS not in timeline.items:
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


def correct_chair(
    tx: Transaction, meeting: MeetingFacts, timeline: Timeline, change: ChairChange, correction: RecordCorrection
) -> None:
    for item in change.items or (None,):
        chairing = Chairing(
            team=tx.team,
            id=tx.new_id(),
            meeting=meeting.meeting.id,
            seat=change.seat,
            said_by=correction.author,
            at=timeline.began - JUST_AFTER if item is None else timeline.find_start(item),
            item=item,
        )
        tx.add_chairing(chairing)
    if not change.items:
        tx.update_sitting(meeting.meeting.id, presiding=change.seat)
    data = {"meeting": meeting.meeting.id, "correction": correction.id, "presiding": change.seat}
    tx.log(meeting.body.id, "slack:meeting:presiding-corrected", {**data, "items": list(change.items)})


def find_chair(tx: Transaction, meeting: str, item: str, at: datetime) -> str | None:
    """Return the person who was in the chair for an item at a moment, or None if they were not present."""
    hand_over, sitting = tx.item_chairs(meeting, at).get(item), tx.sitting(meeting)
    seat = hand_over.seat if hand_over else tx.presided(meeting, at) or (sitting.presiding if sitting else "")
    return tx.present_seats(meeting, until=at).get(seat)
