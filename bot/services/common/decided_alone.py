"""Say whether one person takes a decision."""

from __future__ import annotations

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from storage.facts import Decision
    from storage.transaction import Transaction


def is_decided_alone(tx: Transaction, decision: Decision) -> bool:
    """Return whether one person takes the decision. The channel then gets only its card, and no separate result."""
    return tx.terms_on(decision).channels[decision.channel].alone
