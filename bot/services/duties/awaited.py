"""Count a committee's decisions that still await a signature or ratification."""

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


def count_awaited(tx: Transaction, body: str) -> Awaited:
    closed = (decision for decision in tx.unsettled(body) if decision.current_state is DecisionState.CLOSED)
    waits = [(decision, waits_for(tx, load_facts(tx, decision))) for decision in closed]
    return Awaited(
        unsigned=sum(Waiting.SIGNATURE in steps and decision.veto_until is None for decision, steps in waits),
        unratified=sum(Waiting.RATIFICATION in steps for _, steps in waits),
    )
