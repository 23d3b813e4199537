"""Find whom a later meeting cleared of an interest, where the person who recorded its answer has an interest too."""

from __future__ import annotations

import json
from typing import TYPE_CHECKING

from bot.services.matters.interests import list_interests
from bot.services.matters.shared_interests import list_heading_matters
from storage.facts.record_corrections import CorrectionState, InterestChange

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator

    from storage.facts import AgendaItem
    from storage.facts.record_corrections import RecordCorrection
    from storage.transaction import Transaction


def list_cleared_by_interested(tx: Transaction, matters: Collection[str]) -> list[str]:
    """The recorder's own interest counts even if it has been removed, because that answer may have removed it."""
    interested = {interest.declared_by for matter in matters for interest in list_interests(tx, matter)}
    if not interested:
        return []
    related = {*matters, *(heading for matter in matters for heading in list_heading_matters(tx, matter))}
    items = (item for matter in related for item in tx.matter_items(matter))
    return sorted({person for item in items for person in _list_cleared(tx, item, interested)})


def _list_cleared(tx: Transaction, item: AgendaItem, recorders: set[str]) -> Iterator[str]:
    applied = tx.record_corrections(item.meeting, CorrectionState.APPLIED)
    lifting = {ident for row in applied if row.preview for ident in row.preview.lifting}
    for row in applied:
        if not isinstance(row.change, InterestChange) or row.change.item != item.id:
            continue
        if row.id in lifting and row.settled_by in recorders and _was_settled_by_meeting(tx, row):
            yield row.change.person


def _was_settled_by_meeting(tx: Transaction, correction: RecordCorrection) -> bool:
    events = (json.loads(event.bytes)["data"] for event in tx.entries_of(correction.body, "slack:correction:applied"))
    return any(correction.id in event["corrections"] and event["by_meeting"] for event in events)
