"""Track the dispute procedure for a matter that failed its last attempt, from the notice to its end."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding, Result
from bot.services.record.outcomes import ended, list_motions, list_versions, opened_again
from bot.services.record.referrals import list_referrals
from storage.facts import DecisionState

if TYPE_CHECKING:
    from storage.facts import AgendaItem, Decision
    from storage.facts.duties import DutyDone
    from storage.transaction import Transaction

NOTICE, END = "dispute-notice", "dispute-end"
"""The procedure's two tasks, in order. A person marks each as done."""


@dataclass(frozen=True, slots=True, kw_only=True)
class InDispute:
    """A decision in the dispute procedure.

    `noticed` means that notice of the dispute was recorded. `ended` is the record of the procedure's end, if any.
    """

    decision: Decision
    noticed: bool
    ended: DutyDone | None


def led_to_dispute(tx: Transaction, ident: str) -> bool:
    """Return whether the decision with this ID went to the dispute procedure. An empty ID gives False."""
    decision = tx.decision(ident) if ident else None
    outcome = ended(tx, decision) if decision is not None and decision.state is DecisionState.CLOSED else None
    return outcome is not None and outcome.result is Result.DISPUTED


def goes_to_dispute(tx: Transaction, decision: Decision) -> bool:
    """Return whether a decision went to the dispute procedure and has not been put again since."""
    return led_to_dispute(tx, decision.id) and not opened_again(tx, decision)


def ended_dispute(tx: Transaction, decision: Decision) -> DutyDone | None:
    """Return the record of who ended the dispute procedure, when and how, or None if it has not ended."""
    completed = tx.duties_done(decision.body, date.max)
    return next((duty for duty in completed if duty.key == f"{END}:{decision.id}"), None)


def dispute_before(tx: Transaction, ident: str) -> InDispute | None:
    """Return the dispute that a new vote would end. `ident` is the ID of the matter's last decision, or ""."""
    decision = tx.decision(ident) if ident else None
    if decision is None or not goes_to_dispute(tx, decision):
        return None
    noticed = f"{NOTICE}:{decision.id}" in tx.duties_said(decision.body)
    return InDispute(decision=decision, noticed=noticed, ended=ended_dispute(tx, decision))


def still_in_dispute(tx: Transaction, ident: str) -> Finding | None:
    """Return a finding if an unfinished dispute blocks a new vote. `ident` is the matter's last decision, or ""."""
    dispute = dispute_before(tx, ident)
    if dispute is None or dispute.ended is not None:
        return None
    decision = dispute.decision
    failure = tx.terms_on(decision).failure
    clause = "" if failure is None else failure.clause
    return Finding(code="still-in-dispute", clause=clause, met=False, facts={"ref": decision.ref})


def list_earlier_disputes(tx: Transaction, item: AgendaItem) -> list[InDispute]:
    """Return the disputes on an item's matter, except those of its own meeting, which can still find a compromise."""
    return _list_disputes(tx, item.matter, item.meeting)


def _list_disputes(tx: Transaction, matter: str, meeting: str) -> list[InDispute]:
    disputes = []
    for decision in list_referrals(tx, matter, (Result.DISPUTED,)):
        tabled = tx.tabled(decision.id)
        if (tabled is None or tabled.meeting != meeting) and (dispute := dispute_before(tx, decision.id)):
            disputes.append(dispute)
    return disputes


def find_item_dispute(tx: Transaction, item: AgendaItem) -> InDispute | None:
    """Return the dispute that has ended and so brought an item back, or else the one that stops every motion under it.

    A dispute does not stop an item that has other business to take.
    """
    disputes = list_earlier_disputes(tx, item)
    for dispute in disputes:
        if dispute.ended is not None:
            return dispute
    if not disputes or list_referrals(tx, item.matter) or list_motions(tx, item):
        return None
    return disputes[0]


def check_item_not_in_dispute(tx: Transaction, item: AgendaItem) -> Finding | None:
    dispute = find_item_dispute(tx, item)
    return None if dispute is None else still_in_dispute(tx, dispute.decision.id)


def check_motion_not_in_dispute(tx: Transaction, item: AgendaItem, earlier: Decision | None) -> Finding | None:
    """Return a finding if a motion that replaces `earlier` would continue a proposal that is still in dispute."""
    versions = {version.id for version in list_versions(tx, earlier)} if earlier else set()
    for dispute in _list_disputes(tx, (earlier or item).matter, item.meeting):
        if dispute.ended is None and dispute.decision.id in versions:
            return still_in_dispute(tx, dispute.decision.id)
    return None
