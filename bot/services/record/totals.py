"""The one rule for totals and balances: a figure counts only the decisions that its reader may read.

A figure that goes to a channel, to another committee or into Part I has no single reader, so it counts nothing
confidential. Whether a figure says that it leaves something out depends only on what everyone knows: that a
confidential decision was carried, and when. It never depends on that decision's cost or budget.
"""

from __future__ import annotations

from dataclasses import dataclass, replace
from datetime import timedelta
from enum import StrEnum
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.facts.findings import Result
from bot.rules.ledger import State
from bot.services.common.batch_reads import read_decisions
from bot.services.common.spending import is_spending
from bot.services.people.confidence import can_read_decision, decision_told
from bot.services.people.meeting_dates import date_decision
from bot.services.record.outcomes import get_closing_order, list_versions, outcome_now
from bot.services.record.rules_input import load_facts
from bot.services.record.spending import list_commitments
from storage.facts.record_corrections import CorrectionState, Hold

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator
    from datetime import date, datetime

    from bot.services.record.spending import Commitment
    from storage.facts import Budget, Decision
    from storage.transaction import Transaction

EVERYONE = ""
"""The reader of a figure that anyone may see."""
THE_RECORD = "*"
"""The reader of a figure that is only stored. It counts everything, and must never be shown."""
MOVE_REACH = timedelta(days=366)
"""How far from its own dates a confidential decision can be moved. Without a limit, it would qualify every budget."""


class Coverage(StrEnum):
    """Whether a figure includes or omits confidential spending."""

    COMPLETE = "complete"
    PARTIAL = "partial"
    """It leaves out any spending of the confidential decisions that its reader may not read."""
    CONFIDENTIAL = "confidential"
    """It counts confidential spending, so it is not for passing on."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Spending:
    """The commitments that one reader's figures are made of, and the decisions that are left out of them."""

    commitments: tuple[Commitment, ...] = ()
    left_out: tuple[Decision, ...] = ()
    """Redacted copies of the carried decisions that the reader may not read, with or without a cost."""


def count_for(
    tx: Transaction, body: str, decisions: Iterable[Decision], reader: str, until: datetime | None = None
) -> Spending:
    """Return what these decisions commit as far as `reader` may know, now or as it stood at `until`."""
    commitments, hidden = list_commitments(tx, decisions, until), list_hidden(tx, body, reader)
    if not hidden:
        return Spending(commitments=commitments)
    read_decisions(tx, hidden)
    carried = [decision for decision in hidden if was_carried(tx, decision, until)]
    left_out = (decision_told(tx, decision, EVERYONE) for decision in carried)
    return Spending(commitments=tuple(hide_commitments(tx, commitments, hidden, carried)), left_out=tuple(left_out))


def hide_commitments(
    tx: Transaction, commitments: Iterable[Commitment], hidden: Iterable[Decision], carried: Iterable[Decision]
) -> Iterator[Commitment]:
    """Leave out the `hidden` decisions, and every amount that depends on the cost of those that are `carried`."""
    hidden_ids = {decision.id for decision in hidden}
    related = {version.id for decision in carried for version in list_versions(tx, decision)}
    for commitment in (commitment for commitment in commitments if commitment.decision.id not in hidden_ids):
        if commitment.decision.id not in related:
            yield commitment
        elif commitment.state.is_in_force:
            yield replace(commitment, pence=commitment.decision.amount_pence or 0)
        elif commitment.state in (State.REPLACED, State.RESCINDED):
            yield commitment.at_nothing


def is_restated(tx: Transaction, body: str, until: datetime) -> bool:
    """Return whether a correction after `until` changed spending that counts in everyone's figures for that moment."""
    for correction in tx.corrections_applied_since(body, until):
        meeting, effects = tx.meeting(correction.meeting), correction.preview.effects if correction.preview else ()
        if meeting is None or meeting.held_at > until or correction.is_slip:
            continue
        for effect in effects:
            decision = tx.decision(effect.decision) if effect.changes_result else None
            if decision is None or decision.confidential is not None or get_closing_order(decision)[0] > until:
                continue
            versions = (version for version in list_versions(tx, decision) if version.confidential is None)
            if effect.before.pence or any(is_spending(tx, version) for version in versions):
                return True
    return False


def list_hidden(tx: Transaction, body: str, reader: str) -> tuple[Decision, ...]:
    """Return a body's closed decisions that `reader` may not read."""
    closed = () if reader == THE_RECORD else tx.confidential_decisions(body)
    return tuple(decision for decision in closed if not can_read_decision(tx, decision, reader))


def could_draw_on(tx: Transaction, decision: Decision, budget: Budget) -> bool:
    """Return whether a closed decision may be paid from a budget, judging only by their dates.

    It may if its form could have offered the budget, or if the budget is near enough for it to be moved there.
    """
    first, last = _find_open_days(tx, decision)
    was_offered = budget.entered_at <= (decision.closed_at or tx.now()) and first <= budget.ends
    return was_offered or (budget.begins <= last + MOVE_REACH and first - MOVE_REACH <= budget.ends)


def was_open_during(tx: Transaction, decision: Decision, budget: Budget) -> bool:
    """Return whether a decision was open on any of a budget's days."""
    first, last = _find_open_days(tx, decision)
    return budget.begins <= last and first <= budget.ends


def _find_open_days(tx: Transaction, decision: Decision) -> tuple[date, date]:
    zone, entered = ZoneInfo(tx.terms(decision.terms).time_zone), (decision.opened_at, decision.closed_at or tx.now())
    first, last = (date_decision(tx, decision, moment).astimezone(zone).date() for moment in entered)
    return first, last


def was_carried(tx: Transaction, decision: Decision, until: datetime | None) -> bool:
    """Return whether a decision had closed by `until`, and is carried or once was, so that money may count under it."""
    if until is not None and get_closing_order(decision)[0] > until:
        return False
    is_stopped = decision.withdrawn_at is not None or decision.hold is Hold.REFUSED
    outcomes = [decision.outcome if is_stopped else outcome_now(tx, load_facts(tx, decision))]
    tabled = tx.tabled(decision.id) if decision.correction else None
    for correction in tx.record_corrections(tabled.meeting, CorrectionState.APPLIED) if tabled else ():
        effects = correction.preview.effects if correction.preview and not correction.is_slip else ()
        outcomes += [effect.before.outcome for effect in effects if effect.decision == decision.id]
    return any(outcome is not None and outcome.result in (Result.CARRIED, Result.NOT_RATIFIED) for outcome in outcomes)
