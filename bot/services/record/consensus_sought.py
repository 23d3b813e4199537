"""Whether agreement is sought before there is a vote."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.decision.stages import is_consensus_first
from bot.rules.facts.record import Channel
from storage.facts import StepKind

if TYPE_CHECKING:
    from bot.rules.terms.parts import Terms
    from storage.facts import Decision
    from storage.transaction import Transaction


def seeks_consensus(terms: Terms, decision: Decision) -> bool:
    """Whether a decision begins by seeking agreement here; a meeting seeks it aloud, before it is opened."""
    return decision.channel is Channel.REMOTE and is_consensus_first(terms, decision.channel)


def at_consensus(tx: Transaction, terms: Terms, decision: Decision) -> bool:
    """Whether agreement is still sought, so that there is no vote yet."""
    return seeks_consensus(terms, decision) and all(step.kind is not StepKind.VOTE for step in tx.steps(decision.id))
