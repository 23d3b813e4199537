"""Enter and list a committee's budgets, choose the one that pays for a decision, and move spending between them.

Officers change budgets, and everyone in the committee can read them. Each move is a new fact, so it can be undone.
"""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime, time, timedelta
from zoneinfo import ZoneInfo

from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.record import Channel
from bot.rules.parsing.money import STERLING, format_sum
from bot.rules.terms.parts import Terms
from bot.services.checks.fields import (
    REASON_LIMIT,
    TITLE_LIMIT,
    FieldErrors,
    check_words,
    clean_text,
    get_currency,
    parse_amount,
    read_day,
)
from bot.services.checks.permissions import check_role
from bot.services.checks.visibility import Shown
from bot.services.decisions.form_data import Draft, OpenDecision
from bot.services.ledger.budgets import (
    BudgetBrief,
    budgets_now,
    budgets_of,
    find_available,
    find_ended_budget,
    list_spending_decisions,
    sum_unbudgeted,
)
from bot.services.ledger.spending import (
    EVERYONE,
    NO_BUDGET,
    Commitment,
    Coverage,
    MoveBrief,
    could_draw_on,
    count_for,
    describe_body_moves,
    find_budget,
    find_preset,
    has_choice,
    list_offered_budgets,
)
from bot.services.participants.batch_reads import read_decisions
from bot.services.participants.body_roles import bodies_of, body_asked, get_officer_roles
from bot.services.participants.viewers import can_see_in_body
from bot.services.results.outcomes import can_replace, get_closing_order, list_versions
from bot.services.results.status import read_status, with_cost
from bot.services.shared_writes.refusals import refuse_in, refuse_unknown
from storage.facts import Act, Body, Budget, Decision, DecisionState, Funding
from storage.facts.money import BudgetMove
from storage.queries.inbox import service_result
from storage.transaction import Transaction

SOURCE_LIMIT = 150
RECENT = timedelta(days=366)


@dataclass(frozen=True, slots=True, kw_only=True)
class EnterBudget:
    """The submitted budget form.

    `adds_to` is the ID of an existing budget to adjust, which keeps its dates. With `less`, the amount is subtracted.
    """

    act: Act
    body: str
    name: str
    source: str
    amount: str
    begins: str = ""
    ends: str = ""
    adds_to: str = ""
    less: bool = False


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class BudgetEntered:
    """The budget that was entered or adjusted. `left_pence` is the amount still available."""

    budget: str
    name: str
    left_pence: int
    coverage: Coverage = Coverage.COMPLETE
    currency: str = STERLING


@dataclass(frozen=True, slots=True, kw_only=True)
class BudgetsQuery:
    """Selects the body given by `body` or by `channel`, or else all of the requester's bodies."""

    act: Act
    channel: str = ""
    body: str = ""
    only_recent: bool = False
    """Leave out the budgets that ended over a year ago."""
    max_statuses: int | None = None
    """Read the status of only this many of each budget's latest decisions. The sums still count them all."""


@dataclass(frozen=True, slots=True, kw_only=True)
class BudgetsBrief:
    """A body's budgets. `may_enter` says whether the reader may enter one."""

    body: Body
    terms: Terms
    budgets: tuple[BudgetBrief, ...]
    may_enter: bool
    unbudgeted: int = 0
    """The spending, in pence, that was decided during these budgets' periods but charged to none of them."""
    moves: tuple[MoveBrief, ...] = ()
    has_older: bool = False
    """Budgets that ended over a year ago are left out."""


def budgets_shown(tx: Transaction, query: BudgetsQuery) -> tuple[BudgetsBrief, ...]:
    """Return the budgets of each selected body that the requester may see, with the amounts spent and left."""
    named = body_asked(tx, query.body, query.channel)
    person = query.act.person
    bodies = (named,) if named else bodies_of(tx, person)
    tx.together("bodies", [body.id for body in bodies])
    return tuple(
        _brief(tx, body, query) for body in bodies if can_see_in_body(tx, Shown.BUDGETS, body.id, person, query.channel)
    )


def _brief(tx: Transaction, body: Body, query: BudgetsQuery) -> BudgetsBrief:
    person = query.act.person
    terms = tx.terms(body.terms)
    may_enter = check_role("budget", get_officer_roles(tx, body.id, terms, person), terms) is None
    if query.only_recent:
        budgets = budgets_now(tx, body, person, tx.now() - RECENT)
    else:
        budgets = budgets_of(tx, body, reader=person)
    return BudgetsBrief(
        has_older=len(budgets) < sum(entry.adds_to is None for entry in tx.budgets(body.id)),
        body=body,
        terms=terms,
        budgets=_add_statuses(tx, budgets, query.max_statuses),
        may_enter=may_enter,
        unbudgeted=sum_unbudgeted(tx, budgets, reader=person),
        moves=describe_body_moves(tx, body.id, person) if budgets else (),
    )


def _add_statuses(tx: Transaction, budgets: Sequence[BudgetBrief], limit: int | None) -> tuple[BudgetBrief, ...]:
    in_force = {brief.budget.id: _list_latest_in_force(tx, brief, limit) for brief in budgets}
    read_decisions(tx, [decision for decisions in in_force.values() for decision in decisions])
    return tuple(_read_statuses(tx, brief, in_force[brief.budget.id]) for brief in budgets)


def _list_latest_in_force(tx: Transaction, budget: BudgetBrief, limit: int | None) -> list[Decision]:
    """Return the stored decisions, because those in the brief have the amount that counts in place of their cost."""
    latest = budget.used[::-1][:limit]
    stored = (tx.decision(used.id) for used in latest if budget.states[used.id].is_in_force)
    return [decision for decision in stored if decision]


def _read_statuses(tx: Transaction, budget: BudgetBrief, in_force: Sequence[Decision]) -> BudgetBrief:
    statuses = {decision.id: read_status(tx, decision) for decision in in_force}
    return replace(budget, statuses=statuses)


def enter_budget(tx: Transaction, command: EnterBudget) -> BudgetEntered | FieldErrors | Refusal:
    """Record a new budget or an adjustment to one. Entries never change, so a mistake needs another entry."""
    body = tx.lock_body(command.body)
    if body is None:
        return refuse_unknown("no-such-body")
    terms = tx.terms(body.terms)
    if (finding := check_role("budget", get_officer_roles(tx, body.id, terms, command.act.person), terms)) is not None:
        return refuse_in(tx, "budget", finding, body=body.id)
    budgets = budgets_of(tx, body, reader=command.act.person)
    existing = next((brief for brief in budgets if brief.budget.id == command.adds_to), None)
    budget = _parse_budget(tx, command, existing)
    if isinstance(budget, FieldErrors):
        return budget

    tx.add_budget(budget)
    data = {
        "budget": budget.id,
        "adds_to": budget.adds_to,
        "amount_pence": budget.amount_pence,
        "begins": budget.begins.isoformat(),
        "ends": budget.ends.isoformat(),
        "text": tx.text(f"{budget.name}\n{budget.source}"),
    }
    tx.log(body.id, "slack:budget:changed" if existing else "slack:budget:entered", data)
    if existing is None:
        return BudgetEntered(
            budget=budget.id, name=budget.name, left_pence=budget.amount_pence, currency=terms.currency
        )
    left = existing.left + budget.amount_pence
    return BudgetEntered(
        budget=budget.id,
        name=existing.budget.name,
        left_pence=left,
        coverage=existing.coverage,
        currency=terms.currency,
    )


def _parse_budget(tx: Transaction, command: EnterBudget, existing: BudgetBrief | None) -> Budget | FieldErrors:
    errors: dict[str, Finding] = {}
    name, source = clean_text(command.name), clean_text(command.source)
    if (problem := check_words(name, name="words", limit=TITLE_LIMIT)) is not None:
        errors["name"] = problem
    if (problem := check_words(source, name="words", limit=SOURCE_LIMIT)) is not None:
        errors["source"] = problem
    amount = parse_amount(command.amount, get_currency(tx, command.body))
    if isinstance(amount, Finding) or amount == 0:
        errors["amount"] = (
            amount if isinstance(amount, Finding) else Finding(code="amount-zero", met=False, reading="entry")
        )
        amount = 0
    if command.adds_to and existing is None:
        errors["adds_to"] = Finding(code="budget-unnamed", met=False, reading="entry")
    days = (existing.budget.begins, existing.budget.ends) if existing else _parse_period(command, errors)
    if errors or days is None:
        return FieldErrors(errors=errors)
    return Budget(
        team=tx.team,
        id=tx.new_id(),
        body=command.body,
        name=name,
        source=source,
        begins=days[0],
        ends=days[1],
        amount_pence=-amount if existing and command.less else amount,
        adds_to=existing.budget.id if existing else None,
        entered_by=command.act.person,
        entered_at=tx.now(),
    )


def _parse_period(command: EnterBudget, errors: dict[str, Finding]) -> tuple[date, date] | None:
    begins, ends = read_day(command.begins), read_day(command.ends)
    errors |= {field: day for field, day in (("begins", begins), ("ends", ends)) if isinstance(day, Finding)}
    if isinstance(begins, Finding) or isinstance(ends, Finding):
        return None
    if ends < begins:
        errors["ends"] = Finding(code="budget-ends-first", met=False, reading="entry")
    return begins, ends


@dataclass(frozen=True, slots=True, kw_only=True)
class MoveSpending:
    """The submitted form. `budget` is a budget's ID, or `NO_BUDGET`."""

    act: Act
    body: str
    decision: str
    budget: str
    reason: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class SpendingMoved:
    ref: str
    name: str
    """The name of the budget that now pays, or "" if none does."""


@dataclass(frozen=True, slots=True, kw_only=True)
class MovableQuery:
    act: Act
    body: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Movable:
    """The spending that a person can move, newest first, and the committee's budgets."""

    body: Body
    commitments: tuple[Commitment, ...]
    budgets: tuple[Budget, ...]
    currency: str = STERLING


def list_movable(tx: Transaction, query: MovableQuery) -> Movable | Refusal:
    body = tx.body(query.body)
    if body is None:
        return refuse_unknown("no-such-body")
    if (finding := _check_mover(tx, body)) is not None:
        return Refusal(finding=finding)
    budgets = tuple(budget for budget in tx.budgets(body.id) if budget.adds_to is None)
    decisions = (*list_spending_decisions(tx, body.id, budgets), *tx.unfunded_decisions(body.id))
    commitments = count_for(tx, body.id, decisions, query.act.person).commitments
    return Movable(
        body=body,
        commitments=tuple(line for line in reversed(commitments) if line.pence),
        budgets=budgets,
        currency=tx.terms(body.terms).currency,
    )


def move_spending(tx: Transaction, command: MoveSpending) -> SpendingMoved | FieldErrors | Refusal:
    """Charge a proposal and its replacements to another budget."""
    body = tx.lock_body(command.body)
    if body is None:
        return refuse_unknown("no-such-body")
    if (finding := _check_mover(tx, body)) is not None:
        return refuse_in(tx, "budget", finding, body=body.id)
    decision = tx.decision(command.decision)
    own = [decision] if decision is not None and decision.body == body.id else []
    lines = count_for(tx, body.id, own, command.act.person).commitments
    line = next((line for line in lines if line.decision.id == command.decision and line.pence), None)
    if decision is None or line is None:
        return FieldErrors(errors={"decision": Finding(code="move-not-spending", met=False, reading="entry")})
    budget = next((row for row in tx.budgets(body.id) if row.id == command.budget and row.adds_to is None), None)
    reason = clean_text(command.reason, lines=True)
    errors: dict[str, Finding] = {}
    if code := _check_destination(tx, command.budget, budget, line):
        errors["budget"] = Finding(code=code, met=False, reading="entry")
    if (problem := check_words(reason, name="reason", limit=REASON_LIMIT)) is not None:
        errors["reason"] = problem
    if errors:
        return FieldErrors(errors=errors)
    for version in _list_covered(tx, decision):
        _store_move(tx, version, decision, budget, reason)
    return SpendingMoved(ref=decision.ref, name=budget.name if budget else "")


def _check_mover(tx: Transaction, body: Body) -> Finding | None:
    terms = tx.terms(body.terms)
    return check_role("budget", get_officer_roles(tx, body.id, terms, tx.act.person), terms)


def _list_covered(tx: Transaction, decision: Decision) -> list[Decision]:
    """Return the versions of a proposal that move with a decision, including any vote that is open to replace it.

    A confidential decision takes no public version with it, because that version would show where it went.
    """
    # A vote replaces the chair's action that was taken while it was open, so the order is that of their closes.
    versions = sorted(list_versions(tx, decision), key=lambda row: (row.closed_at is None, get_closing_order(row)))
    place = [version.id for version in versions].index(decision.id)
    earlier = (version for version in versions[:place] if can_replace(decision.channel, version))
    later = (version for version in versions[place + 1 :] if can_replace(version.channel, decision))
    return [
        version
        for version in (*earlier, decision, *later)
        if with_cost(tx, version).amount_pence
        and version.state is not DecisionState.WITHDRAWN
        and (decision.confidential is None or version.confidential is not None)
    ]


def _check_destination(tx: Transaction, chosen: str, budget: Budget | None, line: Commitment) -> str:
    """Return the code of what is wrong with the chosen budget, or "" if nothing is."""
    if budget is None and chosen != NO_BUDGET:
        return "budget-unnamed"
    if (budget.id if budget else "") == line.budget:
        return "move-same-budget"
    # A budget's figures say that they leave out a confidential decision only if it could draw on that budget.
    is_hidden = line.decision.confidential is not None
    return "move-too-far" if budget and is_hidden and not could_draw_on(tx, line.decision, budget) else ""


def _store_move(tx: Transaction, version: Decision, subject: Decision, budget: Budget | None, reason: str) -> None:
    move = BudgetMove(
        team=tx.team,
        id=tx.new_id(),
        body=version.body,
        decision=version.id,
        subject=subject.id,
        was=find_budget(tx, version) or None,
        budget=budget.id if budget else None,
        reason=reason,
        moved_by=tx.act.person,
        at=tx.now(),
    )
    tx.add(move)
    data = {"move": move.id, "was": move.was, "budget": move.budget, "reason": tx.text(reason)}
    tx.log(version.body, "slack:money:moved", data, decision=version.id)


def budget_named(
    tx: Transaction, body: Body, form: OpenDecision, amount: int | None, at: datetime | None = None
) -> str | Finding:
    """Return the ID of the budget that pays for a form's amount, among those that are current or future at `at`.

    Return "" if there is no amount or no budget, and a finding if a budget has to be chosen. If the form names none
    and no one can be asked, the preset pays.
    """
    at, replaced = at or tx.now(), form.replaces if form.channel is Channel.MEETING else form.after
    earlier, reader = tx.decision(replaced) if replaced else None, form.act.person if form.confidential else EVERYONE
    ended = find_ended_budget(tx, body, [earlier], form.channel, at, reader=reader) if amount and earlier else None
    if ended is not None and form.budget in ("", ended.id):
        return ended.id
    offered = list_offered_budgets(tx, body, at) if amount and form.budget != NO_BUDGET else ()
    if not offered:
        return ""
    if any(budget.id == form.budget for budget in offered):
        return form.budget
    closing = read_day(form.date) if form.date else None
    if isinstance(closing, date):
        at = datetime.combine(closing, time.min, ZoneInfo(tx.terms(body.terms).time_zone))
    preset = find_preset(tx, body, offered, at, [earlier] if earlier else ())
    if form.budget or not preset or (form.can_ask and has_choice(offered, preset)):
        return Finding(code="budget-unnamed", met=False, reading="entry")
    return "" if preset == NO_BUDGET else preset


def keep_funding(tx: Transaction, decision: Decision, draft: Draft) -> None:
    """Store and log a spending decision's budget and project, with the budget's balance at that time."""
    if decision.amount_pence and (draft.budget or draft.project):
        store_funding(tx, decision, draft.budget, project=draft.project)


def store_funding(tx: Transaction, decision: Decision, budget_id: str, *, project: str) -> None:
    budget = tx.budget(budget_id) if budget_id else None
    left = find_available(tx, budget, decision, tx.now()) if budget else None
    funding = Funding(
        team=decision.team,
        decision=decision.id,
        budget=budget_id or None,
        left_pence=left,
        project=project,
    )
    tx.add(funding)
    data = {
        "budget": funding.budget,
        "left_pence": left,
        "project": tx.text(funding.project) if funding.project else None,
    }
    tx.log(decision.body, "slack:decision:funded", data, decision=decision.id)


def sum_written(pence: int | None, currency: str = STERLING) -> str:
    """Format an amount (£12,500), or return "" for zero or None."""
    return format_sum(pence, currency) if pence else ""
