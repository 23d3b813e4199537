"""Detect ended decisions with nothing outstanding, so that they are skipped until someone acts on them."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.services.record.decision_status import PENDING, State
from bot.services.record.outcomes import opened_again
from bot.services.record.spending import is_committed_amount_due
from bot.services.record.status_facts import read_status
from storage.facts import Act, DecisionState

if TYPE_CHECKING:
    from storage.facts import Decision
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class SettleDecision:
    """Command to mark the decision whose ID is `decision` as settled."""

    act: Act
    decision: str


def is_settled(tx: Transaction, decision: Decision) -> bool:
    """Return whether a decision has ended and has nothing outstanding, now or as time passes.

    A disputed decision is not settled, because the objection can be withdrawn and its duties then return. Nor is a
    decision in the dispute procedure, until it has been put again.
    """
    if decision.state is not DecisionState.CLOSED:
        return decision.state is DecisionState.WITHDRAWN and not is_committed_amount_due(tx, decision)
    status = read_status(tx, decision)
    if status.is_disputed or status.conditions.awaits_chair or is_committed_amount_due(tx, decision):
        return False
    if opened_again(tx, decision):
        return True
    has_tasks = bool(status.steps) or status.conditions.needs_approval or status.conditions.has_casting_lapsed
    is_pending = status.state in PENDING and not status.successor
    return not (has_tasks or is_pending) and status.state not in (State.DISPUTE_PROCEDURE, State.REPLACED)


def settle_decision(tx: Transaction, command: SettleDecision) -> bool:
    """Mark a decision as settled. Return False if something has become outstanding in the meantime."""
    decision = tx.lock_decision(command.decision, exclusive=True)
    if decision is None or not is_settled(tx, decision):
        return False
    tx.settle(decision.id)
    return True
