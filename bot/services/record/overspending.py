"""Find out whether the spending that someone has just entered takes a budget below zero."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Result
from bot.services.people.confidence import can_read_decision
from bot.services.record.balances import Balance, find_balance, forecast_balance
from bot.services.record.chosen_budget import find_budget
from bot.services.record.outcomes import get_closing_order, list_replacements, list_versions, outcome_now
from bot.services.record.rules_input import load_facts
from bot.services.record.spending_reports import with_cost
from bot.services.record.totals import EVERYONE
from storage.facts import DecisionState
from storage.facts.record_corrections import WordingChange

if TYPE_CHECKING:
    from collections.abc import Iterable, Sequence

    from bot.rules.facts.findings import Outcome
    from storage.facts import Act, Decision
    from storage.facts.record_corrections import Change, Effect, Standing
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class OverspendingQuery:
    act: Act
    decision: str
    is_moved: bool = False
    """It has been moved to another budget, so only what already counts matters."""


def read_overspending(tx: Transaction, query: OverspendingQuery) -> Balance | None:
    """Return the balance of a decision's budget, if it is below zero once the decision is counted."""
    decision, person = tx.decision(query.decision), query.act.person
    budget = find_budget(tx, decision) if decision else ""
    if decision is None or not budget or not can_read_decision(tx, decision, person):
        return None
    if query.is_moved:
        balance = forecast_balance(tx, budget, (), person)
    elif not _find_cost(tx, decision):
        return None
    elif (tabled := tx.tabled(decision.id)) is None:
        balance = find_balance(tx, decision, person)
    else:
        reader = EVERYONE if decision.confidential is None else person  # The room may see the screen during Part I.
        balance = forecast_balance(tx, budget, _list_meeting_costs(tx, tabled.meeting, budget), reader)
    return balance if balance is not None and balance.left < 0 else None


def _list_meeting_costs(tx: Transaction, meeting: str, budget: str) -> list[tuple[Decision, int]]:
    """A meeting's results may all be waiting to be confirmed, so count the latest version of each."""
    motions = filter(None, (tx.decision(tabled.decision) for tabled in tx.tabled_at(meeting)))
    latest = {}
    for motion in sorted(motions, key=get_closing_order):
        if find_budget(tx, motion) == budget and (cost := _find_cost(tx, motion)):
            latest[list_versions(tx, motion)[0].id] = (motion, cost)
    return list(latest.values())


def _find_cost(tx: Transaction, decision: Decision) -> int:
    """Return the cost of a decision that is carried or still may be, or else 0."""
    if decision.current_state is not DecisionState.OPEN:
        outcome = outcome_now(tx, load_facts(tx, decision).as_confirmed)
        answer = tx.signature(decision.id)
        if not _may_carry(outcome) or list_replacements(tx, decision) or (answer is not None and not answer.signed):
            return 0
    return with_cost(tx, decision).amount_pence or 0


def _may_carry(outcome: Outcome | None) -> bool:
    if outcome is None:
        return False
    return outcome.result is Result.CARRIED or (outcome.result is Result.UNDETERMINED and bool(outcome.waiting_for))


def list_overspent_by_corrections(
    tx: Transaction, changes: Iterable[Change], effects: Sequence[Effect], reader: str
) -> tuple[Balance, ...]:
    """Return the balance of each budget that corrections would add spending to, and leave below zero."""
    chosen = {change.decision: change.budget for change in changes if isinstance(change, WordingChange)}
    costs: dict[str, list[tuple[Decision, int]]] = {}
    raised = set()
    for effect in effects:
        decision = tx.decision(effect.decision)
        before, after = _get_cost(effect.before), _get_cost(effect.after)
        if decision is None or before == after or list_replacements(tx, decision):
            continue
        budget = find_budget(tx, decision) or chosen.get(decision.id, "")
        costs.setdefault(budget, []).append((decision, after))
        if after > before:
            raised.add(budget)
    balances = (forecast_balance(tx, budget, costs[budget], reader) for budget in sorted(raised))
    return tuple(balance for balance in balances if balance is not None and balance.left < 0)


def _get_cost(standing: Standing) -> int:
    return (standing.pence or 0) if _may_carry(standing.outcome) else 0
