"""A vote that takes the place of another keeps what was known of the matter: conflicts, rulings, and money."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.rules.decision.money import find_money_class
from bot.services.decisions.money import judge_as

if TYPE_CHECKING:
    from storage.facts import Decision
    from storage.transaction import Transaction


def bring_along(tx: Transaction, earlier: Decision, decision: Decision) -> None:
    """Whoever had no vote on the earlier one has none on this one, and what committed money still does."""
    terms = tx.terms_on(decision)
    kind = find_money_class(terms, decision.decision_class, decision.channel) if earlier.said_money else None
    if kind is not None:
        said = replace(tx.money_words(earlier.id)[-1], id=tx.new_id(), decision=decision.id, at=tx.now())
        judge_as(tx, decision, terms, kind, said)
