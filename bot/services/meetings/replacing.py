"""Work out which earlier decision a motion replaces. A motion that replaces none is a proposal of its own."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding
from bot.services.common.fields import FieldErrors
from bot.services.record.disputes import is_in_force
from bot.services.record.lost_before import bare
from storage.facts import DecisionState

if TYPE_CHECKING:
    from storage.facts import AgendaItem, Decision
    from storage.transaction import Transaction


def list_replaceable(tx: Transaction, item: AgendaItem) -> tuple[Decision, ...]:
    """Return the decisions in force on an item's matter."""
    return tuple(decision for decision in tx.matter_decisions(item.matter) if is_in_force(tx, decision))


def check_replaces(tx: Transaction, item: AgendaItem, replaces: str) -> FieldErrors | None:
    """Return a form error if the motion is put in place of a decision that it cannot replace."""
    if not replaces or any(decision.id == replaces for decision in list_replaceable(tx, item)):
        return None
    return FieldErrors(errors={"replaces": Finding(code="replaced-not-in-force", met=False, reading="entry")})


def find_repeated(tx: Transaction, item: AgendaItem, text: str) -> str:
    """Return the ID of the latest closed motion under this item that has the same words, or "" if there is none."""
    motions = {tabled.decision for tabled in tx.tabled_at(item.meeting) if tabled.item == item.id}
    repeated = [
        decision.id
        for decision in (tx.matter_decisions(item.matter) if motions else ())
        if decision.id in motions and decision.state is DecisionState.CLOSED and bare(decision.text) == bare(text)
    ]
    return repeated[-1] if repeated else ""
