"""Choose and record the budget that pays for a decision."""

from __future__ import annotations

from datetime import date, datetime, time
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Channel
from bot.rules.parsing.currencies import STERLING, format_sum
from bot.services.common.fields import read_day
from bot.services.record.budgets import find_available, find_ended_budget
from bot.services.record.chosen_budget import NO_BUDGET, find_preset, has_choice, list_offered_budgets
from bot.services.record.totals import EVERYONE
from storage.facts import Funding

if TYPE_CHECKING:
    from bot.services.decisions.proposal import Draft, OpenDecision
    from storage.facts import Body, Decision
    from storage.transaction import Transaction


def budget_named(
    tx: Transaction, body: Body, form: OpenDecision, amount: int | None, at: datetime | None = None
) -> str | Finding:
    """Return the ID of the budget that pays for a form's amount, among those that are current or future at `at`.

    Return "" if there is no amount or no budget, and a finding if a budget has to be chosen. If the form names none
    and no one can be asked, the preset pays.
    """
    at, replaced = at or tx.now(), form.replaces if form.channel is Channel.MEETING else form.after
    earlier, reader = tx.decision(replaced) if replaced else None, form.act.person if form.confidential else EVERYONE
    ended = find_ended_budget(tx, body, [earlier], form.channel, at, reader=reader) if amount and earlier else None
    if ended is not None and form.budget in ("", ended.id):
        return ended.id
    offered = list_offered_budgets(tx, body, at) if amount and form.budget != NO_BUDGET else ()
    if not offered:
        return ""
    if any(budget.id == form.budget for budget in offered):
        return form.budget
    closing = read_day(form.date) if form.date else None
    if isinstance(closing, date):
        at = datetime.combine(closing, time.min, ZoneInfo(tx.terms(body.terms).time_zone))
    preset = find_preset(tx, body, offered, at, [earlier] if earlier else ())
    if form.budget or not preset or (form.can_ask and has_choice(offered, preset)):
        return Finding(code="budget-unnamed", met=False, reading="entry")
    return "" if preset == NO_BUDGET else preset


def keep_funding(tx: Transaction, decision: Decision, draft: Draft) -> None:
    """Store and log a spending decision's budget and project, with the budget's balance at that time."""
    if decision.amount_pence and (draft.budget or draft.project):
        store_funding(tx, decision, draft.budget, project=draft.project)


def store_funding(tx: Transaction, decision: Decision, budget_id: str, *, project: str) -> None:
    budget = tx.budget(budget_id) if budget_id else None
    left = find_available(tx, budget, decision, tx.now()) if budget else None
    funding = Funding(
        team=decision.team,
        decision=decision.id,
        budget=budget_id or None,
        left_pence=left,
        project=project,
    )
    tx.add(funding)
    data = {
        "budget": funding.budget,
        "left_pence": left,
        "project": tx.text(funding.project) if funding.project else None,
    }
    tx.log(decision.body, "slack:decision:funded", data, decision=decision.id)


def sum_written(pence: int | None, currency: str = STERLING) -> str:
    """Format an amount (£12,500), or return "" for zero or None."""
    return format_sum(pence, currency) if pence else ""
