"""What only minutes tell of a meeting: who came late or left early, its actions by number, and when they meet next."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.services.people.room import THERE
from storage.facts import ItemState, PresenceState

if TYPE_CHECKING:
    from datetime import datetime

    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import ActionPoint, Meeting
    from storage.transaction import Transaction

ARRIVED = frozenset({*THERE, PresenceState.ATTENDING})


@dataclass(frozen=True, slots=True, kw_only=True)
class Minuted:
    """`came`, `left`: by seat, or by person without one, the number of the item from or after which it was so."""

    came: Mapping[str, int] = field(default_factory=dict)
    left: Mapping[str, int] = field(default_factory=dict)
    numbers: Mapping[str, str] = field(default_factory=dict)
    """By action: 27/4, the fourth of the year."""
    earlier: tuple[ActionPoint, ...] = ()
    """Actions of earlier meetings that were still open at the close."""
    next: Meeting | None = None


def minuted(tx: Transaction, house: MeetingFacts) -> Minuted:
    """Nothing of a meeting that is not closed."""
    closed = house.sitting.closed_at
    if closed is None:
        return Minuted()
    came, left = _times(tx, house)
    known = tx.actions(house.body.id)
    earlier = [
        one
        for one in known
        if one.meeting != house.meeting.id and one.entered_at < closed and (one.done_at is None or one.done_at > closed)
    ]
    return Minuted(
        came=came,
        left=left,
        numbers=numbered(known, house.terms.time_zone),
        earlier=tuple(sorted(earlier, key=lambda one: (one.due or "9999", one.entered_at))),
        next=next(iter(tx.meetings(house.body.id, after=house.meeting.held_at)), None),
    )


def numbered(actions: tuple[ActionPoint, ...], zone: str) -> dict[str, str]:
    """A number for each action of a body, counted from the beginning of its year; nothing ever changes it.

    None for those from before the body had Quorate.
    """
    said: dict[str, str] = {}
    count: dict[int, int] = {}
    for one in sorted((one for one in actions if not one.earlier), key=lambda one: (one.entered_at, one.id)):
        year = one.entered_at.astimezone(ZoneInfo(zone)).year % 100
        count[year] = count.get(year, 0) + 1
        said[one.id] = f"{year:02}/{count[year]}"
    return said


def _times(tx: Transaction, house: MeetingFacts) -> tuple[dict[str, int], dict[str, int]]:
    """From which item on somebody was there, who came after the first; and after which one they left."""
    began, closed = house.sitting.began_at, house.sitting.closed_at
    items = [one.settled_at for one in tx.items(house.meeting.id) if one.state is not ItemState.PROPOSED]
    first: dict[str, datetime] = {}
    gone: dict[str, datetime] = {}
    for one in tx.comings(house.meeting.id):
        who = one.seat or one.person
        if closed is not None and one.at > closed:
            continue
        gone.pop(who, None)
        if one.state in ARRIVED:
            first.setdefault(who, one.at)
        elif one.state is PresenceState.LEFT:
            gone[who] = one.at
    done = {who: _done_by(items, began, at) for who, at in first.items()}
    came = {who: number + 1 for who, number in done.items() if number}
    return came, {who: _done_by(items, began, at) for who, at in gone.items()}


def _done_by(items: list[datetime | None], began: datetime | None, at: datetime) -> int:
    """The number of the last item that the meeting had dealt with by a moment; 0 where there was none."""
    since = (number for number, done in enumerate(items, 1) if done and done <= at and (not began or done >= began))
    return max(since, default=0)
