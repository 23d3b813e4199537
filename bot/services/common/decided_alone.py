"""Find a decision's body, and say whether one person takes the decision."""

from __future__ import annotations

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from storage.facts import Body, Decision
    from storage.transaction import Transaction


def is_decided_alone(tx: Transaction, decision: Decision) -> bool:
    """Return whether one person takes the decision. The channel then gets only its card, and no separate result."""
    return tx.terms_on(decision).channels[decision.channel].alone


def get_body(tx: Transaction, decision: Decision) -> Body:
    """Return a decision's body. The database guarantees that it exists, so the LookupError is never raised."""
    body = tx.body(decision.body)
    if body is None:
        raise LookupError(decision.body)
    return body
