"""Read and correct who was at each item of a meeting, and who chaired it."""

from __future__ import annotations

from dataclasses import dataclass, replace
from itertools import pairwise
from typing import TYPE_CHECKING

from bot.rules.facts.record import Ruling
from bot.services.agenda.order import is_listed
from bot.services.corrections.early_answers import place_early_answers
from bot.services.matters.shared_interests import list_item_interests
from bot.services.people.at_meeting import JUST_AFTER
from bot.services.people.item_times import list_item_times
from bot.services.people.stays import ARRIVED, NOT_THERE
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
        return Timeline(self.began, (*past, (max(moment, past[-1][0] + JUST_AFTER), _ONWARDS)))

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
    moments = [
        (at, item.place, item.id)
        for item in tx.items(meeting.meeting.id)
        if is_listed(item) and item.kind is not ItemKind.DECLARATIONS and item.standing != StandingItem.WELCOME
        for at, _ in list_item_times(item, list_motions(tx, item), began)
    ]
    moments += [(at, item.place, item.id) for item, at in place_early_answers(tx, meeting)]
    closed = meeting.sitting.closed_at or max((at for at, _, _ in moments), default=began)
    return Timeline(began, tuple((min(at, closed), item) for at, _, item in sorted(moments)) or ((closed, ""),))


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
    """Replace a seat's entries with ones that have this person where the change says, and anyone else as before."""
    entries = list_entries(tx, meeting.meeting.id, change.seat or change.person)
    missed = set(change.missed)
    later: list[Presence] = []
    if (made_at := _find_moment_made(tx, meeting, timeline, correction)) is not None:
        timeline = timeline.stop_at(made_at)
        later = [entry for entry in entries if entry.at > timeline.moments[-1][0]]
        if change.has_left or (change.has_left is None and timeline.moments[-2][1] in missed):
            missed.add(_ONWARDS)
    member = meeting.holders.get(change.seat) or change.person
    attended = [item for item in timeline.items if item not in missed and change.state in ARRIVED]
    made_room = find_made_room(entries, member)
    recorded = {
        item: _Occupant(entry.person, entry.state, is_beside_member=entry.id in made_room)
        for item, entry in timeline.map_occupants(entries).items()
    }
    occupants = _correct_occupants(tx, recorded, change, member, attended)
    rows = [
        (member, _find_reply(entries, change, member), timeline.began - JUST_AFTER),
        *_list_movements(timeline, occupants, member),
    ]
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
    data_of_seat = {"state": change.state.value, "missed": list(change.missed), "attended": bool(occupants)}
    tx.log(meeting.body.id, "slack:meeting:presence-corrected", data | data_of_seat)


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
        elif was.is_beside_member or (member in (was.person, change.person) and _is_replaced(tx, item, member)):
            deputy = was if change.person == member else occupants[item]
            occupants[item] = replace(deputy, is_beside_member=True)
    return occupants


def _is_replaced(tx: Transaction, item_id: str, member: str) -> bool:
    item = tx.item(item_id)
    interests = list_item_interests(tx, item) if item else ()
    return any(entry.declared_by == member and entry.ruling is Ruling.SEND_ALTERNATE for entry in interests)


def _list_movements(
    timeline: Timeline, occupants: Mapping[str, _Occupant], member: str
) -> Iterator[tuple[str, PresenceState, datetime]]:
    """Yield the arrivals and departures that give a seat these occupants, as the meeting would have recorded them."""
    current, since = None, timeline.began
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
