"""Old calls that copied interests from one vote or agenda item to the next."""

from __future__ import annotations

from dataclasses import replace

from bot.compat.conflicts import enter_conflict
from bot.services.decisions.matter_interests import apply_to_decision, join_matters
from bot.services.decisions.money import carry_spending
from bot.services.decisions.ruling_effects import carry_out_ruling
from storage.facts import Conflict, Decision, ItemConflict
from storage.transaction import Transaction


def bring_along(tx: Transaction, earlier: Decision, decision: Decision) -> None:
    """Apply an earlier decision's interests, rulings and statement of spending to a later one."""
    source, stored = tx.decision(earlier.id), tx.decision(decision.id)
    if source is not None and stored is not None:
        join_matters(tx, stored.matter, source.matter)
        stored = replace(stored, matter=source.matter)
        apply_to_decision(tx, stored if stored.money_class else carry_spending(tx, stored))


def bring_conflicts(tx: Transaction, decision: Decision, meeting: str, item: str) -> None:
    """Apply an agenda item's interests and rulings to a decision."""
    source, stored = tx.item(item), tx.decision(decision.id)
    if source is not None and source.meeting == meeting and stored is not None:
        join_matters(tx, stored.matter, source.matter)
        apply_to_decision(tx, replace(stored, matter=source.matter))


def bring_conflict(
    tx: Transaction, decision: Decision, copy: Conflict, was: Conflict | ItemConflict, **source: str
) -> None:
    """Store `copy` on a decision, with the ruling of `was` if it has one. `source` goes in the audit log."""
    copy = replace(copy, interest=None)
    if was.ruling is None or was.ruled_by is None or was.ruled_at is None:
        enter_conflict(tx, decision, copy)
        return
    tx.add_conflict(copy)
    data = {"conflict": copy.id, "of_seat": copy.seat, **source}
    tx.log(decision.body, "slack:conflict:brought", data, decision=decision.id)
    carry_out_ruling(tx, decision, copy, was.ruling, by=was.ruled_by, at=was.ruled_at)
