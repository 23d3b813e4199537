"""Store and log a vote that was recorded as three numbers, without names."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.record.rules_input import load_facts, with_count
from storage.facts.stating import StoredCount

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.rules.facts.record import UnnamedCount
    from storage.facts import Decision
    from storage.transaction import Transaction

COUNT_RECORDED = "slack:count:recorded"


def store_count(tx: Transaction, decision: Decision, count: UnnamedCount | None, *, by: str = "") -> StoredCount:
    """Store and log a motion's count, which supersedes any earlier one. None says that it has no count.

    The decision may be closed. The caller holds its lock, has used `check_count`, and sends any messages.
    """
    facts = with_count(load_facts(tx, decision), tx.terms_on(decision), count)
    votes_for, votes_against, abstentions = count.figures if count else (0, 0, 0)
    stored = StoredCount(
        team=decision.team,
        id=tx.new_id(),
        decision=decision.id,
        recorded_by=by or tx.act.person,
        at=tx.now(),
        votes_for=votes_for,
        votes_against=votes_against,
        abstentions=abstentions,
        seats=",".join(facts.count_voters),
    )
    tx.add(stored)
    tx.log(decision.body, COUNT_RECORDED, describe_count(stored), decision=decision.id)
    return stored


def describe_count(stored: StoredCount) -> dict[str, object]:
    """Return a count's entry in the audit log. Three zeros mean that there is no count."""
    return {"count": stored.id, "for": stored.votes_for, "against": stored.votes_against, "abstain": stored.abstentions}


def map_count_voters(tx: Transaction, motion: str) -> Mapping[str, str]:
    """Return, by seat, the people who are treated as having voted because a motion has a count without names."""
    decision = tx.decision(motion) if tx.unnamed_count(motion) else None
    return load_facts(tx, decision).count_voters if decision else {}
