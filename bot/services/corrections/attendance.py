"""Correct who was at each item of a meeting, and seat or unseat the deputies whom that affects."""

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from itertools import pairwise, takewhile

from bot.services.alternates.at_meetings import follow_rulings, is_replaced, may_vote_instead
from bot.services.corrections.meeting_record import (
    ONWARDS,
    Edits,
    Timeline,
    find_chair,
    find_made_room,
    list_attendance_entries,
    list_closed_motions,
    list_history,
)
from bot.services.corrections.ratifications import Question
from bot.services.decisions.late_departures import store_departures
from bot.services.matters.headings import add_related
from bot.services.matters.interests import list_item_interests
from bot.services.participants.attendance import ARRIVED, NOT_THERE, find_attenders, load_attendance, was_real_stay
from bot.services.participants.meeting_facts import MeetingFacts
from bot.services.participants.meeting_roles import JUST_AFTER
from bot.services.participants.recusals import find_replaced_at
from bot.services.results.roll import list_named_deputies
from storage.facts import ItemKind, Presence, PresenceState
from storage.facts.record_corrections import (
    AttendanceChange,
    ChairChange,
    CorrectionState,
    DepartureChange,
    InterestChange,
    RecordCorrection,
)
from storage.transaction import Transaction

Replacements = dict[tuple[str, str], set[str]]
"""The deputies who may vote instead, for each (member, item) on which a ruling allows that."""


def is_cover(meeting: MeetingFacts, seat: str, person: str) -> bool:
    """Return whether a person would be in this seat as a deputy."""
    return meeting.holders.get(seat) not in (None, person)


def list_other_cover(
    meeting: MeetingFacts, change: AttendanceChange, places: Mapping[str, Sequence[str]], attended: Collection[str]
) -> list[str]:
    """Return the other seats in which a deputy already acts on any of these items. No one acts in two at once."""
    return [
        seat
        for seat, items in places.items()
        if seat != change.seat and is_cover(meeting, seat, change.person) and not set(items).isdisjoint(attended)
    ]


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
    """Return the items on which someone now deputises, for each other seat that a change to one line affects."""
    if is_cover(meeting, change.seat, change.person):
        others = list_other_cover(meeting, change, before, attended)
        return {seat: [item for item in before[seat] if item not in attended] for seat in others}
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
    entries = list_attendance_entries(tx, meeting.meeting.id, change.seat or change.person)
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


def map_replacements(
    tx: Transaction, meeting: MeetingFacts, timeline: Timeline, corrections: Sequence[RecordCorrection]
) -> Replacements:
    """Read the record as it stands. The result is empty if none of these corrections could change it."""
    if not any(isinstance(row.change, InterestChange | ChairChange) for row in corrections):
        return {}
    replacements = {}
    for member in find_replaced_at(tx, meeting.meeting.id):
        deputies = [who for seat, who in list_named_deputies(tx, meeting) if meeting.holders.get(seat) == member]
        for item in timeline.items:
            if is_replaced(tx, item, member):
                able = (deputy for deputy in deputies if can_vote_instead(tx, timeline, item, member, deputy))
                replacements[member, item] = set(able)
    return replacements


def follow_corrected_rulings(
    tx: Transaction,
    meeting: MeetingFacts,
    timeline: Timeline,
    before: Replacements,
    corrections: Sequence[RecordCorrection],
) -> list[tuple[str, str]]:
    """Give each seat to whoever would have had it at the meeting. Return each (seat, person) who gains one."""
    after = map_replacements(tx, meeting, timeline, corrections)
    if not (before or after):
        return []
    changes = (row.change for row in corrections if isinstance(row.change, InterestChange))
    items = tx.items(meeting.meeting.id)
    corrected = {(change.person, item) for change in changes for item in add_related(items, [change.item])}
    gained = {key for key, able in after.items() if key in corrected or able - before.get(key, able)}
    lost = corrected & (before.keys() - after.keys())
    # This keeps whatever happened to the seat after the last item, such as a departure.
    timeline = timeline.stop_at(max(meeting.sitting.closed_at or tx.now(), timeline.moments[-1][0]))
    seated = []
    for seat, member in meeting.holders.items():
        if member is None:
            continue
        line = AttendanceChange(seat=seat, person=member, state=PresenceState.PRESENT)
        if ended := {item for who, item in lost if who == member}:
            seated += _unseat(tx, meeting, timeline, line, corrections[-1], items=ended)
        if begun := {item for who, item in gained if who == member}:
            seated += _seat(tx, meeting, timeline, line, corrections[-1], items=begun)
    return seated


def _map_beside(tx: Transaction, meeting: MeetingFacts, timeline: Timeline, line: AttendanceChange) -> dict[str, str]:
    """Return, by item, the deputy who had a member's seat while the member was still at the meeting."""
    entries = list_attendance_entries(tx, meeting.meeting.id, line.seat)
    made_room = find_made_room(entries, line.person)
    return {item: entry.person for item, entry in timeline.map_occupants(entries).items() if entry.id in made_room}


def _list_covered(tx: Transaction, meeting: MeetingFacts, timeline: Timeline, line: AttendanceChange) -> list[str]:
    return timeline.map_attended(list_history(tx, meeting.meeting.id), line.person).get(line.seat, [])


def _seat(
    tx: Transaction,
    meeting: MeetingFacts,
    timeline: Timeline,
    member: AttendanceChange,
    correction: RecordCorrection,
    *,
    items: Collection[str],
) -> list[tuple[str, str]]:
    ruled = map_ruled_cover(tx, meeting, timeline, member, items)
    cover = {(seat, deputy): covered for (seat, deputy), covered in ruled.items() if seat == member.seat}
    for item, deputy in _map_beside(tx, meeting, timeline, member).items():
        seated = (tx.present_seats(meeting.meeting.id, until=at) for at, other in timeline.moments if other == item)
        # The deputy may have taken over only part of the way through the item.
        if item in items and any(there.get(member.seat) == member.person for there in seated):
            line = AttendanceChange(seat=member.seat, person=deputy, state=PresenceState.ACTING)
            cover.setdefault((member.seat, deputy), _list_covered(tx, meeting, timeline, line))
    for (seat, deputy), covered in cover.items():
        line = AttendanceChange(seat=seat, person=deputy, state=PresenceState.ACTING)
        replace_cover(tx, meeting, timeline, line, correction, items=covered)
    return list(cover)


def _unseat(
    tx: Transaction,
    meeting: MeetingFacts,
    timeline: Timeline,
    member: AttendanceChange,
    correction: RecordCorrection,
    *,
    items: Collection[str],
) -> list[tuple[str, str]]:
    if (meeting.sitting.item or timeline.moments[-2][1]) in items:
        items = {*items, ONWARDS}
    beside = {item: who for item, who in _map_beside(tx, meeting, timeline, member).items() if item in items}
    for deputy in dict.fromkeys(beside.values()):
        line = AttendanceChange(seat=member.seat, person=deputy, state=PresenceState.ACTING)
        ended = [item for item, who in beside.items() if who == deputy]
        kept = [item for item in _list_covered(tx, meeting, timeline, line) if item not in ended]
        add_attending(tx, meeting, timeline, deputy, correction, items=ended)
        replace_cover(tx, meeting, timeline, line, correction, items=kept)
    return [(member.seat, member.person)] if beside else []


def correct_members(  # noqa: PLR0917 - one case of applying a correction
    tx: Transaction,
    meeting: MeetingFacts,
    timeline: Timeline,
    change: DepartureChange,
    correction: RecordCorrection,
    edits: Mapping[str, Edits],
) -> None:
    for seat in dict.fromkeys(line.seat for line in change.removed):
        remove_from_seat(tx, meeting, timeline, [line for line in change.removed if line.seat == seat], correction)
    for line in change.added:
        correct_attendance(tx, meeting, timeline, line, correction)
    for vote in change.added_votes:
        edits[vote.decision].votes[vote.seat] = vote.choice
    for motion in list_closed_motions(tx, meeting.meeting.id):
        store_departures(tx, motion, change.departures)


def with_recorded_members(question: Question, corrections: Sequence[RecordCorrection]) -> Question:
    """Return a ratification as it was before these corrections. Its roll already allows for a waiting departure."""
    vote = question.entered.vote if question.entered else None
    if vote is None or not any(isinstance(correction.change, DepartureChange) for correction in corrections):
        return question
    roll = replace(question.asked.vote, vacant=vote.vacant, doubled=vote.doubled)
    others = tuple(with_recorded_members(other, corrections) for other in question.others)
    return replace(question, asked=replace(question.asked, vote=roll), others=others)
