"""Stop a decision that changed after the backup in a way that can't be repeated, until an officer confirms it."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Result
from bot.services.common.decided_alone import get_body
from bot.services.common.messages import notify
from bot.services.common.permissions import not_met
from bot.services.common.refusals import refuse, refuse_unknown
from bot.services.corrections.confirmers import find_waiting
from bot.services.corrections.notices import refresh
from bot.services.record.outcomes import outcome_now
from bot.services.record.restored import check_may_accept, find_last_gap, list_checkers
from bot.services.record.rules_input import load_facts
from bot.services.restore.extensions import extend_deadlines
from storage.facts import Act
from storage.facts.record_corrections import Hold
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping

    from bot.rules.facts.findings import Refusal
    from storage.facts import Decision
    from storage.transaction import Transaction

REQUEST = "restore-check"
DOUBTED, CONFIRMED = "terminal:restore:decision-doubted", "slack:restore:decision-confirmed"


@dataclass(frozen=True, slots=True, kw_only=True)
class ConfirmRestored:
    act: Act
    decision: str


@dataclass(frozen=True, slots=True, kw_only=True)
class KeepDoubts:
    act: Act
    decisions: Mapping[str, list[str]]
    """The IDs of the decisions that had changed, by body."""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class RestoredConfirmed:
    decision: str


def can_take_effect(tx: Transaction, decision: Decision) -> bool:
    """Return whether a closed decision is carried, or may yet be."""
    outcome = outcome_now(tx, load_facts(tx, decision).without_hold)
    return outcome is not None and (outcome.result is Result.CARRIED or bool(outcome.waiting_for))


def doubt_decisions(tx: Transaction, body: str, idents: Iterable[str]) -> None:
    """Stop each of these that anyone could act on. One that waits for a meeting's word is stopped already."""
    for ident in sorted(idents):
        decision = tx.lock_decision(ident, exclusive=True)
        is_free = decision is not None and decision.body == body and decision.hold in (None, Hold.CORRECTION)
        if decision is not None and is_free and can_take_effect(tx, decision):
            tx.update_decision(ident, hold=Hold.RESTORED)
            tx.log(body, DOUBTED, {"ref": decision.ref}, decision=ident)


def keep_doubts(tx: Transaction, command: KeepDoubts) -> None:
    for body, idents in command.decisions.items():
        doubt_decisions(tx, body, idents)


def ask_to_check(tx: Transaction, body: str) -> None:
    """Send the officers a request for each decision that waits for one of them."""
    for decision in tx.unsettled(body):
        for person in list_checkers(tx, decision) if decision.hold is Hold.RESTORED else ():
            notify(tx, REQUEST, decision, person, f"{decision.id}:{tx.new_id()}")


def confirm_restored(tx: Transaction, command: ConfirmRestored) -> RestoredConfirmed | Refusal:
    """Let a decision stand as the record has it. Anyone who was told to stop spending is told that they may resume."""
    decision = tx.lock_decision(command.decision, exclusive=True)
    if decision is None:
        return refuse_unknown("no-such-decision")
    person = command.act.person
    if person not in list_checkers(tx, decision):
        finding = check_may_accept(tx, get_body(tx, decision), person)
        return refuse(
            tx, "restore", finding or not_met(tx.terms_on(decision), "restore-interest", "conflicts"), decision
        )
    if decision.hold is Hold.RESTORED:
        tx.update_decision(decision.id, hold=Hold.CORRECTION if find_waiting(tx, decision) else None)
        tx.log(decision.body, CONFIRMED, {"ref": decision.ref}, decision=decision.id)
        if (since := find_last_gap(tx, decision.body)) is not None:
            extend_deadlines(tx, [tx.decision(decision.id) or decision], since)
        refresh(tx, tx.decision(decision.id) or decision)
    return RestoredConfirmed(decision=decision.id)
