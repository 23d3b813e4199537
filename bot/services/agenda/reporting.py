"""Work out which agenda must ratify a decision, note a chair's action or list an unconfirmed result. Read-only."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Waiting
from bot.services.agenda.items import is_withdrawn, lies_ahead
from bot.services.agenda.unfinished import Move, has_time_to_confirm
from bot.services.common.spending import is_spending
from bot.services.record.disputes import list_successors
from bot.services.record.outcomes import ended
from bot.services.record.presence_denials import ratified_since
from bot.services.record.ratification_meetings import can_ratify_at
from bot.services.record.unchecked_rules import list_awaited_rules
from bot.services.record.withdrawn_actions import describe_withdrawal
from storage.facts import ItemKind, ItemState, SittingState, StandingItem
from storage.facts.record_corrections import Hold

if TYPE_CHECKING:
    from collections.abc import Sequence

    from bot.services.agenda.schedule import Schedule, ScheduledMeeting
    from storage.facts import AgendaItem, Decision
    from storage.transaction import Transaction


def awaits_ratification(tx: Transaction, decision: Decision) -> bool:
    """Return whether a decision needed ratification when its result became known, and has not been replaced."""
    outcome = ended(tx, decision)
    return outcome is not None and Waiting.RATIFICATION in outcome.waiting_for and not list_successors(tx, decision)


def plan_ratification(tx: Transaction, schedule: Schedule, decision: Decision) -> Move:
    """Return what must change so that only the meeting that is to ratify a decision has it on its agenda.

    A meeting that has begun keeps the item while a correction waits, because the correction may answer it.
    """
    meetings = [entry for entry in schedule.list_receiving() if can_ratify_at(tx, decision, entry.meeting)]
    if (answer := ratified_since(tx, decision)) is not None:
        # An answer that was entered ahead of a meeting is put to that meeting when it begins.
        meetings = [entry for entry in meetings if entry.meeting.id == answer.meeting]
    is_due = awaits_ratification(tx, decision)
    items = _list_items(tx, decision, ItemKind.RATIFICATION)
    move = _plan_move(schedule, decision, ItemKind.RATIFICATION, items, meetings if is_due else [])
    return _keep_if_begun(schedule, move) if decision.hold is Hold.CORRECTION else move


def _keep_if_begun(schedule: Schedule, move: Move) -> Move:
    ahead = (item for item in move.remove if schedule.by_id[item.meeting].state is not SittingState.SITTING)
    return replace(move, remove=tuple(ahead))


def plan_noting(tx: Transaction, schedule: Schedule, decision: Decision) -> Move:
    """Return what must change so that a chair's action is on the next agenda until a meeting has noted it."""
    items = _list_items(tx, decision, ItemKind.NOTING)
    meetings = [entry for entry in schedule.list_receiving() if entry.could_hear_of(decision)]
    is_noted = any(item.state is ItemState.DONE for item in items)
    outcome = ended(tx, decision)
    # An action that a rule still holds, or has stopped, is not a decision that a meeting could note.
    is_refused = outcome is not None and (outcome.is_refused_entry or outcome.is_stopped_by_rule)
    is_due = not (is_noted or is_refused) and (decision.withdrawn_at is None or was_spendable(tx, decision))
    return _plan_move(schedule, decision, ItemKind.NOTING, items, meetings if is_due else [])


def plan_confirmation(tx: Transaction, schedule: Schedule, decision: Decision) -> Move:
    """Return what must change so that a result which no one has confirmed in time is on the next agenda.

    A meeting that has begun keeps the item, so that its numbers stay the same and its minutes give the answer.
    """
    items, tabled = _list_items(tx, decision, ItemKind.STANDING), tx.tabled(decision.id)
    heard = {tabled.meeting if tabled else "", *(item.meeting for item in items if item.state is ItemState.DONE)}
    meetings = [
        entry for entry in schedule.list_receiving() if entry.meeting.id not in heard and entry.could_hear_of(decision)
    ]
    is_due = bool(meetings and list_awaited_rules(tx, decision)) and not has_time_to_confirm(tx, decision, meetings[0])
    move = _plan_move(schedule, decision, ItemKind.STANDING, items, meetings if is_due else [])
    return replace(_keep_if_begun(schedule, move), standing=StandingItem.CONFIRMATION.value)


def was_spendable(tx: Transaction, decision: Decision) -> bool:
    """Return whether a chair's action was withdrawn after spending could start, so that a meeting must hear of it."""
    withdrawal = describe_withdrawal(tx, decision)
    return withdrawal is not None and withdrawal.had_effect and is_spending(tx, decision)


def _list_items(tx: Transaction, decision: Decision, kind: ItemKind) -> list[AgendaItem]:
    items = tx.matter_items(decision.matter)
    return [item for item in items if (item.kind, item.decision) == (kind, decision.id) and not is_withdrawn(item)]


def _plan_move(
    schedule: Schedule,
    decision: Decision,
    kind: ItemKind,
    items: Sequence[AgendaItem],
    meetings: Sequence[ScheduledMeeting],
) -> Move:
    """Place the item at the first of `meetings` that has not deferred it, and take it off every other open agenda."""
    deferred = {item.meeting for item in items if item.state in (ItemState.DEFERRED, ItemState.REFERRED)}
    target = next((entry.meeting.id for entry in meetings if entry.meeting.id not in deferred), "")
    pending = (item for item in items if lies_ahead(item) and schedule.by_id[item.meeting].ended_at is None)
    return Move(
        remove=tuple(item for item in pending if item.meeting != target),
        to="" if any(item.meeting == target for item in items) else target,
        kind=kind,
        about=decision,
    )
