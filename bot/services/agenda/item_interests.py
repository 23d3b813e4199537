"""Apply a matter's interests and rulings to its agenda items that are not over."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.services.matters.entries import choose_seat, copy_fields
from bot.services.matters.headings import find_scope, has_business_ahead
from bot.services.matters.interests import MatterInterest, get_interest_id
from bot.services.matters.shared_interests import (
    list_item_interests,
)
from bot.services.people.at_meeting import load_meeting
from bot.services.people.item_rulings import asked_to_rule, find_heading_entry
from bot.services.record.ruling_notices import announce_earlier_ruling
from storage.facts import InError, ItemConflict, ItemKind, ItemState, SittingState

if TYPE_CHECKING:
    from storage.facts import AgendaItem
    from storage.transaction import Transaction


def is_item_pending(tx: Transaction, item: AgendaItem) -> bool:
    """Return whether a meeting that is not over has yet to decide or ratify this item."""
    if item.kind not in (ItemKind.MATTER, ItemKind.RATIFICATION):
        return False
    sitting = tx.sitting(item.meeting)
    is_over = sitting is not None and sitting.state in (SittingState.CLOSED, SittingState.STOOD_DOWN)
    return not is_over and has_business_ahead(tx, item)


def _takes_interests(tx: Transaction, item: AgendaItem) -> bool:
    """A part that is over still takes a new interest in its heading, because it may come back or be recounted."""
    if item.kind not in (ItemKind.MATTER, ItemKind.RATIFICATION) or item.state is ItemState.NOT_TAKEN:
        return False
    return any(is_item_pending(tx, business) for business in (item, *find_scope(tx, item).headings))


def apply_to_item(tx: Transaction, item: AgendaItem, *, announce: bool = True) -> None:
    """Give a pending agenda item an entry for each interest in it or its headings, with the ruling that applies now.

    With `announce`, the people concerned are told of each earlier ruling that it takes on.
    """
    interests = list_item_interests(tx, item, covers=())
    meeting = load_meeting(tx, item.meeting, lock=False) if interests and _takes_interests(tx, item) else None
    if meeting is None:
        return
    entries = {get_interest_id(entry): entry for entry in tx.item_conflicts(item.meeting, item.id)}
    for interest in sorted(interests, key=lambda interest: interest.ruling is None):
        entry = entries.get(interest.id)
        seat = choose_seat(interest.seat, meeting.seats_of(interest.declared_by))
        if entry is None and _needs_entry(tx, item, interest) and seat in meeting.terms.seat_ids:
            fields = copy_fields(tx, interest, is_confidential=item.confidential is not None)
            entry = ItemConflict(**fields, body=item.body, meeting=item.meeting, item=item.id, seat=seat)
            entry = replace(entry, ruling=interest.ruling, ruled_by=interest.ruled_by, ruled_at=interest.ruled_at)
            entry = replace(entry, asked=asked_to_rule(tx, meeting, entry))
            tx.add(entry)
            data = {"conflict": entry.id, "item": item.id, "of_seat": seat, "interest": interest.id}
            tx.log(item.body, "slack:item-conflict:brought", data)
            if announce and not _comes_from_open_meeting(tx, item) and not _awaits_write_up(tx, item, entry):
                _announce(tx, item, entry)
        elif (
            entry
            and (entry.ruling is None or is_item_pending(tx, item))
            and interest.ruling
            and interest.ruled_by
            and interest.ruled_at
            and (entry.ruling, entry.in_error) != (interest.ruling, interest.in_error)
        ):
            tx.rule_item_conflict(entry.id, interest.ruling, interest.ruled_by, interest.ruled_at)
            data = {"conflict": entry.id, "item": item.id, "of_seat": entry.seat, "ruling": interest.ruling.value}
            tx.log(item.body, "slack:item-conflict:ruled", data)
            if entry.in_error is not interest.in_error:
                tx.mark_in_error(entry, interest.in_error)


def _comes_from_open_meeting(tx: Transaction, item: AgendaItem) -> bool:
    """Until that meeting is closed, the deferral or the ruling may turn out to be a slip."""
    current = tx.sitting_now(item.body)
    return current != item.meeting and any(other.meeting == current for other in tx.matter_items(item.matter))


def _awaits_write_up(tx: Transaction, item: AgendaItem, entry: ItemConflict) -> bool:
    """Return whether a past meeting with no record yet had this matter and interest. It may have decided the matter."""
    for other in tx.matter_items(item.matter):
        sitting = tx.sitting(other.meeting) if other.meeting != item.meeting else None
        if sitting is None or sitting.state is not SittingState.CALLED:
            continue
        meeting, interests = tx.meeting(other.meeting), map(get_interest_id, tx.item_conflicts(other.meeting, other.id))
        if meeting is not None and meeting.held_at <= tx.now() and get_interest_id(entry) in interests:
            return True
    return False


def announce_carried_rulings(tx: Transaction, meeting: str) -> None:
    """When a meeting is closed or cancelled, announce the rulings that went with its business to another agenda."""
    declared = {entry.item for entry in tx.item_conflicts(meeting)}
    matters = dict.fromkeys(item.matter for item in tx.items(meeting) if item.id in declared)
    carried = (item for matter in matters for item in tx.matter_items(matter) if item.meeting != meeting)
    for item in carried:
        if is_item_pending(tx, item):
            for entry in tx.item_conflicts(item.meeting, item.id):
                _announce(tx, item, entry)


def _announce(tx: Transaction, item: AgendaItem, entry: ItemConflict) -> None:
    if item.kind is ItemKind.MATTER and find_heading_entry(tx, item, entry) is None:
        announce_earlier_ruling(tx, item, entry)


def _needs_entry(tx: Transaction, item: AgendaItem, interest: MatterInterest) -> bool:
    """A ruling that a vote lacks is requested on that vote, and only if its ratification depends on it."""
    if interest.ruling is not None or item.kind is ItemKind.MATTER:
        return interest.in_error is not InError.AGREED
    return all(get_interest_id(entry) != interest.id for entry in tx.conflicts(item.decision))
