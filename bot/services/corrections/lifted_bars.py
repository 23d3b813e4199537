"""Find the corrections that would lift a bar, and who may agree to each. `list_lifters` has the rule."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.conflicts.subjects import load_item
from bot.services.corrections.interests import list_declared, list_replaced_rulings
from bot.services.matters.interests import has_interest
from bot.services.people.bars import find_bar, is_lifting, list_lifters
from storage.facts.record_corrections import InterestChange

if TYPE_CHECKING:
    from collections.abc import Sequence

    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts.record_corrections import Preview, RecordCorrection
    from storage.transaction import Transaction


def map_lifting(
    tx: Transaction, meeting: MeetingFacts, corrections: Sequence[RecordCorrection]
) -> dict[str, tuple[str, ...]]:
    """Return who may rule on each correction that would lift a bar, by its ID. None may have been applied yet."""
    return {row.id: _list_rulers(tx, row) for row in corrections if _needs_ruler(tx, meeting, row)}


def map_rulers(
    tx: Transaction, corrections: Sequence[RecordCorrection], preview: Preview
) -> dict[str, tuple[str, ...]]:
    """Return who can now agree to each correction that waits for someone who may rule, by its ID."""
    return {row.id: _list_rulers(tx, row) for row in corrections if row.id in preview.lifting}


def list_lifted_matters(tx: Transaction, corrections: Sequence[RecordCorrection], preview: Preview) -> set[str]:
    changes = (row.change for row in corrections if row.id in preview.lifting)
    items = (tx.item(change.item) for change in changes if isinstance(change, InterestChange))
    return {item.matter for item in items if item is not None}


def _needs_ruler(tx: Transaction, meeting: MeetingFacts, correction: RecordCorrection) -> bool:
    change = correction.change
    if correction.is_slip or not isinstance(change, InterestChange) or (item := tx.item(change.item)) is None:
        return False
    replaced = list_replaced_rulings(tx, meeting, item, change)
    if any(is_lifting(meeting.terms, find_bar(tx, entry, matter), change.ruling) for matter, entry in replaced):
        return True
    if meeting.terms.conflicts.members_decide or (change.ruling is not None and change.ruling.recuses):
        return False
    # Otherwise an officer could avoid a bar by clearing or removing the interest before it is ruled on.
    is_cleared = any(change.ruling is None or entry.ruling is None for _, entry in replaced)
    return is_cleared and has_interest(tx, item.matter, correction.author)


def _list_rulers(tx: Transaction, correction: RecordCorrection) -> tuple[str, ...]:
    change = correction.change
    if not isinstance(change, InterestChange) or (subject := load_item(tx, change.item, lock=False)) is None:
        return ()
    item, occasion = subject.record, subject.load_occasion()
    # If the interest has been withdrawn since, the correction still needs someone to end its wait.
    entries = list_declared(tx, item, change.person) or list_declared(tx, item, change.person, with_withdrawn=True)
    barring = [entry for entry in entries if find_bar(tx, entry, item.matter)] or entries
    return list_lifters(tx, occasion, barring[0], item.matter) if barring else ()
