"""Work out what a member's report of spending means for a decision's cost, and for earlier votes in its words."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.services.common.spending import find_spending_word, is_spending
from bot.services.record.disputes import is_in_force
from bot.services.record.lost_before import bare
from bot.services.record.outcomes import list_versions
from storage.facts import DecisionState

if TYPE_CHECKING:
    from storage.facts import Decision, MoneyWord
    from storage.transaction import Transaction


def find_later_report(tx: Transaction, decision: Decision) -> MoneyWord | None:
    """Return a statement of spending from a later vote in the same words, if this one was carried as ordinary business.

    Such a decision did not pass the spending rule, so it authorises no spending.
    """
    if decision.outcome is None or not tx.opened_again(decision.id) or is_spending(tx, decision):
        return None
    words = [
        word
        for version in list_versions(tx, decision)
        if version.money_class and version.opened_at > decision.opened_at and bare(version.text) == bare(decision.text)
        for word in tx.money_words(version.id)
    ]
    return words[-1] if words and words[-1].commits and is_in_force(tx, decision) else None


def with_cost(tx: Transaction, decision: Decision) -> Decision:
    """Return the decision for display. If it names no amount and a member has named one, it has the member's."""
    word = None if decision.amount_pence or decision.lacks_cost else find_spending_word(tx, decision)
    return replace(decision, amount_pence=word.amount_pence) if word and word.amount_pence else decision


def is_open_spending_vote(tx: Transaction, decision: Decision) -> bool:
    return decision.state is DecisionState.OPEN and is_spending(tx, decision)
