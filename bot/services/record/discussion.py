"""Whether a matter is still being discussed, so that nobody votes on it yet."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.conduct.periods import discussion
from bot.rules.facts.findings import Finding

if TYPE_CHECKING:
    from bot.rules.terms.parts import Terms
    from storage.facts import Decision
    from storage.transaction import Transaction


def still_discussed(tx: Transaction, terms: Terms, decision: Decision) -> Finding | None:
    """Why it is too early to vote or to answer; None where it is not."""
    if decision.votes_from is None or not decision.discussed_at(tx.now()):
        return None
    said = discussion(terms, terms.decision_class(decision.decision_class), decision.channel)
    facts = {"ref": decision.ref, "earliest": decision.votes_from.isoformat()}
    return Finding(code="still-discussed", clause=said.clause if said else "", met=False, facts=facts, reading="state")
