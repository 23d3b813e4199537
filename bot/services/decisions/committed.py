"""Ask how much was already spent when spending is stopped or reduced, and record the answer."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding
from bot.services.common.currency import get_currency
from bot.services.common.decided_alone import get_body
from bot.services.common.fields import FieldErrors, parse_amount
from bot.services.common.messages import notify
from bot.services.common.permissions import check_role, not_met
from bot.services.common.refusals import refuse, refuse_unknown
from bot.services.decisions.funding import sum_written
from bot.services.people.away import find_away
from bot.services.people.in_body import those_presiding
from bot.services.people.on_decision import SECRETARIAT
from bot.services.people.places import roles_in
from bot.services.record.outcomes import list_versions
from bot.services.record.spending import find_account, is_committed_amount_due
from storage.facts import Act
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from bot.rules.facts.findings import Refusal
    from storage.facts import Decision
    from storage.transaction import Transaction

REQUEST = "committed-request"


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordCommitted:
    """Command to record how much of a decision's cost was committed. `amount` is as typed."""

    act: Act
    decision: str
    amount: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class CommittedRecorded:
    decision: str
    pence: int


def ask_committed(tx: Transaction, decision: Decision) -> None:
    """Ask the Chair how much was spent under a proposal, if the ledger needs that."""
    current = tx.decision(decision.id) or decision
    for version in list_versions(tx, current):
        if is_committed_amount_due(tx, version):
            tx.unsettle(version.id)
            for person in list_asked(tx, version):
                notify(tx, REQUEST, version, person, version.id)


def list_asked(tx: Transaction, decision: Decision) -> tuple[str, ...]:
    """Return the Chair and, while they are away, the secretaries. A deputy has no power over budgets."""
    chairs = those_presiding(tx, get_body(tx, decision))
    is_away = find_away(tx, decision.body).issuperset(chairs)
    return tuple(dict.fromkeys((*chairs, *(tx.officers(decision.body, SECRETARIAT) if is_away else ()))))


def record_committed(tx: Transaction, command: RecordCommitted) -> CommittedRecorded | Refusal | FieldErrors:
    """Record the amount, which returns the rest to the budget. A later answer corrects an earlier one."""
    decision = tx.lock_decision(command.decision, exclusive=True)
    if decision is None:
        return refuse_unknown("no-such-decision")
    terms = tx.terms(get_body(tx, decision).terms)
    finding = check_role("budget", roles_in(tx, decision.body, terms, command.act.person), terms)
    account = find_account(tx, decision)
    if finding is None and (account is None or account.last_ended is None):
        finding = not_met(terms, "spending-not-refused", "ratification")
    if finding is not None:
        return refuse(tx, "budget", finding, decision)
    currency = get_currency(tx, decision.body)
    pence, cost = parse_amount(command.amount, currency), account.most if account else 0
    if isinstance(pence, Finding):
        return FieldErrors(errors={"amount": pence})
    if cost and pence > cost:
        too_much = Finding(
            code="committed-above-cost", met=False, facts={"named": sum_written(cost, currency)}, reading="entry"
        )
        return FieldErrors(errors={"amount": too_much})
    tx.update_decision(decision.id, committed_pence=pence, committed_at=tx.now())
    tx.log(decision.body, "slack:money:committed", {"amount_pence": pence}, decision=decision.id)
    return CommittedRecorded(decision=decision.id, pence=pence)
