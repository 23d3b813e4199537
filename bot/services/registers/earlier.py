"""List the decisions that were imported from before a body used Quorate."""

from __future__ import annotations

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from bot.services.registers.asked import Asked
    from storage.facts.earlier import EarlierDecision
    from storage.transaction import Transaction


def earlier_lines(tx: Transaction, asked: Asked) -> tuple[EarlierDecision, ...]:
    """List the imported decisions in the requested period. Readers outside the body get none."""
    return tuple(
        row
        for row in (tx.earlier_decisions(asked.body.id) if asked.within else ())
        if (asked.since is None or asked.since <= row.decided_on) and row.decided_on <= asked.last
    )
