"""When a meeting took each item. The minutes follow this order, and date arrivals and departures by it."""

from __future__ import annotations

from dataclasses import dataclass
from itertools import groupby
from typing import TYPE_CHECKING

from bot.services.matters.labels import get_sort_key, list_headings
from bot.services.people.item_times import list_item_times
from storage.facts import ItemState

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence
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
    """List when each motion was put and decided, and when each other item was finished, in the order of business.

    Moving past a line such as a section title is not business.
    """
    began = brief.sitting.began_at or brief.meeting.held_at
    moments = sorted(
        Moment(at, number, is_vote_open)
        for number, entry in brief.agenda
        if entry.item.note or not brief.follows_heading(entry)
        for at, is_vote_open in list_item_times(entry.item, [put.decision for put in entry.put], began)
    )
    numbers = {entry.item.id: number for number, entry in brief.agenda}
    corrected = [numbers[item] for item in (brief.sitting.taken_order or "").split() if item in numbers]
    # The items that a corrected order lists change places among themselves.
    in_order = iter(
        sorted((row for row in moments if row.number in corrected), key=lambda row: corrected.index(row.number))
    )
    return [next(in_order) if moment.number in corrected else moment for moment in moments]


def list_untimed(earlier: int, later: int | None, brief: MeetingBrief) -> list[int]:
    """List the items that were dealt with between two others, or after one, and have no time of their own.

    The record does not show whether someone who arrived or left in between was there for them. The headings and
    parts that were finished with those two items are left out.
    """
    taken = dict(sort_as_taken(brief.agenda, brief))
    order, timed = list(taken), {moment.number for moment in list_moments(brief)}
    headings = {entry.item.id: entry.item.heading for entry in taken.values()}
    ends = {taken[number].item.id for number in (earlier, later) if number is not None}
    above = {heading for item in ends for heading in list_headings(item, headings)}
    between = order[order.index(earlier) + 1 : None if later is None else order.index(later)]
    untimed = ((number, taken[number].item) for number in between if number not in timed)
    return [
        number
        for number, item in untimed
        if item.state is ItemState.DONE and item.settled_at is None
        if item.id not in above and ends.isdisjoint(list_headings(item.id, headings))
    ]


def sort_as_taken(items: Sequence[tuple[int, ItemBrief]], brief: MeetingBrief) -> list[tuple[int, ItemBrief]]:
    """Return numbered items in the order in which they were first taken.

    A heading with no motion comes before its parts. An item with no time, such as one that was not reached, goes where
    it best fits the agenda's order. A part with no time stays after the line above it.
    """
    by_number = dict(items)
    order = list(dict.fromkeys(moment.number for moment in list_moments(brief) if moment.number in by_number))
    mains = _map_main_items(items)
    for number, entry in reversed(items):
        own = (
            at for at, other in enumerate(order) if other == number or by_number[other].item.heading == entry.item.id
        )
        first = next((at for at in own if mains[order[at]] == mains[number]), None)
        if first is not None and not entry.put:
            order = [other for other in order if other != number]
            order.insert(first, number)
    above = 0
    for number in by_number:
        if number not in order:
            order.insert(
                _find_place(number, order, mains) if mains[number] == number else order.index(above) + 1, number
            )
        above = number
    return [(number, by_number[number]) for number in order]


def place_part_two(items: Sequence[tuple[int, ItemBrief]], brief: MeetingBrief) -> list[tuple[int, ItemBrief]]:
    """Move each confidential item that was left until later back to where its number belongs. Part I only cites it."""
    labels = brief.labels
    keys = {ident: get_sort_key(label.cited) if label.is_numbered else () for ident, label in labels.items()}
    placed: list[tuple[int, ItemBrief]] = []
    for number, entry in items:
        key, at = keys[entry.item.id], len(placed)
        earlier = [keys[other.item.id] for _, other in placed]
        if entry.confidential is not None and key and any(other > key for other in earlier):
            before = max((other for other in earlier if other and other <= key), default=None)
            start = 0 if before is None else earlier.index(before) + 1
            at = next((place for place in range(start, len(placed)) if earlier[place]), at)
        placed.insert(at, (number, entry))
    return placed


def _map_main_items(items: Sequence[tuple[int, ItemBrief]]) -> dict[int, int]:
    """Map each item's number to that of the main item that it is listed under, or else to itself."""
    mains: dict[int, int] = {}
    group: dict[str, int] = {}
    for number, entry in items:
        if entry.item.heading not in group:
            group = {}
        mains[number] = group[entry.item.id] = group.get(entry.item.heading or "", number)
    return mains


def _find_place(number: int, order: Sequence[int], mains: Mapping[int, int]) -> int:
    """Return the index with the fewest main items on the wrong side of this one. Of equals, follow the closest."""
    places = [(0, 0, 0)]
    misplaced = index = 0
    for main, group in groupby(mains[other] for other in order):
        misplaced += 1 if main > number else -1
        index += len(list(group))
        places.append((misplaced, -main, index))
    return min(places)[2]
