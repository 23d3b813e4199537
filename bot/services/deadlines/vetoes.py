"""The days in which another body could veto a decision have passed: it takes effect."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Waiting
from bot.services.decisions.signature import redraw_signing, signatories
from bot.services.record.disputes import waits_for
from bot.services.record.rules_input import load_facts
from storage.facts import Act

if TYPE_CHECKING:
    from datetime import datetime

    from storage.facts import Decision
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class EndVeto:
    act: Act
    decision: str


def veto_over(decision: Decision, now: datetime) -> bool:
    """Whether the time for a veto has passed, and nothing has followed from that yet."""
    return decision.veto_until is not None and decision.unopposed_at is None and now >= decision.veto_until


def end_veto(tx: Transaction, command: EndVeto) -> bool:
    """Record that nobody vetoed it in time; False where that says nothing.

    It was answered, or is disputed, or nobody is left who could answer: the days begin again once somebody is asked.
    """
    decision = tx.lock_decision(command.decision, exclusive=True)
    if decision is None or not veto_over(decision, tx.now()):
        return False
    facts = load_facts(tx, decision)
    if Waiting.SIGNATURE not in waits_for(tx, facts) or not signatories(tx, tx.terms_on(decision), facts):
        tx.update_decision(decision.id, veto_until=None)
        return False

    tx.update_decision(decision.id, unopposed_at=tx.now())
    tx.log(decision.body, "clock:veto:lapsed", {"ref": decision.ref}, decision=decision.id)

    redraw_signing(tx, facts)
    return True
