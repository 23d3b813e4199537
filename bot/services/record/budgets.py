"""What is left of a body's budgets: what was given, less what was decided, signed for or not."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.facts.findings import Result
from bot.services.common.batch_reads import read_decisions
from bot.services.record.outcomes import opened_again, outcome_now
from bot.services.record.rules_input import load_facts
from storage.facts import DecisionState

if TYPE_CHECKING:
    from collections.abc import Iterable
    from datetime import datetime

    from storage.facts import Body, Budget, Decision
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class BudgetBrief:
    """A budget with what was added to it, and the decisions that use it."""

    budget: Budget
    changes: tuple[Budget, ...]
    used: tuple[Decision, ...]

    @property
    def amount(self) -> int:
        """All that was given, in pence."""
        return self.budget.amount_pence + sum(one.amount_pence for one in self.changes if not one.earlier)

    @property
    def decided(self) -> int:
        """What was decided on, in pence: what is promised is not free, whether or not it has been signed.

        With what the body had decided before it had Quorate.
        """
        before = sum(one.amount_pence for one in self.changes if one.earlier)
        return sum(one.amount_pence or 0 for one in self.used) - before

    @property
    def left(self) -> int:
        return self.amount - self.decided


@dataclass(frozen=True, slots=True, kw_only=True)
class FundingBrief:
    """Out of which budget a decision is paid. `left`: what there was before it (pence); None: it names no budget."""

    budget: str
    name: str
    left: int | None
    project: str
    after: int | None = None
    """What was left once it had closed."""


def budgets_of(tx: Transaction, body: Body, until: datetime | None = None) -> tuple[BudgetBrief, ...]:
    """A body's budgets as they stood at a moment, or as they are now, in the order in which they were entered."""
    entered = [one for one in tx.budgets(body.id) if until is None or one.entered_at <= until]
    return tuple(_brief(tx, one, entered, until) for one in entered if one.adds_to is None)


def budgets_now(tx: Transaction, body: Body) -> tuple[BudgetBrief, ...]:
    """Those from which money can be decided on today."""
    entered = tx.budgets(body.id)
    if not entered:
        return ()
    today = tx.now().astimezone(ZoneInfo(tx.terms(body.terms).time_zone)).date()
    running = (one for one in entered if one.adds_to is None and one.begins <= today <= one.ends)
    return tuple(_brief(tx, one, entered, None) for one in running)


def funding_of(tx: Transaction, decision: Decision, *, reckon: bool = True) -> FundingBrief | None:
    """What a decision says of its money; None where it says nothing besides the sum.

    `reckon`: with what was left after the close, for which every decision on the same budget is looked at.
    """
    said = tx.funding(decision)
    if said is None:
        return None
    budget = tx.budget(said.budget) if said.budget else None
    name, after = (budget.name if budget else ""), None
    if budget is not None and reckon and decision.closed_at is not None:
        entered = [one for one in tx.budgets(decision.body) if one.entered_at <= decision.closed_at]
        after = _brief(tx, budget, entered, decision.closed_at).left
    return FundingBrief(budget=said.budget or "", name=name, left=said.left_pence, project=said.project, after=after)


def _brief(tx: Transaction, budget: Budget, entered: Iterable[Budget], until: datetime | None) -> BudgetBrief:
    named = [tx.decision(one.decision) for one in tx.fundings(budget.id)]
    found = [one for one in named if one is not None and one.state is DecisionState.CLOSED]
    read_decisions(tx, found)
    used = [one for one in found if _uses(tx, one, until)]
    used.sort(key=lambda one: (one.closed_at or one.opened_at, one.ref))
    changes = tuple(one for one in entered if one.adds_to == budget.id)
    return BudgetBrief(budget=budget, changes=changes, used=tuple(used))


def _uses(tx: Transaction, decision: Decision, until: datetime | None) -> bool:
    """Whether money was promised by it: carried by then, and not decided again since."""
    if until is not None and (decision.closed_at is None or decision.closed_at > until):
        return False
    again = (one for one in opened_again(tx, decision) if one.state is DecisionState.CLOSED)
    if any(until is None or (one.closed_at is not None and one.closed_at <= until) for one in again):
        return False
    outcome = outcome_now(tx, load_facts(tx, decision))
    return outcome is not None and outcome.result is Result.CARRIED
