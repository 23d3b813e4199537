"""End the period in which another body can veto a decision, so that the decision takes effect."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Waiting
from bot.services.decisions.signature import redraw_signing, signatories
from bot.services.record.disputes import waits_for
from bot.services.record.rules_input import load_facts
from bot.services.record.silence import TIME_GIVEN, find_later_veto_end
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
    """Return whether a decision's veto period has expired and the expiry has not been processed yet."""
    return decision.veto_until is not None and decision.unopposed_at is None and now >= decision.veto_until


def end_veto(tx: Transaction, command: EndVeto) -> bool:
    """Record that a decision's veto period expired without a veto, and return whether it was recorded.

    If it has been answered, is disputed, or has no one left to answer, clear the period instead. A new one starts when
    someone is next asked. Time that was lost to a late request or to downtime is made up first.
    """
    decision = tx.lock_decision(command.decision, exclusive=True)
    if decision is None or not veto_over(decision, tx.now()):
        return False
    facts = load_facts(tx, decision)
    eligible = signatories(tx, tx.terms_on(decision), facts)
    if Waiting.SIGNATURE not in waits_for(tx, facts) or not eligible:
        tx.update_decision(decision.id, veto_until=None)
        return False
    if (until := find_later_veto_end(tx, decision, eligible)) is not None:
        tx.update_decision(decision.id, veto_until=until)
        tx.log(decision.body, TIME_GIVEN, {"ref": decision.ref, "veto_until": until.isoformat()}, decision=decision.id)
        redraw_signing(tx, facts)
        return False

    tx.update_decision(decision.id, unopposed_at=tx.now())
    tx.log(decision.body, "clock:veto:lapsed", {"ref": decision.ref}, decision=decision.id)

    redraw_signing(tx, facts)
    return True
