"""Find the decisions in force that a vote or a motion takes the place of, however many versions lie between."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.facts.findings import Result
from bot.services.record.disputes import list_successors
from bot.services.record.outcomes import get_closing_order, list_versions, outcome_now, would_end
from bot.services.record.rules_input import load_facts
from storage.facts import DecisionState

if TYPE_CHECKING:
    from storage.facts import Decision
    from storage.transaction import Transaction


def list_replaced(tx: Transaction, decision: Decision) -> list[Decision]:
    """Return the versions that a decision replaced, or would if it were carried, latest first.

    Those that are in force come before any whose result is still to come. An open vote also replaces what was decided
    after it started, such as a chair's action on the same spending.
    """
    if decision.rescinds or decision.state is DecisionState.WITHDRAWN:
        return []
    in_force, waiting = [], []
    for version in sorted(list_versions(tx, decision), key=get_closing_order, reverse=True):
        is_earlier = decision.state is DecisionState.OPEN or get_closing_order(version) < get_closing_order(decision)
        if not is_earlier or version.current_state is not DecisionState.CLOSED:
            continue
        if version.rescinds or not would_end(tx, decision, version):
            continue
        successors = list_successors(tx, version)
        if successors and successors[0].id != decision.id:
            continue
        facts = load_facts(tx, version)
        outcome = outcome_now(tx, facts.as_confirmed)
        if outcome is None or (facts.signature is not None and not facts.signature.signed):
            continue
        if outcome.result is Result.CARRIED:
            in_force.append(version)
        elif outcome.waiting_for and successors:
            waiting.append(version)
    return in_force + waiting
