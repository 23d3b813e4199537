"""Find the money that a meeting must hear of, because it was spent under a decision that has since stopped.

Such a decision needs no ratification, so no agenda has it. Each meeting takes over from the end of the one before.
"""

from dataclasses import dataclass
from datetime import datetime, time
from zoneinfo import ZoneInfo

from bot.rules.days.dates import day_of
from bot.services.ledger.budgets import FundingBrief, funding_of
from bot.services.ledger.spending import SpendingStatus, find_spending_status, is_committed_amount_due
from bot.services.participants.meeting_facts import list_held
from bot.services.results.outcomes import get_closing_order, list_versions
from bot.services.results.status import DecisionStatus, read_status, with_cost
from storage.facts import Decision, Meeting
from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class StoppedSpending:
    decision: Decision
    status: DecisionStatus
    spending: SpendingStatus | None
    funding: FundingBrief | None


def list_stopped_spending(tx: Transaction, meeting: Meeting) -> tuple[StoppedSpending, ...]:
    """Return each decision whose amount already spent was asked for, given or changed since the meeting before."""
    answered = tx.decisions_with_committed_amounts(meeting.body)
    unanswered = [decision for decision in tx.unsettled(meeting.body) if is_committed_amount_due(tx, decision)]
    if not (answered or unanswered):
        return ()
    earlier = [held for held in list_held(tx, meeting.body) if held.held_at < meeting.held_at]
    since, until = _find_end(tx, earlier[-1]) if earlier else None, _find_end(tx, meeting)
    recent = [row for row in answered if since is None or (row.committed_at and row.committed_at > since)]
    versions = {version.id: version for decision in (*recent, *unanswered) for version in list_versions(tx, decision)}
    return tuple(
        StoppedSpending(
            decision=with_cost(tx, decision),
            status=read_status(tx, decision),
            spending=find_spending_status(tx, decision, until),
            funding=funding_of(tx, decision, reckon=False, until=until),
        )
        for decision in sorted(versions.values(), key=get_closing_order)
        if _read_spent(tx, decision, until) != (_read_spent(tx, decision, since) if since else 0)
    )


def _find_end(tx: Transaction, meeting: Meeting) -> datetime:
    """Return when a meeting closed, or else the end of its day. A late write-up leaves out what happened since."""
    zone, sitting = ZoneInfo(meeting.zone), tx.sitting(meeting.id)
    midnight = datetime.combine(day_of(meeting.held_at, zone), time.max, zone)
    return min(sitting.closed_at, midnight) if sitting and sitting.closed_at else midnight


def _read_spent(tx: Transaction, decision: Decision, at: datetime) -> int | None:
    """Return the pence that were shown as already spent at a moment, or None if no one had yet given the amount."""
    status = find_spending_status(tx, decision, at)
    return status.committed if status and status.needs_amount else 0
