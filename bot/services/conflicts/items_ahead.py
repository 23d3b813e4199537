"""The agenda items on which somebody can still declare a conflict, for which seat, and who rules on it."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import TYPE_CHECKING

from bot.services.agenda.declarations import seat_at
from bot.services.agenda.items import too_late
from bot.services.common.roles import Phase
from bot.services.common.visibility import Shown, can_see
from bot.services.people.at_meeting import load_meeting, out_of_phase
from bot.services.people.confidence import item_told
from bot.services.people.in_body import bodies_for
from bot.services.people.looking_at_meetings import seen_at
from bot.services.people.meeting_facts import MeetingFacts
from storage.facts import Act, ItemKind, SittingState

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator

    from storage.facts import AgendaItem, Body
    from storage.transaction import Transaction

DECIDED = frozenset({ItemKind.MATTER, ItemKind.RATIFICATION})
"""What a meeting decides on."""
A_DAY = timedelta(days=1)
A_MONTH = timedelta(days=31)
"""No meeting goes on for longer."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ItemsQuery:
    """The items of one meeting, of the body that meets in `channel`, or else of all the bodies of whoever asks."""

    act: Act
    meeting: str = ""
    channel: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class ItemToDeclareOn:
    item: str
    title: str
    held_at: datetime
    zone: str
    now: bool = False
    """It is being taken."""
    ratifies: bool = False
    body: str = ""
    """What the body is called whose agenda it stands on."""
    own_ruling: bool = False
    """Members say themselves whether they vote on it."""
    meeting: str = ""
    body_id: str = ""
    confidential: bool = False


def items_to_declare_on(tx: Transaction, query: ItemsQuery) -> tuple[ItemToDeclareOn, ...]:
    """The matters on the agendas of meetings that are not over, the next meeting's first.

    Only for somebody with a seat there, or who acts in one, and sees the agenda.
    """
    person = query.act.person
    one = tx.meeting(query.meeting) if query.meeting else None
    own = tx.body(one.body) if one else None
    here = tx.body_in_channel(query.channel) if query.channel else None
    bodies = (own,) if own else (here,) if here else bodies_for(tx, person)
    return tuple(
        item for item in list_items(tx, person, bodies, query.channel) if one is None or item.meeting == one.id
    )


def list_items(tx: Transaction, person: str, bodies: Iterable[Body], channel: str) -> tuple[ItemToDeclareOn, ...]:
    """List the items in these committees on which the person can declare an interest, the next meeting's first."""
    return tuple(
        ItemToDeclareOn(
            item=item.id,
            title=item_told(tx, item, person).title,
            held_at=house.meeting.held_at,
            zone=house.meeting.zone,
            body=house.body.name,
            own_ruling=house.terms.conflicts.members_decide,
            ratifies=item.kind is ItemKind.RATIFICATION,
            now=house.sitting.state is SittingState.SITTING and house.sitting.item == item.id,
            meeting=house.meeting.id,
            body_id=house.body.id,
            confidential=item.confidential is not None,
        )
        for house, item in open_items(tx, bodies)
        if _may_declare(tx, house, person, channel)
    )


def _may_declare(tx: Transaction, house: MeetingFacts, person: str, channel: str) -> bool:
    return can_see(Shown.AGENDA, seen_at(tx, house, person, channel)) and seat_at(tx, house, person) is not None


def open_items(tx: Transaction, bodies: Iterable[Body]) -> Iterator[tuple[MeetingFacts, AgendaItem]]:
    """The matters that are still to be taken or ratified, with their meetings, the earliest meeting first."""
    now = tx.now()
    meetings = [meeting for body in bodies for meeting in tx.meetings(body.id, after=now - A_MONTH)]
    for meeting in sorted(meetings, key=lambda m: (m.held_at, m.id)):
        house = load_meeting(tx, meeting.id, lock=False)
        if house is None or not _lies_ahead(house, now):
            continue
        for item in tx.items(meeting.id):
            if item.kind in DECIDED and too_late(house, item) is None:
                yield house, item


def _lies_ahead(house: MeetingFacts, now: datetime) -> bool:
    """Whether a meeting is on, or comes; one that nobody began is over a day later."""
    if out_of_phase(house, Phase.OPEN) is not None:
        return False
    return house.sitting.state is SittingState.SITTING or house.meeting.held_at > now - A_DAY
