"""A body's budgets: entered, added to or cut by those in charge, and read by all who belong to it."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding, Refusal
from bot.services.common.fields import TITLE_LIMIT, FieldErrors, check_words, clean_text, parse_amount, read_day
from bot.services.common.looking import can_see_in_body
from bot.services.common.permissions import check_role
from bot.services.common.refusals import refuse_in, refuse_unknown
from bot.services.common.visibility import Shown
from bot.services.people.in_body import bodies_of, body_asked
from bot.services.people.places import roles_in
from bot.services.record.budgets import BudgetBrief, budgets_of, sum_unbudgeted
from bot.services.record.totals import Coverage
from storage.facts import Act, Budget
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from datetime import date

    from bot.rules.terms.parts import Terms
    from storage.facts import Body
    from storage.transaction import Transaction

SOURCE_LIMIT = 150


@dataclass(frozen=True, slots=True, kw_only=True)
class EnterBudget:
    """A form as filled in. `adds_to`: the budget that is changed, whose days hold; `less`: it is cut by the amount."""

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
    """`left_pence`: what can be decided on now."""

    budget: str
    name: str
    left_pence: int
    coverage: Coverage = Coverage.COMPLETE


@dataclass(frozen=True, slots=True, kw_only=True)
class BudgetsQuery:
    """The body `body`, the one that meets in `channel`, or else all the bodies of whoever asks."""

    act: Act
    channel: str = ""
    body: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class BudgetsBrief:
    """`may_enter`: whoever asks may enter a budget."""

    body: Body
    terms: Terms
    budgets: tuple[BudgetBrief, ...]
    may_enter: bool
    unbudgeted: int = 0
    """The pence that were decided while these budgets ran, and are in none of them."""


def budgets_shown(tx: Transaction, query: BudgetsQuery) -> tuple[BudgetsBrief, ...]:
    """Each body's budgets, with what was decided and what is left."""
    here = body_asked(tx, query.body, query.channel)
    person = query.act.person
    asked = (here,) if here else bodies_of(tx, person)
    return tuple(
        _brief(tx, body, person) for body in asked if can_see_in_body(tx, Shown.BUDGETS, body.id, person, query.channel)
    )


def _brief(tx: Transaction, body: Body, person: str) -> BudgetsBrief:
    terms = tx.terms(body.terms)
    may = check_role("budget", roles_in(tx, body.id, terms, person), terms) is None
    budgets = budgets_of(tx, body, reader=person)
    return BudgetsBrief(
        body=body, terms=terms, budgets=budgets, may_enter=may, unbudgeted=sum_unbudgeted(tx, budgets, reader=person)
    )


def enter_budget(tx: Transaction, command: EnterBudget) -> BudgetEntered | FieldErrors | Refusal:
    """Enter a budget, or more or less of one. An entry is never changed: a wrong one is put right by another."""
    body = tx.lock_body(command.body)
    if body is None:
        return refuse_unknown("no-such-body")
    terms = tx.terms(body.terms)
    if (bar := check_role("budget", roles_in(tx, body.id, terms, command.act.person), terms)) is not None:
        return refuse_in(tx, "budget", bar, body=body.id)
    known = budgets_of(tx, body, reader=command.act.person)
    before = next((brief for brief in known if brief.budget.id == command.adds_to), None)
    budget = _read(tx, command, before)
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
    tx.log(body.id, "slack:budget:changed" if before else "slack:budget:entered", data)
    if before is None:
        return BudgetEntered(budget=budget.id, name=budget.name, left_pence=budget.amount_pence)
    left = before.left + budget.amount_pence
    return BudgetEntered(budget=budget.id, name=before.budget.name, left_pence=left, coverage=before.coverage)


def _read(tx: Transaction, command: EnterBudget, before: BudgetBrief | None) -> Budget | FieldErrors:
    errors: dict[str, Finding] = {}
    name, source = clean_text(command.name), clean_text(command.source)
    if (wrong := check_words(name, name="words", limit=TITLE_LIMIT)) is not None:
        errors["name"] = wrong
    if (wrong := check_words(source, name="words", limit=SOURCE_LIMIT)) is not None:
        errors["source"] = wrong
    amount = parse_amount(command.amount)
    if isinstance(amount, Finding) or amount == 0:
        errors["amount"] = (
            amount if isinstance(amount, Finding) else Finding(code="amount-zero", met=False, reading="entry")
        )
        amount = 0
    if command.adds_to and before is None:
        errors["adds_to"] = Finding(code="budget-unnamed", met=False, reading="entry")
    days = (before.budget.begins, before.budget.ends) if before else _days(command, errors)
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
        amount_pence=-amount if before and command.less else amount,
        adds_to=before.budget.id if before else None,
        entered_by=command.act.person,
        entered_at=tx.now(),
    )


def _days(command: EnterBudget, errors: dict[str, Finding]) -> tuple[date, date] | None:
    begins, ends = read_day(command.begins), read_day(command.ends)
    errors |= {field: day for field, day in (("begins", begins), ("ends", ends)) if isinstance(day, Finding)}
    if isinstance(begins, Finding) or isinstance(ends, Finding):
        return None
    if ends < begins:
        errors["ends"] = Finding(code="budget-ends-first", met=False, reading="entry")
    return begins, ends
