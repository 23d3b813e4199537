"""Enter, adjust and list a body's budgets. Its officers change them, and everyone in the body can read them."""

from __future__ import annotations

from dataclasses import dataclass, replace
from datetime import timedelta
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding, Refusal
from bot.rules.parsing.currencies import STERLING
from bot.services.common.batch_reads import read_decisions
from bot.services.common.currency import get_currency
from bot.services.common.fields import TITLE_LIMIT, FieldErrors, check_words, clean_text, parse_amount, read_day
from bot.services.common.looking import can_see_in_body
from bot.services.common.permissions import check_role
from bot.services.common.refusals import refuse_in, refuse_unknown
from bot.services.common.visibility import Shown
from bot.services.people.in_body import bodies_of, body_asked
from bot.services.people.places import roles_in
from bot.services.record.budgets import BudgetBrief, budgets_now, budgets_of, sum_unbudgeted
from bot.services.record.chosen_budget import MoveBrief, describe_body_moves
from bot.services.record.status_facts import read_status
from bot.services.record.totals import Coverage
from storage.facts import Act, Budget
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from collections.abc import Sequence
    from datetime import date

    from bot.rules.terms.parts import Terms
    from storage.facts import Body, Decision
    from storage.transaction import Transaction

SOURCE_LIMIT = 150
RECENT = timedelta(days=366)


@dataclass(frozen=True, slots=True, kw_only=True)
class EnterBudget:
    """The submitted budget form.

    `adds_to` is the ID of an existing budget to adjust, which keeps its dates. With `less`, the amount is subtracted.
    """

    act: Act
    body: str
    name: str
    source: str
    amount: str
    begins: str = ""
    ends: str = ""
    adds_to: str = ""
    less: bool = False


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class BudgetEntered:
    """The budget that was entered or adjusted. `left_pence` is the amount still available."""

    budget: str
    name: str
    left_pence: int
    coverage: Coverage = Coverage.COMPLETE
    currency: str = STERLING


@dataclass(frozen=True, slots=True, kw_only=True)
class BudgetsQuery:
    """Selects the body given by `body` or by `channel`, or else all of the requester's bodies."""

    act: Act
    channel: str = ""
    body: str = ""
    only_recent: bool = False
    """Leave out the budgets that ended over a year ago."""
    max_statuses: int | None = None
    """Read the status of only this many of each budget's latest decisions. The sums still count them all."""


@dataclass(frozen=True, slots=True, kw_only=True)
class BudgetsBrief:
    """A body's budgets. `may_enter` says whether the reader may enter one."""

    body: Body
    terms: Terms
    budgets: tuple[BudgetBrief, ...]
    may_enter: bool
    unbudgeted: int = 0
    """The spending, in pence, that was decided during these budgets' periods but charged to none of them."""
    moves: tuple[MoveBrief, ...] = ()
    has_older: bool = False
    """Budgets that ended over a year ago are left out."""


def budgets_shown(tx: Transaction, query: BudgetsQuery) -> tuple[BudgetsBrief, ...]:
    """Return the budgets of each selected body that the requester may see, with the amounts spent and left."""
    named = body_asked(tx, query.body, query.channel)
    person = query.act.person
    bodies = (named,) if named else bodies_of(tx, person)
    tx.together("bodies", [body.id for body in bodies])
    return tuple(
        _brief(tx, body, query) for body in bodies if can_see_in_body(tx, Shown.BUDGETS, body.id, person, query.channel)
    )


def _brief(tx: Transaction, body: Body, query: BudgetsQuery) -> BudgetsBrief:
    person = query.act.person
    terms = tx.terms(body.terms)
    may_enter = check_role("budget", roles_in(tx, body.id, terms, person), terms) is None
    if query.only_recent:
        budgets = budgets_now(tx, body, person, tx.now() - RECENT)
    else:
        budgets = budgets_of(tx, body, reader=person)
    return BudgetsBrief(
        has_older=len(budgets) < sum(entry.adds_to is None for entry in tx.budgets(body.id)),
        body=body,
        terms=terms,
        budgets=_add_statuses(tx, budgets, query.max_statuses),
        may_enter=may_enter,
        unbudgeted=sum_unbudgeted(tx, budgets, reader=person),
        moves=describe_body_moves(tx, body.id, person) if budgets else (),
    )


def _add_statuses(tx: Transaction, budgets: Sequence[BudgetBrief], limit: int | None) -> tuple[BudgetBrief, ...]:
    in_force = {brief.budget.id: _list_latest_in_force(tx, brief, limit) for brief in budgets}
    read_decisions(tx, [decision for decisions in in_force.values() for decision in decisions])
    return tuple(_read_statuses(tx, brief, in_force[brief.budget.id]) for brief in budgets)


def _list_latest_in_force(tx: Transaction, budget: BudgetBrief, limit: int | None) -> list[Decision]:
    """Return the stored decisions, because those in the brief have the amount that counts in place of their cost."""
    latest = budget.used[::-1][:limit]
    stored = (tx.decision(used.id) for used in latest if budget.states[used.id].is_in_force)
    return [decision for decision in stored if decision]


def _read_statuses(tx: Transaction, budget: BudgetBrief, in_force: Sequence[Decision]) -> BudgetBrief:
    statuses = {decision.id: read_status(tx, decision) for decision in in_force}
    return replace(budget, statuses=statuses)


def enter_budget(tx: Transaction, command: EnterBudget) -> BudgetEntered | FieldErrors | Refusal:
    """Record a new budget or an adjustment to one. Entries never change, so a mistake needs another entry."""
    body = tx.lock_body(command.body)
    if body is None:
        return refuse_unknown("no-such-body")
    terms = tx.terms(body.terms)
    if (finding := check_role("budget", roles_in(tx, body.id, terms, command.act.person), terms)) is not None:
        return refuse_in(tx, "budget", finding, body=body.id)
    budgets = budgets_of(tx, body, reader=command.act.person)
    existing = next((brief for brief in budgets if brief.budget.id == command.adds_to), None)
    budget = _parse_budget(tx, command, existing)
    if isinstance(budget, FieldErrors):
        return budget

    tx.add_budget(budget)
    data = {
        "budget": budget.id,
        "adds_to": budget.adds_to,
        "amount_pence": budget.amount_pence,
        "begins": budget.begins.isoformat(),
        "ends": budget.ends.isoformat(),
        "text": tx.text(f"{budget.name}\n{budget.source}"),
    }
    tx.log(body.id, "slack:budget:changed" if existing else "slack:budget:entered", data)
    if existing is None:
        return BudgetEntered(
            budget=budget.id, name=budget.name, left_pence=budget.amount_pence, currency=terms.currency
        )
    left = existing.left + budget.amount_pence
    return BudgetEntered(
        budget=budget.id,
        name=existing.budget.name,
        left_pence=left,
        coverage=existing.coverage,
        currency=terms.currency,
    )


def _parse_budget(tx: Transaction, command: EnterBudget, existing: BudgetBrief | None) -> Budget | FieldErrors:
    errors: dict[str, Finding] = {}
    name, source = clean_text(command.name), clean_text(command.source)
    if (problem := check_words(name, name="words", limit=TITLE_LIMIT)) is not None:
        errors["name"] = problem
    if (problem := check_words(source, name="words", limit=SOURCE_LIMIT)) is not None:
        errors["source"] = problem
    amount = parse_amount(command.amount, get_currency(tx, command.body))
    if isinstance(amount, Finding) or amount == 0:
        errors["amount"] = (
            amount if isinstance(amount, Finding) else Finding(code="amount-zero", met=False, reading="entry")
        )
        amount = 0
    if command.adds_to and existing is None:
        errors["adds_to"] = Finding(code="budget-unnamed", met=False, reading="entry")
    days = (existing.budget.begins, existing.budget.ends) if existing else _parse_period(command, errors)
    if errors or days is None:
        return FieldErrors(errors=errors)
    return Budget(
        team=tx.team,
        id=tx.new_id(),
        body=command.body,
        name=name,
        source=source,
        begins=days[0],
        ends=days[1],
        amount_pence=-amount if existing and command.less else amount,
        adds_to=existing.budget.id if existing else None,
        entered_by=command.act.person,
        entered_at=tx.now(),
    )


def _parse_period(command: EnterBudget, errors: dict[str, Finding]) -> tuple[date, date] | None:
    begins, ends = read_day(command.begins), read_day(command.ends)
    errors |= {field: day for field, day in (("begins", begins), ("ends", ends)) if isinstance(day, Finding)}
    if isinstance(begins, Finding) or isinstance(ends, Finding):
        return None
    if ends < begins:
        errors["ends"] = Finding(code="budget-ends-first", met=False, reading="entry")
    return begins, ends
