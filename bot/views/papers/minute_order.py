"""When a meeting took each item. The minutes follow this order, and date arrivals and departures by it."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from collections.abc import Iterator, Sequence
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
    """List when each motion was put and decided, and when each other item was finished, earliest first."""
    began = brief.sitting.began_at or brief.meeting.held_at
    return sorted(moment for number, entry in brief.agenda for moment in _list_item_moments(number, entry, began))


def _list_item_moments(number: int, entry: ItemBrief, began: datetime) -> Iterator[Moment]:
    """An item with a motion goes by its votes, because it may not be marked as finished until the meeting closes."""
    motions = [put.decision for put in entry.put]
    for motion in motions:
        yield Moment(motion.opened_at, number, is_vote_open=True)
        if motion.closed_at is not None:
            yield Moment(motion.closed_at, number)
    finished = (entry.item.first_settled_at, None if motions else entry.item.settled_at)
    first = next((at for at in finished if at is not None and at >= began), None)
    if first is not None and all(first < motion.opened_at for motion in motions):
        yield Moment(first, number)


def sort_as_taken(items: Sequence[tuple[int, ItemBrief]], brief: MeetingBrief) -> list[tuple[int, ItemBrief]]:
    """Return numbered items in the order in which they were first taken. One that was not reached keeps its place."""
    by_number = dict(items)
    taken = dict.fromkeys(moment.number for moment in list_moments(brief) if moment.number in by_number)
    in_order = iter(taken)
    numbers = [next(in_order) if number in taken else number for number in by_number]
    return [(number, by_number[number]) for number in numbers]
