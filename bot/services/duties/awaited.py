"""Count a committee's decisions that still await a signature, ratification or confirmation."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Waiting
from bot.services.record.disputes import waits_for
from bot.services.record.rules_input import load_facts
from storage.facts import DecisionState

if TYPE_CHECKING:
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class Awaited:
    """The counts include confidential decisions, because the decision log shows every reader their status."""

    unsigned: int = 0
    unratified: int = 0
    declined: int = 0
    """Decisions whose signature was declined. They are not among the unsigned."""
    unconfirmed: int = 0


def count_awaited(tx: Transaction, body: str) -> Awaited:
    closed = (decision for decision in tx.unsettled(body) if decision.current_state is DecisionState.CLOSED)
    waits = [(facts, waits_for(tx, facts)) for facts in (load_facts(tx, decision) for decision in closed)]
    to_sign = [facts for facts, steps in waits if Waiting.SIGNATURE in steps and facts.decision.veto_until is None]
    declined = sum(facts.signature is not None and not facts.signature.signed for facts in to_sign)
    return Awaited(
        unsigned=len(to_sign) - declined,
        unratified=sum(Waiting.RATIFICATION in steps for _, steps in waits),
        declined=declined,
        unconfirmed=sum(Waiting.CONFIRMATION in steps for _, steps in waits),
    )
