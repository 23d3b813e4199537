"""Work out what a decision would leave in its budget today. `funding_of` gives the balances at the time instead."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.ledger import State
from bot.services.people.confidence import can_read_decision
from bot.services.record.budgets import load_briefs
from bot.services.record.chosen_budget import find_budget
from bot.services.record.outcomes import would_end
from bot.services.record.spending_reports import with_cost
from bot.services.record.totals import EVERYONE, Coverage, count_for

if TYPE_CHECKING:
    from collections.abc import Iterable

    from storage.facts import Decision
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class Balance:
    """The pence left in a budget once a decision is counted, with all other spending that has been decided."""

    name: str
    left: int
    coverage: Coverage
    currency: str


@dataclass(frozen=True, slots=True, kw_only=True)
class SigningBalances:
    """The balance that a signatory may know, and the one that a notification or email may give."""

    own: Balance | None = None
    public: Balance | None = None
    is_unbudgeted: bool = False
    """The committee has budgets, but none of them pays."""


def find_balance(tx: Transaction, decision: Decision, reader: str) -> Balance | None:
    """Return what would be left, as `reader` may know it. None if no budget pays, or they may not read the decision."""
    if not can_read_decision(tx, decision, reader):
        return None
    cost = with_cost(tx, decision).amount_pence or 0
    return forecast_balance(tx, find_budget(tx, decision), [(decision, cost)], reader)


def forecast_balance(
    tx: Transaction, budget_id: str, costs: Iterable[tuple[Decision, int]], reader: str
) -> Balance | None:
    """Return a budget's balance if those of these decisions that `reader` may read were in force at these costs."""
    budget = tx.budget(budget_id) if budget_id else None
    if budget is None:
        return None
    (brief,) = load_briefs(tx, budget.body, [budget], None, reader)
    left, coverage = brief.left, brief.coverage
    for decision, cost in costs:
        state = brief.states.get(decision.id)
        is_counted = state is not None and state.is_in_force and cost == with_cost(tx, decision).amount_pence
        if is_counted or not can_read_decision(tx, decision, reader):
            continue
        left -= _sum_uncounted(tx, decision, cost, budget.id, reader)
        if decision.confidential is not None and coverage is Coverage.COMPLETE:
            coverage = Coverage.CONFIDENTIAL
    return Balance(name=budget.name, left=left, coverage=coverage, currency=brief.currency)


def _sum_uncounted(tx: Transaction, decision: Decision, cost: int, budget: str, reader: str) -> int:
    """Return what a decision would add to its budget's spending by coming into force.

    It takes the place of the versions that it ends, but whatever may have been spent under them still counts.
    """
    lines = count_for(tx, decision.body, [decision], reader).commitments
    ended = [line for line in lines if line.decision.id == decision.id or would_end(tx, decision, line.decision)]
    spent = sum(line.pence for line in ended if line.state is not State.AWAITING_SIGNATURE)
    counted = sum(line.pence for line in ended if line.budget == budget)
    return max(cost, spent) - counted


def read_signing_balances(tx: Transaction, decision: Decision, signatory: str) -> SigningBalances:
    if not with_cost(tx, decision).amount_pence:
        return SigningBalances()
    if not find_budget(tx, decision):
        return SigningBalances(is_unbudgeted=bool(tx.budgets(decision.body)))
    own = find_balance(tx, decision, signatory)
    public = find_balance(tx, decision, EVERYONE) if tx.confidential_decisions(decision.body) else own
    return SigningBalances(own=own, public=public)
