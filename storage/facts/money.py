"""A body's budgets, adjustments to them, and the funding of decisions that commit money."""

from datetime import date, datetime

from sqlalchemy import ForeignKeyConstraint, Index, Text, UniqueConstraint
from sqlmodel import Field

from storage.columns import Instant, Number
from storage.facts.base import Fact, Numbered, column, holds, owned


class Budget(Fact):
    """Money that a body may spend during a period, or an adjustment to an existing budget."""

    team: str
    id: str
    body: str
    name: str = column(Text())
    """The budget's name or, for an adjustment, its purpose."""
    source: str = column(Text())
    """Who provides the money."""
    begins: date
    ends: date
    """Its last day."""
    amount_pence: int = column(Number)
    """Negative if the row cuts a budget or corrects it downwards."""
    adds_to: str | None
    """The ID of the budget that this row adjusts."""
    entered_by: str
    entered_at: datetime = column(Instant())
    earlier: str | None = None
    """Identifies the imported row, if this was recorded before the body used Quorate."""
    corrects: str | None = None
    """The imported budget whose name, source, period and amount this row replaces. Queries apply it and omit it."""

    has_own_methods = True


class Budgets(Budget, Numbered, table=True):
    __table_args__ = (
        UniqueConstraint("team", "id"),
        owned("bodies", "body"),
        Index(None, "team", "body"),
        holds("amount", "amount_pence > 0 OR (adds_to IS NOT NULL AND amount_pence <> 0)"),
        holds("period", "begins <= ends"),
    )


class Funding(Fact):
    """How a decision is funded. `budget` is None if the money comes from none of the body's recorded budgets."""

    team: str = Field(primary_key=True)
    decision: str = Field(primary_key=True)
    budget: str | None
    left_pence: int | None = column(Number)
    """The budget's balance when the decision was put."""
    project: str = column(Text())
    """For a project, how it will be evaluated and how its money is governed."""

    id_field = "decision"


class Fundings(Funding, table=True):
    __table_args__ = (
        owned("decisions", "decision"),
        ForeignKeyConstraint(("team", "budget"), ("budgets.team", "budgets.id")),
        Index(None, "team", "budget"),
    )


class BudgetMove(Fact):
    """A decision's spending was moved from the budget `was` to `budget`. None means no budget."""

    team: str
    id: str
    body: str
    decision: str
    subject: str
    """The decision that was chosen on the form. Each version that moved with it has a row of its own."""
    was: str | None
    budget: str | None
    reason: str = column(Text())
    moved_by: str
    at: datetime = column(Instant())

    order_by = ("number",)


class BudgetMoves(BudgetMove, Numbered, table=True):
    __table_args__ = (
        owned("bodies", "body"),
        owned("decisions", "decision"),
        owned("budgets", "budget"),
        UniqueConstraint("team", "id"),
        Index(None, "team", "body"),
        Index(None, "team", "decision"),
    )
