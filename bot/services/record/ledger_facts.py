"""Read the facts that the ledger is made from: what each version of a proposal cost, and what became of it."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime
from typing import TYPE_CHECKING

from bot.rules.facts.findings import OPEN_QUESTIONS, Result, Waiting
from bot.rules.ledger import Signing, State, Stop, Sum, Version
from bot.services.common.spending import is_spending
from bot.services.record.chosen_budget import find_budget
from bot.services.record.decision_status import has_casting_vote
from bot.services.record.disputes import has_objection, list_successors
from bot.services.record.facts import get_entry
from bot.services.record.outcomes import get_closing_order, list_replacements, outcome_now, would_end
from bot.services.record.rules_input import load_facts
from bot.services.record.spending_reports import with_cost
from storage.facts import StepKind
from storage.facts.record_corrections import CorrectionState, Hold

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator

    from bot.rules.facts.findings import Outcome
    from storage.facts import Decision
    from storage.facts.record_corrections import RecordCorrection
    from storage.transaction import Transaction


def read_versions(tx: Transaction, decisions: Iterable[Decision], until: datetime | None) -> list[Version]:
    """Return the facts on those of a proposal's decisions that are carried, or were until a correction."""
    versions: list[Version] = []
    earlier: list[Decision] = []
    for decision in sorted(decisions, key=get_closing_order):
        replaces = frozenset(other.id for other in earlier if would_end(tx, decision, other))
        if (version := _read_version(tx, decision, replaces, until)) is not None:
            versions.append(version)
            earlier.append(decision)
    return versions


def _read_version(
    tx: Transaction, decision: Decision, replaces: frozenset[str], until: datetime | None
) -> Version | None:
    outcome, corrections = _find_count_result(tx, decision), tuple(_list_corrections(tx, decision))
    needs_signature = outcome is not None and Waiting.SIGNATURE in outcome.waiting_for
    signings = _list_signings(tx, decision) if needs_signature else ()
    is_carried = outcome is not None and _is_carried(tx, decision, outcome, signings, until)
    if not (is_carried or corrections):
        return None
    cost = (with_cost(tx, decision).amount_pence or 0) if is_spending(tx, decision) else None
    return Version(
        decision=decision.id,
        carried_at=_find_carried_at(tx, decision, until) if is_carried else None,
        cost=cost,
        budget=find_budget(tx, decision, until),
        replaces=replaces,
        rescinds=bool(decision.rescinds),
        needs_signature=needs_signature,
        signings=signings,
        stop=min(_list_stops(tx, decision), default=None) if is_carried else None,
        corrections=(*corrections, *_list_allowed_after_refusal(tx, decision, signings, cost)),
        spent=_find_spent(tx, decision),
        lacks_cost=bool(decision.lacks_cost),
    )


def _find_count_result(tx: Transaction, decision: Decision) -> Outcome | None:
    """Return the outcome before any signature, ratification or hold. The stored one usually is, which saves a count."""
    if decision.outcome is None or decision.outcome.waiting_for.isdisjoint(OPEN_QUESTIONS):
        return decision.outcome
    facts = load_facts(tx, decision)
    plain = replace(decision, hold=None, unopposed_at=None, withdrawn_at=None)
    return outcome_now(tx, replace(facts, decision=plain, signature=None, ratification=None))


def _find_carried_at(tx: Transaction, decision: Decision, until: datetime | None) -> datetime | None:
    """Return when a decision was carried, which is after its close if it needed a casting vote or a confirmation.

    A past balance includes every decision that had closed by then, so that it does not depend on who answered when.
    """
    closed_at, outcome = decision.closed_at, decision.outcome
    if closed_at is None or outcome is None or outcome.waiting_for.isdisjoint(OPEN_QUESTIONS):
        return closed_at
    answers = [step.at for step in tx.steps(decision.id) if step.kind in (StepKind.CASTING, StepKind.ENTRY_CONFIRMED)]
    answers += [answer.at for answer in tx.rule_answers(decision.id)] if tx.terms_on(decision).unchecked else []
    return max([closed_at, *(min(at, until or at) for at in answers)])


def _is_carried(
    tx: Transaction, decision: Decision, outcome: Outcome, signings: tuple[Signing, ...], until: datetime | None
) -> bool:
    """Return whether it was carried. Some terms need a signature first, and in some a refusal to sign is a veto."""
    if outcome.result is Result.UNDETERMINED and outcome.waiting_for == {Waiting.SIGNATURE}:
        return bool(signings) and signings[-1].signed
    given = [signing for signing in signings if until is None or signing.at <= until]
    rule = tx.terms_on(decision).signature if given and not given[-1].signed else None
    return outcome.result is Result.CARRIED and not (rule is not None and rule.veto)


def _list_signings(tx: Transaction, decision: Decision) -> tuple[Signing, ...]:
    signings = [Signing(answer.at, answer.signed) for answer in tx.signatures(decision.id)]
    return (*signings, *([Signing(decision.unopposed_at, signed=True)] if decision.unopposed_at else ()))


def _list_stops(tx: Transaction, decision: Decision) -> Iterator[Stop]:
    if (answer := tx.ratification(decision.id)) is not None and not answer.ratified:
        yield Stop(answer.at, State.NOT_RATIFIED)
    if decision.withdrawn_at is not None:
        yield Stop(decision.withdrawn_at, State.WITHDRAWN)
    if decision.hold is Hold.REFUSED:
        holds = tx.entries_of(decision.body, "slack:decision:held")
        yield Stop(max(event.at for event in holds if decision.id.encode() in event.bytes), State.FALLEN)
    if tx.opened_again(decision.id) and has_objection(tx, decision) and not list_replacements(tx, decision):
        # A disputed result gives way to a new vote, even if that is not carried.
        yield from (Stop(vote.closed_at, State.FALLEN) for vote in list_successors(tx, decision) if vote.closed_at)


def _list_corrections(tx: Transaction, decision: Decision) -> Iterator[Sum]:
    """Yield each correction of a motion whose cost could be spent until then, with that cost."""
    tabled = tx.tabled(decision.id) if decision.correction else None
    for row in tx.record_corrections(tabled.meeting, CorrectionState.APPLIED) if tabled else ():
        effects = row.preview.effects if row.preview else ()
        before = next((effect.before for effect in effects if effect.decision == decision.id), None)
        if before is None or before.outcome is None or (at := row.settled_at) is None:
            continue
        pence = before.pence or (with_cost(tx, decision).amount_pence if decision.said_money else None)
        is_allowed = before.outcome.result is Result.CARRIED and Waiting.SIGNATURE not in before.outcome.waiting_for
        steps = (step for step in tx.steps(decision.id) if step.at < at)
        if pence and is_allowed and get_entry(steps, with_casting=has_casting_vote(before.outcome)) is None:
            yield Sum(at, pence)


def _list_allowed_after_refusal(
    tx: Transaction, decision: Decision, signings: tuple[Signing, ...], cost: int | None
) -> list[Sum]:
    """A refusal is dated at its meeting. If it was entered or corrected later, spending may have been allowed since."""
    answer = tx.ratification(decision.id)
    if answer is None or answer.ratified or cost is None:
        return []
    signed = [signing.at for signing in signings if signing.signed]
    needs_signature = (outcome := _find_count_result(tx, decision)) and Waiting.SIGNATURE in outcome.waiting_for
    corrected = [
        at
        for row in tx.record_corrections(answer.meeting, CorrectionState.APPLIED)
        if (at := row.settled_at) is not None and _was_ratified_before(row, decision)
        if not needs_signature or any(moment < at for moment in signed)
    ]
    return [Sum(at, cost) for at in (*signed, *corrected) if at > answer.at]


def _was_ratified_before(correction: RecordCorrection, decision: Decision) -> bool:
    effects = correction.preview.effects if correction.preview else ()
    outcomes = (effect.before.outcome for effect in effects if effect.decision == decision.id)
    return any(outcome is not None and outcome.result is Result.CARRIED for outcome in outcomes)


def _find_spent(tx: Transaction, decision: Decision) -> Sum | None:
    if decision.committed_pence is None:
        return None
    if decision.committed_at is not None:
        return Sum(decision.committed_at, decision.committed_pence)
    refusal = tx.ratification(decision.id)  # One from before the question was asked has an amount, but no time.
    return None if refusal is None else Sum(refusal.at, decision.committed_pence)
