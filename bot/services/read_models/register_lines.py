"""Turn decisions into lines of the register, as the reader may see them."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.terms.bands import get_class_title
from bot.services.common.batch_reads import read_decisions
from bot.services.people.confidence import decision_told
from bot.services.people.meeting_dates import date_decision
from bot.services.read_models.decision import RegisterLine
from bot.services.record.disputes import dispute_on
from bot.services.record.outcomes import ended, outcome_now
from bot.services.record.rules_input import load_facts
from bot.services.record.spending_reports import find_later_report, with_cost
from bot.services.record.withdrawn_actions import describe_withdrawal

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable

    from bot.rules.facts.findings import Outcome
    from storage.facts import Body, Decision
    from storage.transaction import Transaction


def outcome_of(tx: Transaction, decision: Decision) -> Outcome | None:
    """Return a decision's current outcome, recomputing it only if the announced one waited for something."""
    if decision.outcome is None or not decision.outcome.waiting_for:
        return ended(tx, decision)
    return outcome_now(tx, load_facts(tx, decision))


def build_lines(tx: Transaction, bodies: Iterable[Body], chosen: Collection[Decision]) -> tuple[RegisterLine, ...]:
    by_id = {body.id: body for body in bodies}
    read_decisions(tx, chosen)
    return tuple(_build_line(tx, by_id[decision.body], decision) for decision in chosen)


def _build_line(tx: Transaction, body: Body, stored: Decision) -> RegisterLine:
    """The outcome is worked out from the stored decision, because its cost can decide which rule applies."""
    decision = decision_told(tx, stored)
    return RegisterLine(
        id=decision.id,
        ref=decision.ref,
        body=body,
        title=decision.title,
        decision_class=decision.judged_as,
        class_title=get_class_title(tx.terms_on(decision), decision.judged_as),
        channel=decision.channel,
        amount_pence=with_cost(tx, decision).amount_pence if decision is stored else None,
        state=decision.current_state,
        withdrawal=describe_withdrawal(tx, decision),
        opened_at=date_decision(tx, decision, decision.opened_at),
        closes_at=decision.closes_at,
        outcome=outcome_of(tx, stored),
        closed_at=decision.closed_at and date_decision(tx, decision),
        dispute=dispute_on(tx, decision),
        corrected_as=decision.corrected_as,
        is_confidential=decision.confidential is not None,
        is_unauthorised=decision.confidential is None and find_later_report(tx, decision) is not None,
    )
