"""Out of which budget a decision is paid: named in its form, or the only one that there is."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding
from bot.services.record.budgets import find_available, list_running_budgets
from bot.services.record.spending import NO_BUDGET
from storage.facts import Funding

if TYPE_CHECKING:
    from bot.services.decisions.proposal import Draft, OpenDecision
    from storage.facts import Body, Decision
    from storage.transaction import Transaction


def budget_named(tx: Transaction, body: Body, form: OpenDecision, amount: int | None) -> str | Finding:
    """The budget out of which a sum is paid; "" where there is no sum, or no budget; or that one must be named."""
    if not amount or form.budget == NO_BUDGET:
        return ""
    running = [budget.id for budget in list_running_budgets(tx, body)]
    if form.budget in running or not running:
        return form.budget if running else ""
    if len(running) == 1 and not form.budget:
        return running[0]
    return Finding(code="budget-unnamed", met=False, reading="entry")


def keep_funding(tx: Transaction, body: Body, decision: Decision, draft: Draft) -> None:
    """Keep what was said of the money, with what was left of the budget then."""
    if not decision.amount_pence or not (draft.budget or draft.project):
        return
    budget = tx.budget(draft.budget) if draft.budget else None
    left = find_available(tx, budget, decision, tx.now()) if budget else None
    said = Funding(
        team=decision.team,
        decision=decision.id,
        budget=draft.budget or None,
        left_pence=left,
        project=draft.project,
    )
    tx.add_funding(said)
    data = {"budget": said.budget, "left_pence": left, "project": tx.text(said.project) if said.project else None}
    tx.log(body.id, "slack:decision:funded", data, decision=decision.id)


def sum_written(pence: int | None) -> str:
    """A sum as it would stand in the words of a decision: £12,500; empty where there is none."""
    return f"£{pence // 100:,}.{pence % 100:02}".removesuffix(".00") if pence else ""
