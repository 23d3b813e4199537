"""Find spending whose year or budget is affected by dating a motion at its meeting, and not by its time of entry."""

from __future__ import annotations

from dataclasses import dataclass, replace
from datetime import date
from typing import TYPE_CHECKING

from bot.services.common.spending import find_spending_word
from bot.services.people.meeting_dates import date_decision
from bot.services.record.spending import list_commitments
from bot.services.registers.asked import Asked
from bot.services.registers.decisions import MAX_DECISIONS
from storage.facts import Act, DecisionState

if TYPE_CHECKING:
    from bot.services.record.spending import Commitment
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class RedatedSpendingQuery:
    act: Act
    body: str


@dataclass(frozen=True, slots=True, kw_only=True)
class RedatedSpending:
    """A motion that an earlier release dated `entered_on`. It has no title or cost, which may be confidential."""

    ref: str
    decided_on: date
    entered_on: date
    has_changed_year: bool
    has_changed_budget: bool
    """It names no budget, so it counts towards those that ran on its date, and those are now different ones."""
    stays_in: str
    """The name of the budget that it was charged to, if that budget did not run on the day of the meeting."""


def list_redated_spending(tx: Transaction, query: RedatedSpendingQuery) -> tuple[RedatedSpending, ...]:
    body, upgraded_at = tx.body(query.body), tx.upgraded_at(query.body)
    if body is None or upgraded_at is None:
        return ()
    asked = Asked(body=body, terms=tx.terms(body.terms), now=tx.now())
    closed = tx.decisions(body=body.id, state=DecisionState.CLOSED, limit=MAX_DECISIONS)
    late = {
        decision.id: decision
        for decision in closed
        if decision.opened_at <= upgraded_at and date_decision(tx, decision) != decision.closed_at
    }
    commitments = (claim for claim in list_commitments(tx, late.values()) if claim.decision.id in late)
    commitments = (claim for claim in commitments if claim.pence or not claim.replaced)
    described = (_describe(tx, asked, replace(claim, decision=late[claim.decision.id])) for claim in commitments)
    return tuple(row for row in described if row.has_changed_year or row.has_changed_budget or row.stays_in)


def _describe(tx: Transaction, asked: Asked, commitment: Commitment) -> RedatedSpending:
    decision = commitment.decision
    decided_on, entered_on = asked.day(date_decision(tx, decision)), asked.day(decision.closed_at or asked.now)
    budgets = [budget for budget in tx.budgets(decision.body) if budget.adds_to is None]
    then, at_entry = ([row for row in budgets if row.begins <= day <= row.ends] for day in (decided_on, entered_on))
    funding = tx.funding(decision)
    named = next((budget for budget in budgets if funding is not None and budget.id == funding.budget), None)
    has_amount = bool(decision.amount_pence or ((word := find_spending_word(tx, decision)) and word.amount_pence))
    return RedatedSpending(
        ref=decision.ref,
        decided_on=decided_on,
        entered_on=entered_on,
        has_changed_year=replace(asked, since=decided_on).year != replace(asked, since=entered_on).year,
        has_changed_budget=has_amount and named is None and then != at_entry,
        stays_in=named.name if named is not None and named not in then else "",
    )
