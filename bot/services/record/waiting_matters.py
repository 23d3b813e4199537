"""Work out whether a matter is waiting to come back, so that new business with its title may be the same."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.facts.record import Channel
from bot.services.record.decided_parts import find_deciding_motion
from bot.services.record.outcomes import SETTLED, ended
from bot.services.record.referrals import PASSED_ON, list_referrals
from storage.facts import ItemKind, ItemState, SittingState

if TYPE_CHECKING:
    from storage.facts import AgendaItem
    from storage.transaction import Transaction


def is_waiting(tx: Transaction, matter: str) -> bool:
    """Return whether a matter was referred, deferred or not reached, and has not been dealt with since."""
    if list_referrals(tx, matter, PASSED_ON):
        return True
    items = _list_items(tx, matter)
    last = next((decision for decision in reversed(tx.matter_decisions(matter)) if decision.outcome), None)
    if last is not None and (outcome := ended(tx, last)) is not None:
        if outcome.result in PASSED_ON:
            return True
        if outcome.result in SETTLED and last.channel is not Channel.MEETING:
            items = [item for item in items if (item.settled_at or item.proposed_at) > last.opened_at]
    for item in reversed(items):
        if item.state is ItemState.DONE or find_deciding_motion(tx, item) is not None:
            return False
        if _was_passed_on(tx, item):
            return True
    return False


def was_listed_beside(tx: Transaction, matter: str, other: str) -> bool:
    """Return whether someone put a matter on an agenda that has the other, which therefore isn't its return."""
    meetings = {item.meeting for item in _list_items(tx, other)} if other else set()
    return any(item.proposed_by and item.meeting in meetings for item in _list_items(tx, matter)[:1])


def _list_items(tx: Transaction, matter: str) -> list[AgendaItem]:
    items = tx.matter_items(matter)
    return [item for item in items if item.kind is ItemKind.MATTER and item.state is not ItemState.NOT_TAKEN]


def _was_passed_on(tx: Transaction, item: AgendaItem) -> bool:
    """An item without a proposer is one that Quorate has carried forward."""
    if item.state in (ItemState.DEFERRED, ItemState.REFERRED) or not item.proposed_by:
        return True
    sitting = tx.sitting(item.meeting)
    return sitting is not None and sitting.state in (SittingState.CLOSED, SittingState.STOOD_DOWN)
