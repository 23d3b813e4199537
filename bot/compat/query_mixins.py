"""Query mixins of earlier releases that have since been split."""

from __future__ import annotations

from storage.queries.budgets import BudgetQueries
from storage.queries.stating import StatementQueries


class Stating(StatementQueries, BudgetQueries):
    """The statement and budget queries in one mixin."""
