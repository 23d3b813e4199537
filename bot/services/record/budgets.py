"""What is left of a body's budgets: what was given, less what was decided, signed for or not."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.services.record.outcomes import can_replace, get_closing_order, list_versions
from bot.services.record.spending import find_budget, find_spending_word, list_commitments

if TYPE_CHECKING:
    from collections.abc import Iterable, Sequence
    from datetime import datetime

    from bot.services.record.spending import Commitment
    from storage.facts import Body, Budget, Decision
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class BudgetBrief:
    """A budget with what was added to it, and the decisions that use it."""

    budget: Budget
    changes: tuple[Budget, ...]
    used: tuple[Decision, ...]
    """Oldest first, each with the amount that counts against the budget."""
    refused: frozenset[str] = frozenset()
    """The IDs of those among them whose ratification was refused, or whose replacement's was."""
    replaced: frozenset[str] = frozenset()
    """The IDs of those among them that were replaced, and still count in part."""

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

    def find_left_after(self, decision: Decision) -> int:
        """Return the balance after a closed decision, without anything that was entered or decided later."""
        order = get_closing_order(decision)
        changes = tuple(change for change in self.changes if change.entered_at <= order[0])
        used = tuple(earlier for earlier in self.used if get_closing_order(earlier) <= order)
        return replace(self, changes=changes, used=used).left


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
    return _load_briefs(tx, body.id, [budget for budget in entered if budget.adds_to is None], until)


def list_running_budgets(tx: Transaction, body: Body) -> tuple[Budget, ...]:
    """Return the budgets that can be spent from today."""
    entries = tx.budgets(body.id)
    if not entries:
        return ()
    today = tx.now().astimezone(ZoneInfo(tx.terms(body.terms).time_zone)).date()
    return tuple(entry for entry in entries if entry.adds_to is None and entry.begins <= today <= entry.ends)


def budgets_now(tx: Transaction, body: Body) -> tuple[BudgetBrief, ...]:
    """Return the budgets that can be spent from today, with their balances."""
    return _load_briefs(tx, body.id, list_running_budgets(tx, body), None)


def funding_of(tx: Transaction, decision: Decision, *, reckon: bool = True) -> FundingBrief | None:
    """Return a decision's budget and project, or None if it has neither.

    `reckon` adds the balances that are not stored, which means reading every decision on the same budget.
    """
    funding, budget_id = tx.funding(decision), find_budget(tx, decision)
    budget = tx.budget(budget_id) if budget_id else None
    if budget is None:
        return FundingBrief(budget="", name="", left=None, project=funding.project) if funding else None
    left, after = funding.left_pence if funding else None, None
    if reckon and funding is None and (word := find_spending_word(tx, decision)) is not None:
        left = find_available(tx, budget, decision, word.at)
    if reckon and decision.closed_at is not None:
        after = _load_briefs(tx, decision.body, [budget], decision.closed_at)[0].find_left_after(decision)
    project = funding.project if funding else ""
    return FundingBrief(budget=budget.id, name=budget.name, left=left, project=project, after=after)


def find_available(tx: Transaction, budget: Budget, decision: Decision, at: datetime) -> int:
    """Return what a budget had left for a decision at a moment, including what the versions that it replaces held."""
    (brief,) = _load_briefs(tx, decision.body, [budget], at)
    replaceable = {version.id for version in list_versions(tx, decision) if can_replace(decision.channel, version)}
    versions = (replaceable - brief.refused) | {decision.id}
    return replace(brief, used=tuple(used for used in brief.used if used.id not in versions)).left


def load_commitments(
    tx: Transaction, body: str, budgets: Iterable[Budget], until: datetime | None = None
) -> tuple[Commitment, ...]:
    """Return every commitment that may be paid from one of these budgets."""
    ids = [funding.decision for budget in budgets for funding in tx.fundings(budget.id)]
    ids += tx.reclassified_decisions(body)
    tx.together("decisions", ids)
    return list_commitments(tx, filter(None, map(tx.decision, ids)), until)


def build_budget_brief(budget: Budget, entries: Iterable[Budget], commitments: Iterable[Commitment]) -> BudgetBrief:
    """Add up a budget from those of the entries and commitments that belong to it."""
    own = [commitment for commitment in commitments if commitment.budget == budget.id and commitment.pence]
    return BudgetBrief(
        budget=budget,
        changes=tuple(entry for entry in entries if entry.adds_to == budget.id),
        used=tuple(commitment.counted for commitment in own),
        refused=frozenset(commitment.decision.id for commitment in own if commitment.refused),
        replaced=frozenset(commitment.decision.id for commitment in own if commitment.replaced),
    )


def _load_briefs(
    tx: Transaction, body: str, budgets: Sequence[Budget], until: datetime | None
) -> tuple[BudgetBrief, ...]:
    if not budgets:
        return ()
    entries = [entry for entry in tx.budgets(body) if until is None or entry.entered_at <= until]
    commitments = load_commitments(tx, body, budgets, until)
    return tuple(build_budget_brief(budget, entries, commitments) for budget in budgets)
