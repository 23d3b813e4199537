"""Read from the record what a decision's status depends on."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Result, Waiting
from bot.services.common.spending import is_spending
from bot.services.common.write_ups import MAX_HOLD, find_held_batch, list_held_batches
from bot.services.record.approvals import approvals_missing
from bot.services.record.decision_status import NO_CONDITIONS, Conditions, derive_status
from bot.services.record.disputes import dispute_on
from bot.services.record.facts import get_entry
from bot.services.record.meeting_entries import has_waiting_refusal
from bot.services.record.outcomes import ended, outcome_now
from bot.services.record.referrals import find_compromise
from bot.services.record.rules_input import load_facts
from bot.services.record.spending_reports import find_later_report
from bot.services.record.ties import find_casting_end, is_waiting_tie
from storage.facts import StepKind

if TYPE_CHECKING:
    from collections.abc import Collection

    from bot.rules.facts.findings import Outcome
    from bot.rules.terms.parts import Terms
    from bot.services.record.decision_status import DecisionStatus
    from storage.facts import Decision, Step
    from storage.transaction import Transaction

FOLLOWING = frozenset({Waiting.SIGNATURE, Waiting.RATIFICATION})


def read_status(tx: Transaction, decision: Decision) -> DecisionStatus:
    return read_status_of(tx, decision, read_outcome(tx, decision))


def read_status_of(tx: Transaction, decision: Decision, outcome: Outcome | None) -> DecisionStatus:
    conditions = read_conditions(tx, decision, outcome)
    return derive_status(decision.current_state, outcome, dispute_on(tx, decision), conditions)


def read_outcome(tx: Transaction, decision: Decision) -> Outcome | None:
    """Return `outcome_now`, without counting again where that can't change the result or what it waits for.

    A register can have thousands of decisions. If one was only signed or ratified since its close, the announced
    outcome is adjusted instead, and keeps its findings.
    """
    announced = decision.outcome if decision.withdrawn_at is None else None
    if announced is None or (decision.hold is None and not announced.waiting_for):
        return ended(tx, decision)
    answer, signature = tx.ratification(decision.id), tx.signature(decision.id)
    is_refused = (answer is not None and not answer.ratified) or (signature is not None and not signature.signed)
    is_plain = announced.result is Result.CARRIED and announced.waiting_for <= FOLLOWING and not is_refused
    if not is_plain or decision.hold or decision.unopposed_at or _may_count_differently(tx, decision):
        return outcome_now(tx, load_facts(tx, decision))
    done = {Waiting.SIGNATURE: signature, Waiting.RATIFICATION: answer}
    return replace(announced, waiting_for=frozenset(step for step in announced.waiting_for if done[step] is None))


def _may_count_differently(tx: Transaction, decision: Decision) -> bool:
    """Return whether a ruling, denial or deputy's confirmation could have changed which votes count."""
    if tx.conflicts(decision.id) or tx.denials(decision.id):
        return True
    tabled = tx.tabled(decision.id)
    return tabled is not None and bool(tx.sendings(tabled.meeting))


def read_conditions(tx: Transaction, decision: Decision, outcome: Outcome | None) -> Conditions:
    """Return the conditions of a decision whose current outcome is known. Each is read only if it could apply."""
    if outcome is None:
        return NO_CONDITIONS
    terms = tx.terms_on(decision)
    signature = tx.signature(decision.id) if Waiting.SIGNATURE in outcome.waiting_for else None
    steps = tx.steps(decision.id) if wants_confirmation(terms, decision.outcome) else ()
    casting_end = find_casting_end(tx, load_facts(tx, decision), tx.now()) if is_waiting_tie(outcome) else None
    return Conditions(
        is_chairs_action=bool(terms.channels[decision.channel].alone),
        is_delegated=terms.is_urgent_delegated,
        is_spending=is_spending(tx, decision),
        is_unauthorised=find_later_report(tx, decision) is not None,
        is_declined=signature is not None and not signature.signed,
        needs_approval=bool(approvals_missing(tx, decision)),
        awaits_chair=is_awaiting_chair(terms, decision.outcome, steps),
        has_waiting_refusal=bool(outcome.waiting_for) and has_waiting_refusal(tx, decision),
        has_casting_lapsed=casting_end is not None,
        loses_ties=loses_ties(terms),
        is_unannounced=is_unannounced(tx, decision),
        is_ratification_unannounced=is_ratification_unannounced(tx, decision),
        compromise=find_compromise(tx, decision, outcome),
    )


def is_unannounced(tx: Transaction, decision: Decision) -> bool:
    """Return whether a motion is spending that waits for its meeting's receipts."""
    is_recent = decision.processed_at is not None and tx.now() < decision.processed_at + MAX_HOLD
    return is_recent and is_spending(tx, decision) and find_held_batch(tx, decision) is not None


def is_ratification_unannounced(tx: Transaction, decision: Decision) -> bool:
    """Return whether a decision was ratified by a meeting that is still holding its summary and receipts."""
    answer = tx.ratification(decision.id) if decision.outcome and decision.outcome.waiting_for else None
    if answer is None or not answer.ratified or tx.now() >= answer.at + MAX_HOLD:
        return False
    return any(decision.id in batch.entries for batch in list_held_batches(tx, decision.body, answer.meeting))


def wants_confirmation(terms: Terms, outcome: Outcome | None) -> bool:
    """Return whether the terms require the chair to confirm this outcome, after a vote or a consensus round."""
    return terms.confirmation is not None and outcome is not None and outcome.present is not None


def is_awaiting_chair(terms: Terms, announced: Outcome | None, steps: Collection[Step]) -> bool:
    """Return whether the Chair's confirmation of a vote is required, and is due. An unconfirmed record comes first."""
    if announced is None or not wants_confirmation(terms, announced):
        return False
    may_be_tie = not announced.waiting_for.isdisjoint({Waiting.CASTING_VOTE, Waiting.MEMBER, Waiting.RULING})
    entry = get_entry(steps, with_casting=may_be_tie)
    return entry is None and all(step.kind is not StepKind.CONFIRMED for step in steps)


def loses_ties(terms: Terms) -> bool:
    return not terms.tie.casting_vote and terms.tie.otherwise == "lost"
