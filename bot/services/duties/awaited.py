"""Count a committee's decisions that are disputed, or that still await a step."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Waiting
from bot.services.record.decision_status import APPROVAL, State
from bot.services.record.status_facts import read_status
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
    disputed: int = 0
    unapproved: int = 0


def count_awaited(tx: Transaction, body: str) -> Awaited:
    closed = (decision for decision in tx.unsettled(body) if decision.current_state is DecisionState.CLOSED)
    statuses = [read_status(tx, decision) for decision in closed]
    return Awaited(
        unsigned=sum(status.needs_signature for status in statuses),
        unratified=sum(Waiting.RATIFICATION in status.steps for status in statuses),
        declined=sum(status.state is State.DECLINED for status in statuses),
        unconfirmed=sum(Waiting.CONFIRMATION in status.steps for status in statuses),
        disputed=sum(status.is_disputed or status.is_ratification_disputed for status in statuses),
        unapproved=sum(APPROVAL in status.steps for status in statuses),
    )
