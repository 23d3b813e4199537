"""Read who was at each item of a meeting, and read and correct who chaired it."""

from __future__ import annotations

from dataclasses import dataclass, replace
from itertools import pairwise
from typing import TYPE_CHECKING

from bot.services.agenda.order import is_listed
from bot.services.corrections.early_answers import place_early_answers
from bot.services.people.at_meeting import JUST_AFTER
from bot.services.people.item_times import list_item_times
from bot.services.people.stays import ARRIVED
from bot.services.record.outcomes import list_motions
from storage.facts import ItemKind, ItemState, Presence, PresenceState, Sitting
from storage.facts.around_meetings import Chairing
from storage.facts.meetings import StandingItem

if TYPE_CHECKING:
    from collections.abc import Collection, Mapping, Sequence
    from datetime import datetime

    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import AgendaItem
    from storage.facts.record_corrections import ChairChange, RecordCorrection
    from storage.transaction import Transaction

ONWARDS = "onwards"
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

    def add_items(self, times: Mapping[str, datetime]) -> Timeline:
        """Return the timeline with these items at these times, and at no others."""
        others = [(at, item) for at, item in self.moments if item not in times]
        moments = sorted((*others, *((at, item) for item, at in times.items())), key=lambda moment: moment[0])
        return replace(self, moments=tuple(moments))

    def stop_at(self, moment: datetime) -> Timeline:
        """Return the timeline as it was at a moment during the meeting, followed by the time from then on."""
        past = [(at, item) for at, item in self.moments if at <= moment] or [(self.began, "")]
        return replace(self, moments=(*past, (max(moment, past[-1][0] + JUST_AFTER), ONWARDS)))

    def map_occupants(self, entries: Sequence[Presence]) -> dict[str, Presence]:
        """Return, by item, the arrival of the last person who was in one seat for any of it."""
        occupants = {}
        for at, item in self.moments:
            latest = next((entry for entry in reversed(entries) if entry.at <= at), None)
            if latest is not None and latest.state in ARRIVED:
                occupants[item] = latest
        return occupants

    def map_attended(self, history: Sequence[Presence], person: str) -> dict[str, list[str]]:
        """Return the items for which a person had each seat or place."""
        attended = {}
        for seat in dict.fromkeys(entry.seat for entry in history if entry.person == person):
            occupants = self.map_occupants([row for row in history if (row.seat or row.person) == (seat or person)])
            attended[seat] = [item for item, entry in occupants.items() if entry.person == person]
        return attended


def load_timeline(tx: Transaction, meeting: MeetingFacts) -> Timeline:
    began = meeting.sitting.began_at or meeting.meeting.held_at
    items = list(filter(is_listed, tx.items(meeting.meeting.id)))
    opening = [item for item in items if item.kind is ItemKind.DECLARATIONS or item.standing == StandingItem.WELCOME]
    moments = [
        (at, item.place, item.id) for item in items if item not in opening for at in _list_times(tx, item, began)
    ]
    moments += [(at, item.place, item.id) for item, at in place_early_answers(tx, meeting)]
    closed = meeting.sitting.closed_at or max((at for at, _, _ in moments), default=began)
    in_order = tuple((min(at, closed), item) for at, _, item in sorted(moments)) or ((closed, ""),)
    return Timeline(began, in_order, tuple(item.settled_at for item in opening if item.settled_at))


def _list_times(tx: Transaction, item: AgendaItem, began: datetime) -> list[datetime]:
    """Each answer on a ratification that a correction has set aside keeps its place, even if the item is unfinished."""
    answers = tx.set_aside_answers(item.decision, item.meeting) if item.kind is ItemKind.RATIFICATION else ()
    times = [answer.at for answer in answers if answer.at >= began]
    if times and item.state is not ItemState.DONE:
        return times
    return [*times, *(at for at, _ in list_item_times(item, list_motions(tx, item), began))]


def list_history(tx: Transaction, meeting: str, *, without: Collection[str] = ()) -> Sequence[Presence]:
    """Return every attendance entry that no correction has replaced, including replies and ticks that were undone.

    `without` has corrections to treat as if they had not been made.
    """
    return tx.comings(meeting, without=without)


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
        tx.add(chairing)
    if not change.items:
        tx.update(Sitting, meeting.meeting.id, presiding=change.seat)
    data = {"meeting": meeting.meeting.id, "correction": correction.id, "presiding": change.seat}
    tx.log(meeting.body.id, "slack:meeting:presiding-corrected", {**data, "items": list(change.items)})


def find_chair(tx: Transaction, meeting: str, item: str, at: datetime) -> str | None:
    """Return the person who was in the chair for an item at a moment, or None if they were not present."""
    hand_over, sitting = tx.item_chairs(meeting, at).get(item), tx.sitting(meeting)
    seat = hand_over.seat if hand_over else tx.presided(meeting, at) or (sitting.presiding if sitting else "")
    return tx.present_seats(meeting, until=at).get(seat)
