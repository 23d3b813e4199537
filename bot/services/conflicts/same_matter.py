"""A vote that takes the place of another keeps what was known of the matter: conflicts, rulings, and money."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.rules.decision.money import find_money_class
from bot.services.conflicts.on_decisions import enter_conflict
from bot.services.conflicts.ruling_effects import carry_out_ruling
from bot.services.decisions.money import judge_as

if TYPE_CHECKING:
    from storage.facts import Conflict, Decision, ItemConflict
    from storage.transaction import Transaction


def bring_along(tx: Transaction, earlier: Decision, decision: Decision) -> None:
    """Whoever had no vote on the earlier one has none on this one, and what committed money still does."""
    terms = tx.terms_on(decision)
    for one in (one for one in tx.conflicts(earlier.id) if one.seat in terms.seat_ids):
        copy = replace(one, id=tx.new_id(), decision=decision.id, ruling=None, ruled_by=None, ruled_at=None)
        bring_conflict(tx, decision, copy, one, after=earlier.id)

    kind = find_money_class(terms, decision.decision_class, decision.channel) if earlier.said_money else None
    if kind is not None:
        said = replace(tx.money_words(earlier.id)[-1], id=tx.new_id(), decision=decision.id, at=tx.now())
        judge_as(tx, decision, terms, kind, said)


def bring_conflict(
    tx: Transaction, decision: Decision, copy: Conflict, was: Conflict | ItemConflict, **source: str
) -> None:
    """Enter the copy of what was declared elsewhere, with its ruling if it had one. `source`: where, for the log."""
    if was.ruling is None or was.ruled_by is None or was.ruled_at is None:
        enter_conflict(tx, decision, copy)
        return
    tx.add_conflict(copy)
    data = {"conflict": copy.id, "of_seat": copy.seat, **source}
    tx.log(decision.body, "slack:conflict:brought", data, decision=decision.id)
    carry_out_ruling(tx, decision, copy, was.ruling, by=was.ruled_by, at=was.ruled_at)
