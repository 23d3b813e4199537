"""Work out which budget pays for a decision, and which budgets a form offers."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.services.common.spending import find_spending_word
from bot.services.people.confidence import can_read_decision
from bot.services.people.meeting_dates import date_decision
from bot.services.record.outcomes import list_versions
from storage.facts.money import BudgetMove

if TYPE_CHECKING:
    from collections.abc import Iterable, Sequence
    from datetime import date, datetime

    from storage.facts import Body, Budget, Decision, Meeting
    from storage.transaction import Transaction

NO_BUDGET = "-"
"""The value of a form's budget field when the money comes from none of the committee's budgets."""


@dataclass(frozen=True, slots=True, kw_only=True)
class MoveBrief:
    """A move of a decision's spending. `was` and `budget` are None for no budget."""

    decision: Decision
    was: Budget | None
    budget: Budget | None
    reason: str
    moved_by: str
    on: date


def find_budget(tx: Transaction, decision: Decision, until: datetime | None = None) -> str:
    """Return the ID of the budget that pays for a decision, now or at `until`, or "" if none does."""
    moves = _list_moves(tx, decision, until)
    return (moves[-1].budget or "") if moves else find_first_budget(tx, decision)


def find_first_budget(tx: Transaction, decision: Decision) -> str:
    """Return the ID of the budget that was chosen for a decision before any move, or "" if none was.

    An amount that a member named comes from the budget that they chose. Failing that it comes from the budget of an
    earlier version of the proposal, or else from the first that was entered, among those that run on that day.
    """
    if decision.amount_pence:
        funding = tx.funding(decision)
        return (funding.budget or "") if funding else ""
    word = find_spending_word(tx, decision)
    if word is None or not word.amount_pence or word.budget == NO_BUDGET:
        return ""
    day = _get_day(tx, decision.terms, date_decision(tx, decision, word.at))
    entered_by = max(word.at, decision.closed_at or tx.now())
    offered = [
        budget
        for budget in tx.budgets(decision.body)
        if budget.adds_to is None and day <= budget.ends and budget.entered_at <= entered_by
    ]
    if word.budget and any(budget.id == word.budget for budget in offered):
        return word.budget
    running = [budget.id for budget in offered if budget.begins <= day]
    earlier = (version for version in reversed(list_versions(tx, decision)) if version.opened_at < decision.opened_at)
    preferred = (*(funding.budget for version in earlier if (funding := tx.funding(version))), *running)
    return next((budget for budget in preferred if budget in running), None) or ""


def _list_moves(tx: Transaction, decision: Decision, until: datetime | None) -> list[BudgetMove]:
    """Only spending that has closed, or that would replace a decision, can have been moved. The rest needs no query."""
    if decision.closed_at is None and decision.again_of is None:
        return []
    if not decision.amount_pence and find_spending_word(tx, decision) is None:
        return []
    return [move for move in tx.all(BudgetMove, decision=decision.id) if until is None or move.at <= until]


def describe_moves(tx: Transaction, decision: Decision, until: datetime | None = None) -> tuple[MoveBrief, ...]:
    """Return the moves of one decision, oldest first."""
    return tuple(_describe_move(tx, decision, move) for move in _list_moves(tx, decision, until))


def describe_body_moves(tx: Transaction, body: str, reader: str) -> tuple[MoveBrief, ...]:
    """Return each move in a body once, oldest first, unless `reader` may not read the decision that was moved."""
    moves = [move for move in tx.all(BudgetMove, body=body) if move.decision == move.subject]
    tx.together("decisions", [move.decision for move in moves])
    return tuple(
        _describe_move(tx, decision, move)
        for move in moves
        if (decision := tx.decision(move.decision)) and can_read_decision(tx, decision, reader)
    )


def _describe_move(tx: Transaction, decision: Decision, move: BudgetMove) -> MoveBrief:
    return MoveBrief(
        decision=decision,
        was=tx.budget(move.was) if move.was else None,
        budget=tx.budget(move.budget) if move.budget else None,
        reason=move.reason,
        moved_by=move.moved_by,
        on=_get_day(tx, decision.terms, move.at),
    )


def list_offered_budgets(tx: Transaction, body: Body, at: datetime | None = None) -> tuple[Budget, ...]:
    """Return the budgets that are current or future at `at`, or today."""
    entries = tx.budgets(body.id)
    if not entries:
        return ()
    day = _get_day(tx, body.terms, at or tx.now())
    return tuple(entry for entry in entries if entry.adds_to is None and day <= entry.ends)


def choose_preset(offered: Sequence[Budget], day: date, earlier: str = "") -> str:
    """Return the value to preset on a form for a decision dated `day`. It is "" if several budgets fit equally well.

    It is `earlier` if that is on offer, or else the budget that covers the day. A vote that closes after the last
    budget has ended stays with that budget, but a budget that has not begun never pays unless someone chooses it.
    """
    if any(budget.id == earlier for budget in offered):
        return earlier
    begun = [budget for budget in offered if budget.begins <= day]
    fitting = [budget for budget in begun if day <= budget.ends] or begun
    if not fitting:
        return NO_BUDGET
    return fitting[0].id if len(fitting) == 1 else ""


def has_choice(offered: Sequence[Budget], preset: str) -> bool:
    """Return whether a form has to ask which budget pays."""
    return any(budget.id != preset for budget in offered)


def find_preset(
    tx: Transaction, body: Body, offered: Sequence[Budget], at: datetime, earlier: Iterable[Decision] = ()
) -> str:
    """Return the preset for a decision dated `at` that may replace the last of `earlier`.

    A confidential predecessor is ignored, because its budget would then be shown on a decision that anyone can read.
    """
    if not offered:
        return ""
    paid = [budget for version in earlier if version.confidential is None and (budget := find_budget(tx, version))]
    return choose_preset(offered, _get_day(tx, body.terms, at), paid[-1] if paid else "")


def find_motion_preset(tx: Transaction, body: Body, meeting: Meeting, replaceable: Iterable[Decision] = ()) -> str:
    return find_preset(tx, body, list_offered_budgets(tx, body, meeting.held_at), meeting.held_at, replaceable)


def find_report_options(tx: Transaction, body: Body, decision: Decision) -> tuple[tuple[Budget, ...], str]:
    """Return the budgets on offer, and the preset, for a member who reports that an open decision has a cost."""
    at = date_decision(tx, decision, tx.now())
    offered = list_offered_budgets(tx, body, at)
    # The form starts with the first if several fit equally well, so that one must be current.
    offered = tuple(sorted(offered, key=lambda budget: budget.begins > _get_day(tx, body.terms, at)))
    versions = list_versions(tx, decision) if offered and decision.again_of else ()
    earlier = (version for version in versions if version.opened_at < decision.opened_at)
    return offered, find_preset(tx, body, offered, decision.closes_at or at, earlier)


def _get_day(tx: Transaction, terms: str, moment: datetime) -> date:
    return moment.astimezone(ZoneInfo(tx.terms(terms).time_zone)).date()
