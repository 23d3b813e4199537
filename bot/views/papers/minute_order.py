"""When a meeting took each item. The minutes follow this order, and date arrivals and departures by it."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.services.matters.headings import is_done_with_heading
from bot.services.people.item_times import list_item_times

if TYPE_CHECKING:
    from collections.abc import Sequence
    from datetime import datetime

    from bot.services.read_models.items import ItemBrief
    from bot.services.read_models.meeting import MeetingBrief


@dataclass(frozen=True, slots=True, order=True)
class Moment:
    """A point at which the meeting was on the item with this number."""

    at: datetime
    number: int
    is_vote_open: bool = False


def list_moments(brief: MeetingBrief) -> list[Moment]:
    """List when each motion was put and decided, and when each other item was finished, in the order of business."""
    began = brief.sitting.began_at or brief.meeting.held_at
    moments = sorted(
        Moment(at, number, is_vote_open)
        for number, entry in brief.agenda
        for at, is_vote_open in list_item_times(entry.item, [put.decision for put in entry.put], began)
    )
    numbers = {entry.item.id: number for number, entry in brief.agenda}
    corrected = [numbers[item] for item in (brief.sitting.taken_order or "").split() if item in numbers]
    # The items that a corrected order lists change places among themselves.
    in_order = iter(
        sorted((row for row in moments if row.number in corrected), key=lambda row: corrected.index(row.number))
    )
    return [next(in_order) if moment.number in corrected else moment for moment in moments]


def sort_as_taken(items: Sequence[tuple[int, ItemBrief]], brief: MeetingBrief) -> list[tuple[int, ItemBrief]]:
    """Return numbered items in the order in which they were first taken. One that was not reached keeps its place.

    A part that was finished with its heading stays after the line above it.
    """
    by_number = dict(items)
    taken = dict.fromkeys(moment.number for moment in list_moments(brief) if moment.number in by_number)
    in_order = iter(taken)
    groups: dict[int, list[int]] = {}
    for number, entry in items:
        if groups and number not in taken and is_done_with_heading(entry.item):
            groups[next(reversed(groups))].append(number)
        else:
            groups[number] = [number]
    firsts = [next(in_order) if number in taken else number for number in groups]
    return [(number, by_number[number]) for first in firsts for number in groups[first]]
