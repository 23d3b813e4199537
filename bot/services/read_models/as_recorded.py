"""A meeting as it was recorded, before any second person has confirmed it. Minutes are written from this.

Nothing else may use it, because what is still to be confirmed has no effect and authorises no spending.
"""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Waiting
from bot.services.record.meeting_entries import read_held_answer

if TYPE_CHECKING:
    from collections.abc import Collection

    from bot.services.read_models.items import ItemBrief, PutBrief
    from bot.services.read_models.meeting import MeetingBrief


def list_awaited(brief: MeetingBrief) -> tuple[str, ...]:
    """Return the IDs of the results, deputies, nominations and appointments that await a second person."""
    return (
        *(name for item in brief.items for name in list_awaited_under(item)),
        *(request.id for request in brief.around.unconfirmed),
        *(entry.id for entry in brief.appointments if entry.is_correct is None),
    )


def list_awaited_under(item: ItemBrief) -> list[str]:
    """Return the IDs of the motions that await a second person, and the item's if a ratification or approval does."""
    motions = [put.decision.id for put in item.put if put.recorded_outcome is not None]
    is_awaited = item.unconfirmed_entry is not None or item.recorded_outcome is not None
    return [*motions, item.item.id] if is_awaited else motions


def as_recorded(brief: MeetingBrief, awaited: Collection[str] | None = None) -> MeetingBrief:
    """Return the meeting as it will be once everything is confirmed, or else only what has the IDs in `awaited`."""
    awaited = list_awaited(brief) if awaited is None else awaited
    if not awaited:
        return brief
    sendings = tuple(replace(row, sent=True) if row.id in awaited else row for row in brief.around.sendings)
    return replace(
        brief,
        items=tuple(_confirm_item(item, awaited) for item in brief.items),
        around=replace(brief.around, sendings=sendings),
        appointments=tuple(entry for entry in brief.appointments if entry.id not in awaited),
    )


def _confirm_item(item: ItemBrief, awaited: Collection[str]) -> ItemBrief:
    item = replace(item, put=tuple(_confirm_motion(put) if put.decision.id in awaited else put for put in item.put))
    if item.item.id not in awaited:
        return item
    entry, outcome = item.unconfirmed_entry, item.recorded_outcome or item.outcome
    item = replace(item, outcome=outcome, recorded_outcome=None, unconfirmed_entry=None)
    if entry is None:
        return item
    if entry.is_approval:
        return replace(item, minutes_approved=True)
    return replace(
        item,
        ratification=read_held_answer(entry),
        outcome=outcome and replace(outcome, waiting_for=outcome.waiting_for - {Waiting.RATIFICATION}),
        conditions=replace(item.conditions, has_waiting_refusal=False),
    )


def _confirm_motion(put: PutBrief) -> PutBrief:
    outcome = put.recorded_outcome
    return put if outcome is None else replace(put, outcome=outcome, later_outcome=None)
