"""Store how each closed decision stands and tell no one, so that only later changes are news."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.facts.findings import Result, Waiting
from bot.services.common.spending import is_spending
from bot.services.decisions.status_changes import is_let_through, read_state
from bot.services.record.decision_status import MayAct
from bot.services.record.status_facts import read_status
from storage.facts.announced import AnnouncedState

if TYPE_CHECKING:
    from bot.services.record.decision_status import DecisionStatus
    from storage.facts import Decision
    from storage.transaction import Transaction


def store_states(tx: Transaction, body: str) -> None:
    for decision in filter(None, map(tx.decision, tx.decisions_without_announced_state(body))):
        status = read_status(tx, decision)
        allows_spending = False if _was_stopped(tx, decision, status) else None
        earlier = AnnouncedState(team=tx.team, decision=decision.id, allows_spending=allows_spending)
        tx.store_announced_state(read_state(tx, decision, status, earlier))


def _was_stopped(tx: Transaction, decision: Decision, status: DecisionStatus) -> bool:
    """Return whether a decision that an earlier release let start is now stopped or held."""
    outcome = decision.outcome
    if outcome is None or not (status.may_act is MayAct.STOP or decision.hold is not None):
        return False
    if is_let_through(tx, decision):
        return True
    needs_no_signature = outcome.result is Result.CARRIED and Waiting.SIGNATURE not in outcome.waiting_for
    return needs_no_signature and is_spending(tx, decision)
