"""Queries for a body's budgets and for the decisions that are paid from them."""

from dataclasses import replace
from typing import TYPE_CHECKING

from sqlalchemy import String, bindparam, exists, func, literal_column, or_, select

from storage import tables as t
from storage.facts.base import table_of
from storage.facts.decisions import Decision
from storage.facts.money import Budget, Funding
from storage.queries.scope import TransactionScope

if TYPE_CHECKING:
    from datetime import datetime


_b = table_of(Budget).c
_SELECT_BUDGETS = Budget.select().where(_b.body == bindparam("body")).order_by(_b.number)
_SELECT_FUNDINGS = (
    Funding.select().where(table_of(Funding).c.budget == bindparam("budget")).order_by(table_of(Funding).c.decision)
)
_SELECT_RECLASSIFIED = select(table_of(Decision).c.id).where(
    table_of(Decision).c.team == bindparam("team"),
    table_of(Decision).c.body == bindparam("body"),
    table_of(Decision).c.money_class.is_not(None),
)
_d = table_of(Decision).c
_SELECT_CONFIDENTIAL = (
    Decision.select()
    .where(_d.body == bindparam("body"), _d.confidential.is_not(None))
    .where(_d.closed_at.is_not(None) | _d.correction.is_not(None))
    .order_by(func.coalesce(_d.closed_at, _d.opened_at), _d.ref)
)
_f = table_of(Funding).c
_SELECT_UNFUNDED = Decision.select().where(
    _d.body == bindparam("body"),
    _d.amount_pence > 0,
    # Without statistics, PostgreSQL would answer NOT EXISTS by reading every funding for each decision.
    select(_f.budget).where(_f.team == _d.team, _f.decision == _d.id).scalar_subquery().is_(None),
)
_SELECT_FIRST_OPENED = (
    Decision.select().where(_d.body == bindparam("body")).order_by(_d.opened_at).limit(literal_column("1"))
)
_earlier, _reports, _proposals = (table_of(table).c for table in (t.EarlierDecisions, t.MoneyWords, t.Proposals))
_team, _body = bindparam("team", type_=String), bindparam("body", type_=String)
_HAS_AMOUNTS = select(
    or_(
        exists().where(_b.team == _team, _b.body == _body),
        exists().where(_d.team == _team, _d.body == _body, or_(_d.amount_pence > 0, _d.committed_pence > 0)),
        exists().where(_earlier.team == _team, _earlier.body == _body, _earlier.amount_pence > 0),
        exists().where(
            _proposals.team == _team, _proposals.body == _body, _proposals.amount != "", _proposals.amount != "0"
        ),
        exists().where(
            _d.team == _team,
            _d.body == _body,
            _reports.team == _d.team,
            _reports.decision == _d.id,
            _reports.amount_pence > 0,
        ),
    )
)


class BudgetQueries(TransactionScope):
    """Transaction methods for budgets and the funding of decisions."""

    def add_budget(self, budget: Budget) -> None:
        self._add(budget)

    def budgets(self, body: str) -> tuple[Budget, ...]:
        """Return a body's budgets and their later adjustments, in the order they were entered."""
        rows = self._all(Budget, _SELECT_BUDGETS, body=body)
        return _apply_corrections(rows) if any(row.corrects for row in rows) else rows

    def budget(self, budget: str) -> Budget | None:
        row = self._find(Budget, budget)
        if row is None or not row.earlier:
            return row
        return next((corrected for corrected in self.budgets(row.body) if corrected.id == budget), None)

    def has_amounts(self, body: str) -> bool:
        """Return whether a body has a budget, or any cost that was proposed, decided, reported or imported."""
        return any(found for (found,) in self._link.rows(_HAS_AMOUNTS, team=self.team, body=body))

    def funding(self, decision: Decision) -> Funding | None:
        """Return how a decision is funded. A decision without an amount needs no query."""
        return self._find(Funding, decision.id) if decision.amount_pence else None

    def reclassified_decisions(self, body: str) -> tuple[str, ...]:
        """Return the IDs of a body's decisions of which a member has said that they involve spending."""
        return tuple(decision for (decision,) in self._link.rows(_SELECT_RECLASSIFIED, team=self.team, body=body))

    def confidential_decisions(self, body: str) -> tuple[Decision, ...]:
        """Return a body's closed confidential decisions, and any that a correction struck out, oldest first."""
        return self._all(Decision, _SELECT_CONFIDENTIAL, body=body)

    def first_decision_at(self, body: str) -> datetime | None:
        """Return when a body's first decision was opened, or None if it has none."""
        first = self._one(Decision, _SELECT_FIRST_OPENED, body=body)
        return first.opened_at if first else None

    def unfunded_decisions(self, body: str) -> tuple[Decision, ...]:
        """Return a body's decisions that have an amount and name no budget."""
        return self._all(Decision, _SELECT_UNFUNDED, body=body)

    def fundings(self, budget: str) -> tuple[Funding, ...]:
        """Return the funding of every decision that names this budget."""
        return self._remember(self._all(Funding, _SELECT_FUNDINGS, budget=budget))


def _apply_corrections(rows: tuple[Budget, ...]) -> tuple[Budget, ...]:
    """Give each budget its latest values, and add up its imported spending into one row."""
    current: dict[str, Budget] = {}
    spending: dict[str, str] = {}
    for row in rows:
        if row.corrects:
            first = current[row.corrects]
            current[first.id] = replace(
                row, id=first.id, entered_by=first.entered_by, entered_at=first.entered_at, corrects=None
            )
        elif row.adds_to and row.earlier and row.adds_to in spending:
            first = current[spending[row.adds_to]]
            current[first.id] = replace(first, amount_pence=first.amount_pence + row.amount_pence)
        elif row.adds_to and row.earlier:
            spending[row.adds_to] = row.id
            current[row.id] = replace(row, entered_at=current[row.adds_to].entered_at)
        else:
            current[row.id] = row
    return tuple(row for row in current.values() if row.amount_pence)
