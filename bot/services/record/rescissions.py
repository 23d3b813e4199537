"""Work out which decisions can be rescinded, and which one a new rescission follows."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Result, Waiting
from bot.services.record.disputes import is_disputed, is_in_force
from bot.services.record.outcomes import (
    find_rescinded,
    is_being_written_up,
    list_replacements,
    list_versions,
    outcome_now,
)
from bot.services.record.rules_input import load_facts
from storage.facts import DecisionState

if TYPE_CHECKING:
    from storage.facts import Decision
    from storage.transaction import Transaction

_RESCIND = re.compile(r"\b(?:rescind|rescission|d?diddym)", re.IGNORECASE)


def mentions_rescinding(text: str) -> bool:
    return _RESCIND.search(text) is not None


def can_rescind(tx: Transaction, decision: Decision) -> bool:
    """Return whether a decision is carried, or lacks only its signature, and nothing has finally taken its place.

    A rescission can't be rescinded, because that would revive nothing. One that is disputed or was not ratified can be
    put again.
    """
    if decision.rescinds or decision.state is not DecisionState.CLOSED:
        return False
    facts = load_facts(tx, decision)
    outcome = outcome_now(tx, facts.as_confirmed if is_being_written_up(tx, decision) else facts)
    if outcome is None or not (outcome.result is Result.CARRIED or Waiting.SIGNATURE in outcome.waiting_for):
        return False
    return all(
        later.rescinds and (is_disputed(tx, later) or not is_in_force(tx, later))
        for later in list_replacements(tx, decision)
    )


def find_rescindable(tx: Transaction, decision: Decision | None) -> Decision | None:
    """Return what a rescission that follows a decision would rescind: that one, or the one that it failed to end."""
    while decision is not None and not can_rescind(tx, decision):
        decision = tx.decision(decision.again_of) if decision.again_of else None
    return decision


def find_last_attempt(tx: Transaction, original: Decision) -> Decision:
    """Return the decision that a new rescission puts again: the last attempt to rescind `original`, or else that."""
    attempts = (
        version
        for version in reversed(list_versions(tx, original))
        if version.state is DecisionState.CLOSED and (ended := find_rescinded(tx, version)) and ended.id == original.id
    )
    return next(attempts, original)
