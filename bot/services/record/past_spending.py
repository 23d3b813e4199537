"""Give the ledger's lines as the record showed them at a past moment, before any later correction.

A past balance from `list_commitments` takes the corrected record as true. A confirmed financial log must not.
"""

from __future__ import annotations

import json
from dataclasses import replace
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Result, Waiting
from bot.rules.ledger import State, Stop, Sum
from bot.services.common.spending import is_spending
from bot.services.record.ledger_facts import read_versions
from bot.services.record.outcomes import outcome_now
from bot.services.record.rules_input import load_facts
from bot.services.record.spending import build_commitments, list_proposals
from storage.facts import DecisionState, StepKind
from storage.facts.record_corrections import CorrectionState

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator
    from datetime import datetime

    from bot.rules.facts.findings import Outcome
    from bot.rules.ledger import Version
    from bot.services.record.spending import Commitment
    from storage.facts import Decision
    from storage.facts.record_corrections import Standing
    from storage.transaction import Transaction

COMMITTED = "slack:money:committed"


def list_past_commitments(
    tx: Transaction, decisions: Iterable[Decision], meeting: str, closed_at: datetime, until: datetime
) -> Iterator[Commitment]:
    """Yield the lines of these decisions' proposals at `until`, without any correction since a meeting closed."""
    standings = map_earlier_standings(tx, meeting, closed_at)
    for proposal in list_proposals(tx, decisions):
        earlier = {row.id: undo_corrections(tx, row, closed_at) for row in proposal}
        if not any(is_spending(tx, decision) for decision in earlier.values()):
            continue
        earlier = {name: _assume_confirmed(tx, decision, closed_at) for name, decision in earlier.items()}
        versions = []
        for current in read_versions(tx, earlier.values(), until):
            decision = earlier[current.decision]
            version = _restore_amounts(tx, decision, current, closed_at)
            if decision.id in standings and ((tabled := tx.tabled(decision.id)) is None or tabled.meeting != meeting):
                version = _restore_ratification(version, standings[decision.id].outcome, until)
            versions.append(version)
        yield from build_commitments(tx, earlier.values(), versions, until)


def map_earlier_standings(tx: Transaction, meeting: str, since: datetime) -> dict[str, Standing]:
    """Return how each decision stood before the first correction that changed it at this meeting from `since` on."""
    applied = tx.record_corrections(meeting, CorrectionState.APPLIED)
    later = [(row.settled_at, row.preview) for row in applied if row.preview and row.settled_at]
    later.sort(key=lambda pair: pair[0])
    standings: dict[str, Standing] = {}
    for effect in (effect for at, preview in later if at >= since for effect in preview.effects):
        standings.setdefault(effect.decision, effect.before)
    return standings


def undo_corrections(tx: Transaction, decision: Decision, since: datetime) -> Decision:
    """Return a motion with the result and cost that it had before any correction from `since` on."""
    tabled = tx.tabled(decision.id) if decision.correction else None
    before = map_earlier_standings(tx, tabled.meeting, since).get(decision.id) if tabled else None
    if before is None or before.outcome is None:
        return decision
    return replace(
        decision,
        state=DecisionState.CLOSED,
        closed_at=decision.closed_at or decision.opened_at,
        outcome=_as_announced(before.outcome),
        amount_pence=before.pence,
        lacks_cost=before.outcome.lacks_cost or None,
    )


def _as_announced(outcome: Outcome) -> Outcome:
    """A veto or a refusal to ratify follows a vote that was carried. The ledger applies each at its own time."""
    if outcome.result is Result.VETOED:
        return replace(outcome, result=Result.CARRIED, waiting_for=frozenset({Waiting.SIGNATURE}))
    return replace(outcome, result=Result.CARRIED) if outcome.result is Result.NOT_RATIFIED else outcome


def _assume_confirmed(tx: Transaction, decision: Decision, at: datetime) -> Decision:
    """Return a motion that was waiting for a second person with the result that was entered, whatever they said."""
    if decision.outcome is None or Waiting.CONFIRMATION not in decision.outcome.waiting_for:
        return decision
    if any(step.kind is StepKind.ENTRY_REFUSED and step.at < at for step in tx.steps(decision.id)):
        return decision
    facts = load_facts(tx, replace(decision, hold=None))
    steps = tuple(step for step in facts.steps if step.kind is not StepKind.ENTRY_REFUSED)
    outcome = outcome_now(tx, replace(facts, steps=steps, signature=None, ratification=None).as_confirmed)
    return replace(decision, outcome=outcome) if outcome else decision


def _restore_amounts(tx: Transaction, earlier: Decision, version: Version, closed_at: datetime) -> Version:
    """Drop what later corrections added, and put back an amount already spent that has since been changed."""
    version = replace(version, corrections=tuple(row for row in version.corrections if row.at < closed_at))
    current = tx.decision(earlier.id)
    if current is not None and current.names_spending and not earlier.names_spending:
        version = replace(version, cost=None)  # The correction that gave it a cost also made its type spending.
    if version.spent is None or version.spent.at <= closed_at:
        return version
    events = [event for event in tx.entries_of(earlier.body, COMMITTED) if earlier.id.encode() in event.bytes]
    sums = [Sum(event.at, json.loads(event.bytes)["data"]["amount_pence"]) for event in events if event.at <= closed_at]
    return replace(version, spent=sums[-1] if sums else None)


def _restore_ratification(version: Version, before: Outcome | None, until: datetime) -> Version:
    """Put back the meeting's answer on ratification, given the decision's outcome before that was corrected."""
    if before is None or (version.stop is not None and version.stop.state is not State.NOT_RATIFIED):
        return version
    refusal = version.stop or Stop(until, State.NOT_RATIFIED)
    return replace(version, stop=refusal if before.result is Result.NOT_RATIFIED else None)
