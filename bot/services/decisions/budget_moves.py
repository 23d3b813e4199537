"""Move a commitment to another budget, or to none. Each move is a new fact, so it can be moved back."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding, Refusal
from bot.rules.parsing.currencies import STERLING
from bot.services.common.fields import REASON_LIMIT, FieldErrors, check_words, clean_text
from bot.services.common.permissions import check_role
from bot.services.common.refusals import refuse_in, refuse_unknown
from bot.services.people.places import roles_in
from bot.services.record.budgets import list_spending_decisions
from bot.services.record.chosen_budget import NO_BUDGET, find_budget
from bot.services.record.outcomes import can_replace, get_closing_order, list_versions
from bot.services.record.spending_reports import with_cost
from bot.services.record.totals import could_draw_on, count_for
from storage.facts import DecisionState
from storage.facts.money import BudgetMove
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from bot.services.record.spending import Commitment
    from storage.facts import Act, Body, Budget, Decision
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class MoveSpending:
    """The submitted form. `budget` is a budget's ID, or `NO_BUDGET`."""

    act: Act
    body: str
    decision: str
    budget: str
    reason: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class SpendingMoved:
    ref: str
    name: str
    """The name of the budget that now pays, or "" if none does."""


@dataclass(frozen=True, slots=True, kw_only=True)
class MovableQuery:
    act: Act
    body: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Movable:
    """The spending that a person can move, newest first, and the committee's budgets."""

    body: Body
    commitments: tuple[Commitment, ...]
    budgets: tuple[Budget, ...]
    currency: str = STERLING


def list_movable(tx: Transaction, query: MovableQuery) -> Movable | Refusal:
    body = tx.body(query.body)
    if body is None:
        return refuse_unknown("no-such-body")
    if (finding := _check_mover(tx, body)) is not None:
        return Refusal(finding=finding)
    budgets = tuple(budget for budget in tx.budgets(body.id) if budget.adds_to is None)
    decisions = (*list_spending_decisions(tx, body.id, budgets), *tx.unfunded_decisions(body.id))
    commitments = count_for(tx, body.id, decisions, query.act.person).commitments
    return Movable(
        body=body,
        commitments=tuple(line for line in reversed(commitments) if line.pence),
        budgets=budgets,
        currency=tx.terms(body.terms).currency,
    )


def move_spending(tx: Transaction, command: MoveSpending) -> SpendingMoved | FieldErrors | Refusal:
    """Charge a proposal and its replacements to another budget."""
    body = tx.lock_body(command.body)
    if body is None:
        return refuse_unknown("no-such-body")
    if (finding := _check_mover(tx, body)) is not None:
        return refuse_in(tx, "budget", finding, body=body.id)
    decision = tx.decision(command.decision)
    own = [decision] if decision is not None and decision.body == body.id else []
    lines = count_for(tx, body.id, own, command.act.person).commitments
    line = next((line for line in lines if line.decision.id == command.decision and line.pence), None)
    if decision is None or line is None:
        return FieldErrors(errors={"decision": Finding(code="move-not-spending", met=False, reading="entry")})
    budget = next((row for row in tx.budgets(body.id) if row.id == command.budget and row.adds_to is None), None)
    reason = clean_text(command.reason, lines=True)
    errors: dict[str, Finding] = {}
    if code := _check_destination(tx, command.budget, budget, line):
        errors["budget"] = Finding(code=code, met=False, reading="entry")
    if (problem := check_words(reason, name="reason", limit=REASON_LIMIT)) is not None:
        errors["reason"] = problem
    if errors:
        return FieldErrors(errors=errors)
    for version in _list_covered(tx, decision):
        _store_move(tx, version, decision, budget, reason)
    return SpendingMoved(ref=decision.ref, name=budget.name if budget else "")


def _check_mover(tx: Transaction, body: Body) -> Finding | None:
    terms = tx.terms(body.terms)
    return check_role("budget", roles_in(tx, body.id, terms, tx.act.person), terms)


def _list_covered(tx: Transaction, decision: Decision) -> list[Decision]:
    """Return the versions of a proposal that move with a decision, including any vote that is open to replace it.

    A confidential decision takes no public version with it, because that version would show where it went.
    """
    # A vote replaces the chair's action that was taken while it was open, so the order is that of their closes.
    versions = sorted(list_versions(tx, decision), key=lambda row: (row.closed_at is None, get_closing_order(row)))
    place = [version.id for version in versions].index(decision.id)
    earlier = (version for version in versions[:place] if can_replace(decision.channel, version))
    later = (version for version in versions[place + 1 :] if can_replace(version.channel, decision))
    return [
        version
        for version in (*earlier, decision, *later)
        if with_cost(tx, version).amount_pence
        and version.state is not DecisionState.WITHDRAWN
        and (decision.confidential is None or version.confidential is not None)
    ]


def _check_destination(tx: Transaction, chosen: str, budget: Budget | None, line: Commitment) -> str:
    """Return the code of what is wrong with the chosen budget, or "" if nothing is."""
    if budget is None and chosen != NO_BUDGET:
        return "budget-unnamed"
    if (budget.id if budget else "") == line.budget:
        return "move-same-budget"
    # A budget's figures say that they leave out a confidential decision only if it could draw on that budget.
    is_hidden = line.decision.confidential is not None
    return "move-too-far" if budget and is_hidden and not could_draw_on(tx, line.decision, budget) else ""


def _store_move(tx: Transaction, version: Decision, subject: Decision, budget: Budget | None, reason: str) -> None:
    move = BudgetMove(
        team=tx.team,
        id=tx.new_id(),
        body=version.body,
        decision=version.id,
        subject=subject.id,
        was=find_budget(tx, version) or None,
        budget=budget.id if budget else None,
        reason=reason,
        moved_by=tx.act.person,
        at=tx.now(),
    )
    tx.add(move)
    data = {"move": move.id, "was": move.was, "budget": move.budget, "reason": tx.text(reason)}
    tx.log(version.body, "slack:money:moved", data, decision=version.id)
