"""Work out budget balances: the amount allocated, less the spending decided, whether signed or not.

`funding_of` gives the balances at the time of a decision, and not today's.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime

from bot.rules.facts.findings import Outcome, Result
from bot.rules.facts.record import Channel
from bot.rules.ledger import State
from bot.rules.parsing.money import STERLING
from bot.services.checks.fields import get_currency
from bot.services.ledger.spending import (
    EVERYONE,
    THE_RECORD,
    Commitment,
    Coverage,
    MoveBrief,
    Spending,
    could_draw_on,
    count_for,
    describe_moves,
    find_budget,
    find_first_budget,
    find_motion_preset,
    list_commitments,
    list_offered_budgets,
    was_open_during,
)
from bot.services.participants.confidentiality import can_read_decision
from bot.services.results.facts import find_spending_word
from bot.services.results.outcomes import (
    can_replace,
    get_closing_order,
    list_replacements,
    list_versions,
    outcome_now,
    would_end,
)
from bot.services.results.rules_input import load_facts
from bot.services.results.status import DecisionStatus, with_cost
from storage.facts import Act, Body, Budget, Decision, DecisionState, Meeting
from storage.facts.money import BudgetMove
from storage.facts.record_corrections import Change, Effect, Standing, WordingChange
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


@dataclass(frozen=True, slots=True, kw_only=True)
class Balance:
    """The pence left in a budget once a decision is counted, with all other spending that has been decided."""

    name: str
    left: int
    coverage: Coverage
    currency: str


@dataclass(frozen=True, slots=True, kw_only=True)
class SigningBalances:
    """The balance that a signatory may know, and the one that a notification or email may give."""

    own: Balance | None = None
    public: Balance | None = None
    is_unbudgeted: bool = False
    """The committee has budgets, but none of them pays."""


def find_balance(tx: Transaction, decision: Decision, reader: str) -> Balance | None:
    """Return what would be left, as `reader` may know it. None if no budget pays, or they may not read the decision."""
    if not can_read_decision(tx, decision, reader):
        return None
    cost = with_cost(tx, decision).amount_pence or 0
    return forecast_balance(tx, find_budget(tx, decision), [(decision, cost)], reader)


def forecast_balance(
    tx: Transaction, budget_id: str, costs: Iterable[tuple[Decision, int]], reader: str
) -> Balance | None:
    """Return a budget's balance if those of these decisions that `reader` may read were in force at these costs."""
    budget = tx.budget(budget_id) if budget_id else None
    if budget is None:
        return None
    (brief,) = load_briefs(tx, budget.body, [budget], None, reader)
    left, coverage = brief.left, brief.coverage
    for decision, cost in costs:
        state = brief.states.get(decision.id)
        is_counted = state is not None and state.is_in_force and cost == with_cost(tx, decision).amount_pence
        if is_counted or not can_read_decision(tx, decision, reader):
            continue
        left -= _sum_uncounted(tx, decision, cost, budget.id, reader)
        if decision.confidential is not None and coverage is Coverage.COMPLETE:
            coverage = Coverage.CONFIDENTIAL
    return Balance(name=budget.name, left=left, coverage=coverage, currency=brief.currency)


def _sum_uncounted(tx: Transaction, decision: Decision, cost: int, budget: str, reader: str) -> int:
    """Return what a decision would add to its budget's spending by coming into force.

    It takes the place of the versions that it ends, but whatever may have been spent under them still counts.
    """
    lines = count_for(tx, decision.body, [decision], reader).commitments
    ended = [line for line in lines if line.decision.id == decision.id or would_end(tx, decision, line.decision)]
    spent = sum(line.pence for line in ended if line.state is not State.AWAITING_SIGNATURE)
    counted = sum(line.pence for line in ended if line.budget == budget)
    return max(cost, spent) - counted


def read_signing_balances(tx: Transaction, decision: Decision, signatory: str) -> SigningBalances:
    if not with_cost(tx, decision).amount_pence:
        return SigningBalances()
    if not find_budget(tx, decision):
        return SigningBalances(is_unbudgeted=bool(tx.budgets(decision.body)))
    own = find_balance(tx, decision, signatory)
    public = find_balance(tx, decision, EVERYONE) if tx.confidential_decisions(decision.body) else own
    return SigningBalances(own=own, public=public)


@dataclass(frozen=True, slots=True, kw_only=True)
class OverspendingQuery:
    act: Act
    decision: str
    is_moved: bool = False
    """It has been moved to another budget, so only what already counts matters."""


def read_overspending(tx: Transaction, query: OverspendingQuery) -> Balance | None:
    """Return the balance of a decision's budget, if it is below zero once the decision is counted."""
    decision, person = tx.decision(query.decision), query.act.person
    budget = find_budget(tx, decision) if decision else ""
    if decision is None or not budget or not can_read_decision(tx, decision, person):
        return None
    if query.is_moved:
        balance = forecast_balance(tx, budget, (), person)
    elif not _find_cost(tx, decision):
        return None
    elif (tabled := tx.tabled(decision.id)) is None:
        balance = find_balance(tx, decision, person)
    else:
        reader = EVERYONE if decision.confidential is None else person  # The room may see the screen during Part I.
        balance = forecast_balance(tx, budget, _list_meeting_costs(tx, tabled.meeting, budget), reader)
    return balance if balance is not None and balance.left < 0 else None


def _list_meeting_costs(tx: Transaction, meeting: str, budget: str) -> list[tuple[Decision, int]]:
    """A meeting's results may all be waiting to be confirmed, so count the latest version of each."""
    motions = filter(None, (tx.decision(tabled.decision) for tabled in tx.tabled_at(meeting)))
    latest = {}
    for motion in sorted(motions, key=get_closing_order):
        if find_budget(tx, motion) == budget and (cost := _find_cost(tx, motion)):
            latest[list_versions(tx, motion)[0].id] = (motion, cost)
    return list(latest.values())


def _find_cost(tx: Transaction, decision: Decision) -> int:
    """Return the cost of a decision that is carried or still may be, or else 0."""
    if decision.current_state is not DecisionState.OPEN:
        outcome = outcome_now(tx, load_facts(tx, decision).as_confirmed)
        answer = tx.signature(decision.id)
        if not _may_carry(outcome) or list_replacements(tx, decision) or (answer is not None and not answer.signed):
            return 0
    return with_cost(tx, decision).amount_pence or 0


def _may_carry(outcome: Outcome | None) -> bool:
    if outcome is None:
        return False
    return outcome.result is Result.CARRIED or (outcome.result is Result.UNDETERMINED and bool(outcome.waiting_for))


def list_overspent_by_corrections(
    tx: Transaction, changes: Iterable[Change], effects: Sequence[Effect], reader: str
) -> tuple[Balance, ...]:
    """Return the balance of each budget that corrections would add spending to, and leave below zero."""
    chosen = {change.decision: change.budget for change in changes if isinstance(change, WordingChange)}
    costs: dict[str, list[tuple[Decision, int]]] = {}
    raised = set()
    for effect in effects:
        decision = tx.decision(effect.decision)
        before, after = _get_cost(effect.before), _get_cost(effect.after)
        if decision is None or before == after or list_replacements(tx, decision):
            continue
        budget = find_budget(tx, decision) or chosen.get(decision.id, "")
        costs.setdefault(budget, []).append((decision, after))
        if after > before:
            raised.add(budget)
    balances = (forecast_balance(tx, budget, costs[budget], reader) for budget in sorted(raised))
    return tuple(balance for balance in balances if balance is not None and balance.left < 0)


def _get_cost(standing: Standing) -> int:
    return (standing.pence or 0) if _may_carry(standing.outcome) else 0
