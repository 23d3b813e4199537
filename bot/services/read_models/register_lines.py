"""Turn decisions into lines of the register, as the reader may see them."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.terms.bands import get_class_title
from bot.services.common.batch_reads import read_decisions
from bot.services.common.redaction import redact
from bot.services.people.confidence import can_read_decision, decision_told
from bot.services.people.meeting_dates import date_decision
from bot.services.read_models.decision import RegisterLine
from bot.services.record.disputes import dispute_on
from bot.services.record.spending_reports import with_cost
from bot.services.record.status_facts import read_conditions, read_outcome
from bot.services.record.withdrawn_actions import describe_withdrawal

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable

    from storage.facts import Body, Decision
    from storage.transaction import Transaction


def build_lines(tx: Transaction, bodies: Iterable[Body], chosen: Collection[Decision]) -> tuple[RegisterLine, ...]:
    by_id = {body.id: body for body in bodies}
    read_decisions(tx, chosen)
    return tuple(_build_line(tx, by_id[decision.body], decision) for decision in chosen)


def _build_line(tx: Transaction, body: Body, stored: Decision) -> RegisterLine:
    """The outcome is worked out from the stored decision, because its cost can decide which rule applies."""
    decision, outcome = decision_told(tx, stored), read_outcome(tx, stored)
    conditions = read_conditions(tx, stored, outcome)
    conditions = conditions if can_read_decision(tx, stored) else redact(conditions)
    return RegisterLine(
        decision=decision,
        body=body,
        class_title=get_class_title(tx.terms_on(decision), decision.judged_as),
        amount_pence=with_cost(tx, decision).amount_pence if can_read_decision(tx, stored) else None,
        currency=tx.terms(body.terms).currency,
        withdrawal=describe_withdrawal(tx, decision),
        opened_at=date_decision(tx, decision, decision.opened_at),
        outcome=outcome,
        closed_at=decision.closed_at and date_decision(tx, decision),
        dispute=dispute_on(tx, decision),
        conditions=conditions,
    )
