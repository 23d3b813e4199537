"""Lift a decision's confidentiality, because it was marked by mistake or the reason no longer applies."""

from dataclasses import dataclass

from bot.rules.facts.findings import Refusal
from bot.services.checks.permissions import check_permission, not_met
from bot.services.participants.confidentiality import can_read_decision
from bot.services.participants.decision_roles import offices
from bot.services.shared_writes.messages import send_confidential_copies
from bot.services.shared_writes.refusals import refuse, refuse_unknown
from storage.facts import Act
from storage.queries.inbox import service_result
from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class Disclose:
    act: Act
    decision: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class Disclosed:
    decision: str
    ref: str


def disclose(tx: Transaction, command: Disclose) -> Disclosed | Refusal:
    """Make a confidential decision and its papers public. Its opener or the chair may, if they can read it."""
    decision = tx.lock_decision(command.decision, exclusive=True)
    if decision is None:
        return refuse_unknown("no-such-decision")
    terms = tx.terms_on(decision)
    roles = offices(tx, decision, terms, command.act.person)
    finding = check_permission("disclosure", roles, decision=decision, terms=terms, now=tx.now())
    if finding is None and not can_read_decision(tx, decision):
        finding = not_met(terms, "item-hidden", "conflicts")
    if finding is not None:
        return refuse(tx, "disclosure", finding, decision)
    if decision.confidential is not None:
        send_confidential_copies(tx, decision)
        tx.update_decision(decision.id, confidential=None)
        tx.log(decision.body, "slack:decision:disclosed", {"ref": decision.ref}, decision=decision.id)
    return Disclosed(decision=decision.id, ref=decision.ref)
