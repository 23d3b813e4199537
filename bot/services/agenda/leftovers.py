"""Find the next agenda, and enter an item that continues an unfinished matter."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.agenda.items import enter_item, is_automatic, is_withdrawn, lies_ahead, names_matters
from bot.services.agenda.order import place_item
from bot.services.agenda.schedule import Schedule
from bot.services.people.at_meeting import load_meeting
from bot.services.people.proxy_vote_receipts import tell_proxy_voters
from bot.services.record.dispute_stage import goes_to_dispute
from bot.services.record.outcomes import list_motions
from bot.services.record.referrals import PASSED_ON, list_referrals
from storage.facts import ItemKind, ItemState

if TYPE_CHECKING:
    from collections.abc import Callable
    from datetime import datetime

    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import AgendaItem, Decision, Meeting
    from storage.transaction import Transaction

CARRIED = frozenset({ItemState.DEFERRED, ItemState.REFERRED, ItemState.ACCEPTED, ItemState.PROPOSED})
"""The states of an item that is not settled, and so moves to the next agenda."""


def next_agenda(tx: Transaction, house: MeetingFacts) -> MeetingFacts | None:
    """Return the next called meeting that can take this meeting's unfinished business, or None."""
    return next_after(tx, house.body.id, house.meeting.held_at)


def next_after(tx: Transaction, body: str, at: datetime) -> MeetingFacts | None:
    """Return the body's first meeting after `at` that is neither closed nor limited to its notice, or None."""
    for meeting in tx.meetings(body, after=at):
        later = load_meeting(tx, meeting.id)
        if later is not None and later.sitting.closed_at is None and not names_matters(later):
            return later
    return None


def bring(
    tx: Transaction,
    house: MeetingFacts,
    now: datetime,
    *,
    title: str,
    words: str = "",
    papers: str = "",
    late: bool = False,
    confidential: str | None = None,
    matter: str = "",
    label: str | None = None,
    is_placed: bool = True,
) -> AgendaItem:
    """Enter an item that someone proposes, in `matter` if that is given. Otherwise it starts a matter of its own."""
    earlier = find_namesake(tx, house, lambda item: item.matter == matter) if matter else None
    if earlier is not None and confidential is None:
        confidential = get_carried_confidentiality(earlier, house.meeting.id)
    return enter_item(
        tx,
        house,
        now,
        title=title,
        words=words,
        papers=papers,
        late=late,
        decision="" if earlier is None else last_tried(tx, earlier),
        confidential=confidential,
        matter=matter,
        label=label,
        is_placed=is_placed,
    )


def get_carried_confidentiality(earlier: AgendaItem, meeting: str) -> str | None:
    """Return why business that returns to this meeting is confidential, or None if it is open or is not returning."""
    return earlier.confidential if earlier.meeting != meeting or is_automatic(earlier) else None


def has_title(item: AgendaItem, title: str) -> bool:
    """Return whether an item has this title, or had it before it was renamed."""
    return any(known.casefold() == title.casefold() for known in item.titles)


def find_namesake(tx: Transaction, house: MeetingFacts, is_same: Callable[[AgendaItem], bool]) -> AgendaItem | None:
    """Return the same item, if it is in dispute, on this agenda, or waiting for a meeting."""
    schedule = Schedule(tx, house.body)
    in_dispute = filter(None, (_find_motion_item(tx, decision) for decision in disputed(tx, house.body.id)))
    recent = [item for entry in schedule.list_recent() for item in tx.items(entry.meeting.id)]
    namesakes = [
        item
        for item in (*recent, *in_dispute)
        if item.kind is ItemKind.MATTER and is_same(item) and not is_withdrawn(item)
    ]
    # An older item that was deferred is no longer waiting if a later one has dealt with its matter.
    for item in reversed({item.matter: item for item in namesakes}.values()):
        is_ahead = schedule.by_id[item.meeting].ended_at is None
        is_waiting = item.state in CARRIED and (not is_ahead or item.matter != item.id or not lies_ahead(item))
        if is_waiting or item.meeting == house.meeting.id or list_referrals(tx, item.matter, PASSED_ON):
            return item
    return None


def disputed(tx: Transaction, body: str) -> list[Decision]:
    """Return the body's decisions that went to the dispute procedure and that no later vote has settled."""
    return [decision for decision in tx.unsettled(body) if goes_to_dispute(tx, decision)]


def _find_motion_item(tx: Transaction, decision: Decision) -> AgendaItem | None:
    tabled = tx.tabled(decision.id)
    return None if tabled is None else tx.item(tabled.item)


def take_off(tx: Transaction, house: MeetingFacts, item: AgendaItem) -> None:
    """Take an item off an agenda because it has moved or no longer applies. No one is recorded as leaving it off."""
    tx.update_item(item.id, state=ItemState.NOT_TAKEN, settled_at=tx.now())
    place_item(tx, item)
    tx.log(house.body.id, "slack:agenda:item-left-out", {"item": item.id})
    tell_proxy_voters(tx, item)


def stood_there(tx: Transaction, meeting: Meeting, item: AgendaItem) -> bool:
    """Return whether the item's matter was on the agenda of the given meeting."""
    earlier = (other for other in tx.matter_items(item.matter) if other.meeting == meeting.id)
    return any(other.kind is ItemKind.MATTER and not is_withdrawn(other) for other in earlier)


def last_tried(tx: Transaction, item: AgendaItem) -> str:
    """Return the ID of the last motion under an item, or else of the decision that the item is about."""
    tried = list_motions(tx, item)
    return tried[-1].id if tried else item.decision
