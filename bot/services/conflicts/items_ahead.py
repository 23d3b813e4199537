"""List the agenda items on which a person can still declare an interest."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import TYPE_CHECKING

from bot.services.agenda.declarations import seat_at
from bot.services.agenda.items import too_late
from bot.services.common.roles import Phase
from bot.services.common.visibility import Shown, can_see
from bot.services.matters.headings import has_business_ahead
from bot.services.matters.labels import label_items
from bot.services.people.at_meeting import load_meeting, out_of_phase
from bot.services.people.confidence import item_told
from bot.services.people.current_meeting import is_past
from bot.services.people.looking_at_meetings import seen_at
from bot.services.people.meeting_facts import MeetingFacts
from storage.facts import ItemKind, SittingState

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator

    from bot.rules.facts.findings import Finding
    from storage.facts import AgendaItem, Body
    from storage.transaction import Transaction

DECIDED = frozenset({ItemKind.MATTER, ItemKind.RATIFICATION})
"""The kinds of agenda item on which a meeting takes a decision."""
A_DAY = timedelta(days=1)
A_MONTH = timedelta(days=31)
"""How far back to look for meetings that are still in progress."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ItemToDeclareOn:
    item: str
    title: str
    held_at: datetime
    zone: str
    now: bool = False
    """Whether this is the current item of a meeting in progress."""
    ratifies: bool = False
    body: str = ""
    """The name of the body whose agenda has the item."""
    own_ruling: bool = False
    """Whether members with an interest decide for themselves if they vote."""
    meeting: str = ""
    body_id: str = ""
    confidential: bool = False


def list_items(tx: Transaction, person: str, bodies: Iterable[Body], channel: str) -> tuple[ItemToDeclareOn, ...]:
    """List the items in these committees on which the person can declare an interest, the next meeting's first."""
    return tuple(
        ItemToDeclareOn(
            item=item.id,
            title=f"{_find_number(tx, item)} {item_told(tx, item, person).title}".strip(),
            held_at=facts.meeting.held_at,
            zone=facts.meeting.zone,
            body=facts.body.name,
            own_ruling=facts.terms.conflicts.members_decide,
            ratifies=item.kind is ItemKind.RATIFICATION,
            now=facts.sitting.state is SittingState.SITTING and facts.sitting.item == item.id,
            meeting=facts.meeting.id,
            body_id=facts.body.id,
            confidential=item.confidential is not None,
        )
        for facts, item in open_items(tx, bodies)
        if _can_declare(tx, facts, person, channel)
    )


def _can_declare(tx: Transaction, facts: MeetingFacts, person: str, channel: str) -> bool:
    return can_see(Shown.AGENDA, seen_at(tx, facts, person, channel)) and seat_at(tx, facts, person) is not None


def open_items(tx: Transaction, bodies: Iterable[Body]) -> Iterator[tuple[MeetingFacts, AgendaItem]]:
    """Yield each item still to be decided or ratified in these bodies, with its meeting. Past meetings come last."""
    now = tx.now()
    meetings = [meeting for body in bodies for meeting in tx.meetings(body.id, after=now - A_MONTH)]
    for meeting in sorted(meetings, key=lambda m: (is_past(m, now), m.held_at, m.id)):
        facts = load_meeting(tx, meeting.id, lock=False)
        if facts is None or not _is_current_or_upcoming(facts, now):
            continue
        for item in tx.items(meeting.id):
            if item.kind in DECIDED and check_open_to_interests(tx, facts, item) is None:
                yield facts, item


def check_open_to_interests(tx: Transaction, meeting: MeetingFacts, item: AgendaItem) -> Finding | None:
    """Return why it is too late to declare an interest in an item, or None."""
    return out_of_phase(meeting, Phase.OPEN) if has_business_ahead(tx, item) else too_late(meeting, item)


def _is_current_or_upcoming(facts: MeetingFacts, now: datetime) -> bool:
    """Return whether a meeting is in progress or still to come. One that never started is over after a day."""
    if out_of_phase(facts, Phase.OPEN) is not None:
        return False
    return facts.sitting.state is SittingState.SITTING or facts.meeting.held_at > now - A_DAY


def _find_number(tx: Transaction, item: AgendaItem) -> str:
    """Return the number that was typed for an item, which tells it from another with the same title."""
    label = label_items(tx.items(item.meeting)).get(item.id) if item.label else None
    return label.alone if label else ""
