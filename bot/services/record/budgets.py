"""Work out budget balances: the amount allocated, less the spending decided, whether signed or not."""

from __future__ import annotations

from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING

from bot.rules.facts.record import Channel
from bot.rules.parsing.currencies import STERLING
from bot.services.common.currency import get_currency
from bot.services.common.spending import find_spending_word
from bot.services.people.confidence import can_read_decision
from bot.services.record.chosen_budget import (
    MoveBrief,
    describe_moves,
    find_budget,
    find_first_budget,
    find_motion_preset,
    list_offered_budgets,
)
from bot.services.record.outcomes import can_replace, get_closing_order, list_versions
from bot.services.record.spending import list_commitments
from bot.services.record.totals import EVERYONE, THE_RECORD, Coverage, could_draw_on, count_for, was_open_during
from storage.facts.money import BudgetMove

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping, Sequence
    from datetime import datetime

    from bot.rules.ledger import State
    from bot.services.record.decision_status import DecisionStatus
    from bot.services.record.spending import Commitment
    from bot.services.record.totals import Spending
    from storage.facts import Body, Budget, Decision, Meeting
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class BudgetBrief:
    """A budget with what was added to it, and the decisions that use it."""

    budget: Budget
    changes: tuple[Budget, ...]
    used: tuple[Decision, ...]
    """Oldest first, each with the amount that counts against the budget."""
    states: Mapping[str, State] = field(default_factory=dict)
    """The state of each of them, by ID."""
    statuses: Mapping[str, DecisionStatus] = field(default_factory=dict)
    """The status of those that the ledger has in force, by ID. Only filled in for the page that lists them."""
    reduced_to: Mapping[str, int] = field(default_factory=dict)
    """The cost in pence, by ID, of those in force for which more than their cost counts."""
    left_out: tuple[Decision, ...] = ()
    """The redacted confidential decisions that may or may not have used it, and are in none of its figures."""
    unbudgeted: tuple[Commitment, ...] = ()
    """The spending that anyone may know of, was decided while it ran, and is in no budget."""
    currency: str = STERLING

    @property
    def coverage(self) -> Coverage:
        if self.left_out:
            return Coverage.PARTIAL
        is_public = all(decision.confidential is None for decision in self.used)
        return Coverage.COMPLETE if is_public else Coverage.CONFIDENTIAL

    @property
    def amount(self) -> int:
        """The total allocated, in pence."""
        return self.budget.amount_pence + sum(row.amount_pence for row in self.changes if not row.earlier)

    @property
    def decided(self) -> int:
        """The spending decided, in pence, including any that is unsigned or from before the body used Quorate."""
        before = sum(row.amount_pence for row in self.changes if row.earlier)
        return sum(row.amount_pence or 0 for row in self.used) - before

    @property
    def left(self) -> int:
        return self.amount - self.decided

    def as_after(self, decision: Decision) -> BudgetBrief:
        """Return the budget just after a closed decision, without anything that was entered or decided later."""
        order = get_closing_order(decision)
        changes = tuple(change for change in self.changes if change.entered_at <= order[0])
        used = tuple(earlier for earlier in self.used if get_closing_order(earlier) <= order)
        left_out = tuple(earlier for earlier in self.left_out if get_closing_order(earlier) <= order)
        return replace(self, changes=changes, used=used, left_out=left_out)


@dataclass(frozen=True, slots=True, kw_only=True)
class FundingBrief:
    """The budget that pays for a decision. `left` is its prior balance in pence, or None if not worked out."""

    budget: str
    name: str
    left: int | None
    project: str
    after: int | None = None
    """The balance after the decision closed."""
    coverage: Coverage = Coverage.COMPLETE
    """Whether `left` includes or omits confidential spending."""
    coverage_after: Coverage = Coverage.COMPLETE
    moves: tuple[MoveBrief, ...] = ()


def budgets_of(
    tx: Transaction, body: Body, until: datetime | None = None, reader: str = EVERYONE
) -> tuple[BudgetBrief, ...]:
    """Return a body's budgets as `reader` may know them, now or at `until`, in the order they were entered."""
    entered = [entry for entry in tx.budgets(body.id) if until is None or entry.entered_at <= until]
    briefs = load_briefs(tx, body.id, [budget for budget in entered if budget.adds_to is None], until, reader)
    return _add_unbudgeted(tx, briefs, until)


def budgets_now(
    tx: Transaction, body: Body, reader: str = EVERYONE, at: datetime | None = None, *, ended: Budget | None = None
) -> tuple[BudgetBrief, ...]:
    """Return the budgets that are current or future at `at`, or today, with their balances as `reader` knows them.

    `ended` is one more to offer, from `find_ended_budget`.
    """
    budgets = (*filter(None, [ended]), *list_offered_budgets(tx, body, at))
    return _add_unbudgeted(tx, load_briefs(tx, body.id, budgets, None, reader), None)


def find_ended_budget(
    tx: Transaction,
    body: Body,
    earlier: Iterable[Decision],
    channel: Channel,
    at: datetime | None = None,
    *,
    reader: str,
) -> Budget | None:
    """Return the budget that pays for what a new decision would replace, if it has ended by `at`.

    It is offered and preset, so that a change after the year end does not move spending out of that year. `reader` is
    `EVERYONE` if the new decision is public, because it would then show a confidential decision's budget.
    """
    paying = [
        line.budget
        for line in list_commitments(tx, (decision for decision in earlier if decision.body == body.id))
        if line.pence and can_replace(channel, line.decision)
        if can_read_decision(tx, line.decision, reader)
    ]
    budget = tx.budget(paying[-1]) if paying and paying[-1] else None
    return None if budget is None or budget in list_offered_budgets(tx, body, at) else budget


def offer_motion_budgets(
    tx: Transaction, body: Body, meeting: Meeting, replaceable: Sequence[Decision]
) -> tuple[tuple[BudgetBrief, ...], str]:
    """Return the budgets that a motion's form offers, and the one that it presets.

    A further motion at the same meeting is usually separate, so it does not take the last one's budget.
    """
    put_here = {tabled.decision for tabled in tx.tabled_at(meeting.id)}
    earlier = [decision for decision in replaceable if decision.id not in put_here]
    ended = find_ended_budget(tx, body, earlier, Channel.MEETING, meeting.held_at, reader=EVERYONE)
    preset = ended.id if ended else find_motion_preset(tx, body, meeting, earlier)
    return budgets_now(tx, body, EVERYONE, meeting.held_at, ended=ended), preset


def funding_of(
    tx: Transaction, decision: Decision, *, reckon: bool = True, reader: str = EVERYONE, until: datetime | None = None
) -> FundingBrief | None:
    """Return a decision's budget and project, now or at `until`, or None if it has neither and was never moved.

    `reckon` adds the balances as `reader` may know them, which can mean reading every decision on the same budget.
    """
    funding, budget_id = tx.funding(decision), find_budget(tx, decision, until)
    budget, moves = tx.budget(budget_id) if budget_id else None, describe_moves(tx, decision, until)
    brief = FundingBrief(budget="", name="", left=None, project=funding.project if funding else "", moves=moves)
    if budget is None:
        return brief if funding or moves else None
    brief = replace(brief, budget=budget.id, name=budget.name)
    if not reckon or (moves and budget.id != find_first_budget(tx, decision)):
        return brief  # The balances are those at the time of the decision, when another budget paid.
    if funding is not None and not tx.confidential_decisions(decision.body):
        brief = replace(brief, left=funding.left_pence)  # The stored balance counts everything.
    else:
        word = None if funding else find_spending_word(tx, decision)
        before = _load_before(tx, budget, decision, word.at if word else decision.opened_at, reader)
        brief = replace(brief, left=before.left, coverage=before.coverage)
    if decision.closed_at is None:
        return brief
    after = load_briefs(tx, decision.body, [budget], decision.closed_at, reader)[0].as_after(decision)
    return replace(brief, after=after.left, coverage_after=after.coverage)


def find_overspending(tx: Transaction, decision: Decision) -> FundingBrief | None:
    """Return a decision's funding if anyone may know that it costs more than its budget had left."""
    cost = decision.amount_pence or 0
    stored = tx.funding(decision) if cost else None
    if stored is None or stored.left_pence is None or cost <= stored.left_pence:
        return None  # This saves reading every decision on the budget.
    funding = funding_of(tx, decision)
    return funding if funding and funding.left is not None and cost > funding.left else None


def find_available(tx: Transaction, budget: Budget, decision: Decision, at: datetime) -> int:
    """Return the whole balance that a budget had for a decision at a moment. It is for storing, not for showing."""
    return _load_before(tx, budget, decision, at, THE_RECORD).left


def _load_before(tx: Transaction, budget: Budget, decision: Decision, at: datetime, reader: str) -> BudgetBrief:
    """Return a budget at a moment, without a decision and the versions that it replaces."""
    (brief,) = load_briefs(tx, decision.body, [budget], at, reader)
    replaceable = {version.id for version in list_versions(tx, decision) if can_replace(decision.channel, version)}
    versions = replaceable | {decision.id}
    if decision.closed_at is not None:
        brief = brief.as_after(decision)
    return replace(brief, used=tuple(used for used in brief.used if used.id not in versions))


def load_briefs(
    tx: Transaction, body: str, budgets: Sequence[Budget], until: datetime | None, reader: str
) -> tuple[BudgetBrief, ...]:
    """Add up these budgets as `reader` may know them. Every balance that is shown anywhere comes from here."""
    if not budgets:
        return ()
    entries = [entry for entry in tx.budgets(body) if until is None or entry.entered_at <= until]
    spending = count_for(tx, body, list_spending_decisions(tx, body, budgets), reader, until)
    return tuple(_build_brief(tx, budget, entries, spending) for budget in budgets)


def list_spending_decisions(tx: Transaction, body: str, budgets: Iterable[Budget]) -> tuple[Decision, ...]:
    """Return the decisions that name one of these budgets, and all whose budget a report or a move decides."""
    ids = [funding.decision for budget in budgets for funding in tx.fundings(budget.id)]
    ids += [*tx.reclassified_decisions(body), *(move.decision for move in tx.all(BudgetMove, body=body))]
    tx.together("decisions", ids)
    return tuple(filter(None, map(tx.decision, dict.fromkeys(ids))))


def sum_unbudgeted(
    tx: Transaction, budgets: Sequence[BudgetBrief], until: datetime | None = None, reader: str = EVERYONE
) -> int:
    """Return the pence that were decided while these budgets ran, but are in no budget, as `reader` may know them."""
    return sum(commitment.pence for commitment in _list_unbudgeted(tx, budgets, until, reader))


def _add_unbudgeted(tx: Transaction, briefs: Sequence[BudgetBrief], until: datetime | None) -> tuple[BudgetBrief, ...]:
    spending = _list_unbudgeted(tx, briefs, until, EVERYONE)
    return tuple(
        replace(
            brief, unbudgeted=tuple(claim for claim in spending if was_open_during(tx, claim.decision, brief.budget))
        )
        for brief in briefs
    )


def _list_unbudgeted(
    tx: Transaction, budgets: Sequence[BudgetBrief], until: datetime | None, reader: str
) -> tuple[Commitment, ...]:
    if not budgets:
        return ()

    def is_during(decision: Decision) -> bool:
        return any(was_open_during(tx, decision, brief.budget) for brief in budgets)

    body = budgets[0].budget.body
    decisions = (*tx.unfunded_decisions(body), *list_spending_decisions(tx, body, ()))
    commitments = count_for(tx, body, filter(is_during, decisions), reader, until).commitments
    return tuple(commitment for commitment in commitments if not commitment.budget and is_during(commitment.decision))


def _build_brief(tx: Transaction, budget: Budget, entries: Iterable[Budget], spending: Spending) -> BudgetBrief:
    own = [commitment for commitment in spending.commitments if commitment.budget == budget.id and commitment.pence]
    return BudgetBrief(
        budget=budget,
        currency=get_currency(tx, budget.body),
        changes=tuple(entry for entry in entries if entry.adds_to == budget.id),
        used=tuple(commitment.counted for commitment in own),
        states={commitment.decision.id: commitment.state for commitment in own},
        reduced_to={
            line.decision.id: cost
            for line in own
            if line.state.is_in_force and (cost := line.decision.amount_pence or 0) < line.pence
        },
        left_out=tuple(decision for decision in spending.left_out if could_draw_on(tx, decision, budget)),
    )
