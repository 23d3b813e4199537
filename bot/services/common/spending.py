"""Work out whether a decision involves spending, from its type, its cost or a member's statement."""

from __future__ import annotations

from typing import TYPE_CHECKING

from storage.facts import StepKind

if TYPE_CHECKING:
    from collections.abc import Iterable

    from storage.facts import Decision, MoneyWord, Step
    from storage.transaction import Transaction


def find_spending_word(tx: Transaction, decision: Decision) -> MoneyWord | None:
    """Return a member's standing statement that the decision involves spending, made while it was open."""
    words = tx.money_words(decision.id) if decision.money_class else ()
    return words[-1] if words and words[-1].commits else None


def is_spending(tx: Transaction, decision: Decision) -> bool:
    """Return whether a decision involves spending, by its type, its amount or a member's statement."""
    if decision.rescinds:
        return False
    return (
        bool(decision.amount_pence or decision.lacks_cost)
        or tx.terms(decision.terms).classes[decision.judged_as].financial
        or find_spending_word(tx, decision) is not None
    )


def is_vote_called(steps: Iterable[Step]) -> bool:
    """Return whether a vote has been called on spending that the plan would have let pass without one."""
    return any(step.kind is StepKind.VOTE for step in steps)
