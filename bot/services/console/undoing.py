"""Undo a deferral while the meeting is still open."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.facts.findings import Refusal
from bot.services.agenda.deferred_parts import pass_on_deferral
from bot.services.common.refusals import refuse_unknown
from bot.services.console.opening_items import OpenItem
from bot.services.meetings.running import ItemTaken
from bot.services.people.at_meeting import load_meeting, unfit_at
from bot.services.people.confidence import is_item_hidden
from bot.services.people.meeting_refusals import refuse_at
from bot.services.record.outcomes import list_motions
from storage.facts import ItemState

if TYPE_CHECKING:
    from storage.facts import AgendaItem
    from storage.transaction import Transaction


def can_undo_deferral(item: AgendaItem, *, has_result: bool) -> bool:
    """A deferral that follows a vote may be what the rules require."""
    return item.state is ItemState.DEFERRED and not has_result


def undo_deferral(tx: Transaction, command: OpenItem) -> ItemTaken | Refusal:
    """Put a deferred item back as it was, still to be taken."""
    item = tx.item(command.item)
    meeting = load_meeting(tx, item.meeting) if item else None
    item = tx.item(command.item)
    if item is None or meeting is None or is_item_hidden(tx, item.id, command.act.person):
        return refuse_unknown("no-such-meeting-here")
    if (finding := unfit_at(tx, "item", meeting, command.act.person)) is not None:
        return refuse_at(tx, "item", finding, meeting)
    if not can_undo_deferral(item, has_result=any(motion.outcome for motion in list_motions(tx, item))):
        return refuse_unknown("step-changed")
    tx.update_item(item.id, state=ItemState.ACCEPTED, settled_at=None, deferred_until=None)
    tx.log(meeting.body.id, "slack:agenda:item-taken", {"item": item.id, "reopened": True})
    pass_on_deferral(tx, item)
    return ItemTaken(item=item.id, meeting=item.meeting)
