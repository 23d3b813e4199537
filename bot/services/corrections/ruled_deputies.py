"""Seat or unseat the deputy who votes instead of a member, when a correction changes the ruling or who chaired."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.alternates.seat_returns import is_replaced
from bot.services.corrections.attendance import add_attending, replace_cover
from bot.services.corrections.displaced import can_vote_instead, map_ruled_cover
from bot.services.corrections.timeline import ONWARDS, find_made_room, list_entries, list_history
from bot.services.matters.headings import add_related
from bot.services.people.recusals import find_replaced_at
from bot.services.record.ratification_roll import list_named_deputies
from storage.facts import PresenceState
from storage.facts.record_corrections import AttendanceChange, ChairChange, InterestChange

if TYPE_CHECKING:
    from collections.abc import Collection, Sequence

    from bot.services.corrections.timeline import Timeline
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts.record_corrections import RecordCorrection
    from storage.transaction import Transaction

Replacements = dict[tuple[str, str], set[str]]
"""The deputies who may vote instead, for each (member, item) on which a ruling allows that."""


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
    entries = list_entries(tx, meeting.meeting.id, line.seat)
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
