"""Work out which budget pays for a decision, and give the ledger's lines and totals, now or at a past moment.

Budgets, the financial log, minutes, reports and cards all read these. A figure counts only the decisions that its
reader may read.

After changing a result, call `redraw_earlier`, which announces the change to earlier versions of the proposal.
"""

import json
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta
from enum import StrEnum
from zoneinfo import ZoneInfo

from bot.rules.facts.findings import OPEN_QUESTIONS, Outcome, Result, Waiting
from bot.rules.ledger import Account, Signing, State, Stop, Sum, Version, build_ledger, restate
from bot.services.participants.batch_reads import read_decisions
from bot.services.participants.confidentiality import can_read_decision, decision_told
from bot.services.participants.meeting_facts import date_decision
from bot.services.results.disputes import has_objection, list_successors
from bot.services.results.facts import find_spending_word, get_entry, is_spending
from bot.services.results.outcomes import get_closing_order, list_replacements, list_versions, outcome_now, would_end
from bot.services.results.rules_input import load_facts
from bot.services.results.status import find_later_report, has_casting_vote, with_cost
from storage.facts import Body, Budget, Decision, DecisionState, Meeting, StepKind
from storage.facts.money import BudgetMove
from storage.facts.record_corrections import CorrectionState, Hold, RecordCorrection, Standing
from storage.transaction import Transaction

NO_BUDGET = "-"
"""The value of a form's budget field when the money comes from none of the committee's budgets."""

COMMITTED = "slack:money:committed"

EVERYONE = ""
"""The reader of a figure that anyone may see."""
THE_RECORD = "*"
"""The reader of a figure that is only stored. It counts everything, and must never be shown."""
MOVE_REACH = timedelta(days=366)
"""How far from its own dates a confidential decision can be moved. Without a limit, it would qualify every budget."""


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


@dataclass(frozen=True, slots=True, kw_only=True)
class Commitment:
    """A line of the ledger, with its decision."""

    decision: Decision
    """The decision, with its full cost as its amount."""
    budget: str
    pence: int
    """How much counts against the budget."""
    refused: bool
    replaced: bool = False
    state: State = State.IN_FORCE
    own_budget: str = ""
    """The decision's own budget. It differs from `budget` if money already spent counts against a replacement's."""
    followed_by: frozenset[str] = frozenset()
    """The later decisions of the same commitment."""

    @property
    def at_nothing(self) -> Commitment:
        """The line as it is listed where nothing counts under it."""
        return replace(self, pence=0, budget=self.own_budget)

    @property
    def counted(self) -> Decision:
        """The decision, with the amount that counts in place of its full cost."""
        return (
            self.decision
            if self.pence == self.decision.amount_pence
            else replace(self.decision, amount_pence=self.pence)
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class SpentAnswer:
    """An amount that was recorded as already spent, on the decision with the reference `ref`."""

    ref: str
    pence: int
    at: datetime


@dataclass(frozen=True, slots=True, kw_only=True)
class SpendingStatus:
    """What the ledger adds to the result of a decision."""

    declined: bool = False
    """The signatory has declined to sign."""
    refused: bool = False
    committed: int | None = None
    """How much was already spent, or None if no one has recorded that."""
    replaced_ref: str = ""
    """The larger decision that this one replaced, if money spent under it has to be accounted for."""
    asked_at: datetime | None = None
    """When the question of how much was spent arose, while it has no answer."""
    held: int = 0
    """The pence that count as spent until that answer."""
    ended: State | None = None
    """What ended or reduced the spending, if an amount can be recorded here. `IN_FORCE` means a corrected cost."""
    state: State | None = None
    is_unauthorised: bool = False
    """It passed as an ordinary decision, and a member named a cost only afterwards."""
    answers: tuple[SpentAnswer, ...] = ()
    """The amounts recorded on any version of the proposal, oldest first. Each replaces the one before."""

    @property
    def needs_amount(self) -> bool:
        """Whether the amount that was already spent has been asked for, or given."""
        return self.asked_at is not None or self.committed is not None


def list_commitments(
    tx: Transaction, decisions: Iterable[Decision], until: datetime | None = None
) -> tuple[Commitment, ...]:
    """Return the lines for these decisions and their other versions, oldest first, now or as they were at `until`.

    A decision that is no longer carried has a line only if something still counts under it. Past lines allow for every
    later correction.
    """
    decisions = tuple(decisions)
    read_decisions(tx, decisions)
    commitments = (
        commitment
        for versions in list_proposals(tx, decisions)
        for commitment in build_commitments(tx, versions, _read_restated(tx, versions, until), until)
    )
    return tuple(sorted(commitments, key=lambda commitment: get_closing_order(commitment.decision)))


def _read_restated(tx: Transaction, decisions: Sequence[Decision], until: datetime | None) -> list[Version]:
    versions = read_versions(tx, decisions, until)
    if until is None:
        return versions
    closed = {decision.id for decision in decisions if get_closing_order(decision)[0] <= until}
    return [restate(version, until) if version.decision in closed else version for version in versions]


def list_proposals(tx: Transaction, decisions: Iterable[Decision]) -> list[tuple[Decision, ...]]:
    """Return the versions of each proposal that one of these decisions belongs to."""
    proposals = {versions[0].id: versions for versions in (list_versions(tx, decision) for decision in decisions)}
    return list(proposals.values())


def build_commitments(
    tx: Transaction, decisions: Iterable[Decision], versions: Sequence[Version], until: datetime | None
) -> Iterator[Commitment]:
    """Yield the lines of one proposal, given its decisions and the ledger's facts about them."""
    by_id = {decision.id: decision for decision in decisions}
    budgets = {version.decision: version.budget for version in versions}
    for account in build_ledger(versions, until):
        for number, line in enumerate(account.lines):
            if line.pence or line.state is not State.FALLEN:
                yield Commitment(
                    decision=with_cost(tx, by_id[line.decision]),
                    budget=line.budget,
                    pence=line.pence,
                    state=line.state,
                    refused=line.state is State.NOT_RATIFIED,
                    replaced=line.state is State.REPLACED,
                    own_budget=budgets[line.decision],
                    followed_by=frozenset(later.decision for later in account.lines[number + 1 :]),
                )


def find_account(tx: Transaction, decision: Decision, until: datetime | None = None) -> Account | None:
    """Return the commitment that a decision is part of, or None if it commits nothing."""
    if decision.outcome is None and decision.correction is None:
        return None
    versions = list_versions(tx, decision)
    if not any(is_spending(tx, version) or version.correction for version in versions):
        return None
    facts = [_restore_spent(tx, decision.body, version, until) for version in read_versions(tx, versions, until)]
    accounts = build_ledger(facts, until)
    return next((account for account in accounts if decision.id in account.versions), None)


def find_spending_status(tx: Transaction, decision: Decision, until: datetime | None = None) -> SpendingStatus | None:
    """Return what has followed a decision that involves money, now or by `until`. Return None for any other."""
    account = find_account(tx, decision, until)
    states = {line.decision: line.state for line in account.lines} if account else {}
    if (report := find_later_report(tx, decision)) is not None and (until is None or report.at <= until):
        return SpendingStatus(is_unauthorised=True)
    if account is None:
        return None
    state = states.get(decision.id)
    status = SpendingStatus(declined=state is State.DECLINED, refused=state is State.NOT_RATIFIED, state=state)
    if account.answers and decision.id == _choose_subject(tx, account, decision.id):
        status = replace(status, answers=_list_answers(tx, account))
    if account.last_ended is None or decision.id != _choose_subject(tx, account, account.last_ended):
        return status
    spender = tx.decision(account.spender) if account.spender != decision.id else None
    is_larger = spender is not None and account.most > (with_cost(tx, decision).amount_pence or 0)
    status = replace(status, committed=account.spent, ended=states[account.last_ended])
    if account.question is not None:
        status = replace(status, asked_at=account.question.asked_at, held=account.question.held)
    has_replaced = is_larger and status.needs_amount and decision.id == account.last_ended
    return replace(status, replaced_ref=spender.ref) if spender is not None and has_replaced else status


def _list_answers(tx: Transaction, account: Account) -> tuple[SpentAnswer, ...]:
    answers = ((tx.decision(name), spent) for name, spent in account.answers)
    return tuple(SpentAnswer(ref=version.ref, pence=spent.pence, at=spent.at) for version, spent in answers if version)


def _choose_subject(tx: Transaction, account: Account, ended: str) -> str:
    """Return the decision that shows the amount spent. If any version is confidential, so is that amount."""
    versions = sorted(filter(None, map(tx.decision, account.versions)), key=get_closing_order)
    confidential = [version.id for version in versions if version.confidential is not None]
    return confidential[-1] if confidential and ended not in confidential else ended


def is_committed_amount_due(tx: Transaction, decision: Decision) -> bool:
    """Return whether spending was stopped or reduced, and no one has recorded how much was already spent."""
    return find_question_time(tx, decision) is not None


def find_question_time(tx: Transaction, decision: Decision) -> datetime | None:
    """Return when the question of how much was spent arose on this decision, or None if none is waiting."""
    status = find_spending_status(tx, decision) if _may_have_ended(tx, decision) else None
    return status.asked_at if status else None


def _may_have_ended(tx: Transaction, decision: Decision) -> bool:
    """Every task list asks this of every unsettled decision, so the usual case must need no ledger."""
    if decision.again_of or decision.correction or decision.hold or decision.withdrawn_at:
        return True
    answer = tx.ratification(decision.id)
    return (answer is not None and not answer.ratified) or bool(tx.opened_again(decision.id))


# Give the ledger's lines as the record showed them at a past moment, before any later correction.
# A past balance from `list_commitments` takes the corrected record as true. A confirmed financial log must not.


def list_past_commitments(
    tx: Transaction, decisions: Iterable[Decision], meeting: str, closed_at: datetime, until: datetime
) -> Iterator[Commitment]:
    """Yield the lines of these decisions' proposals at `until`, without any correction since a meeting closed."""
    standings = map_earlier_standings(tx, meeting, closed_at)
    for proposal in list_proposals(tx, decisions):
        earlier = {row.id: undo_corrections(tx, row, closed_at) for row in proposal}
        if not any(is_spending(tx, decision) for decision in earlier.values()):
            continue
        earlier = {name: _assume_confirmed(tx, decision, closed_at) for name, decision in earlier.items()}
        versions = []
        for current in read_versions(tx, earlier.values(), until):
            decision = earlier[current.decision]
            version = _restore_amounts(tx, decision, current, closed_at)
            if decision.id in standings and ((tabled := tx.tabled(decision.id)) is None or tabled.meeting != meeting):
                version = _restore_ratification(version, standings[decision.id].outcome, until)
            versions.append(version)
        yield from build_commitments(tx, earlier.values(), versions, until)


def map_earlier_standings(tx: Transaction, meeting: str, since: datetime) -> dict[str, Standing]:
    """Return how each decision stood before the first correction that changed it at this meeting from `since` on."""
    applied = tx.record_corrections(meeting, CorrectionState.APPLIED)
    later = [(row.settled_at, row.preview) for row in applied if row.preview and row.settled_at]
    later.sort(key=lambda pair: pair[0])
    standings: dict[str, Standing] = {}
    for effect in (effect for at, preview in later if at >= since for effect in preview.effects):
        standings.setdefault(effect.decision, effect.before)
    return standings


def undo_corrections(tx: Transaction, decision: Decision, since: datetime) -> Decision:
    """Return a motion with the result and cost that it had before any correction from `since` on."""
    tabled = tx.tabled(decision.id) if decision.correction else None
    before = map_earlier_standings(tx, tabled.meeting, since).get(decision.id) if tabled else None
    if before is None or before.outcome is None:
        return decision
    return replace(
        decision,
        state=DecisionState.CLOSED,
        closed_at=decision.closed_at or decision.opened_at,
        outcome=_as_announced(before.outcome),
        amount_pence=before.pence,
        lacks_cost=before.outcome.lacks_cost or None,
    )


def _as_announced(outcome: Outcome) -> Outcome:
    """A veto or a refusal to ratify follows a vote that was carried. The ledger applies each at its own time."""
    if outcome.result is Result.VETOED:
        return replace(outcome, result=Result.CARRIED, waiting_for=frozenset({Waiting.SIGNATURE}))
    return replace(outcome, result=Result.CARRIED) if outcome.result is Result.NOT_RATIFIED else outcome


def _assume_confirmed(tx: Transaction, decision: Decision, at: datetime) -> Decision:
    """Return a motion that was waiting for a second person with the result that was entered, whatever they said."""
    if decision.outcome is None or Waiting.CONFIRMATION not in decision.outcome.waiting_for:
        return decision
    if any(step.kind is StepKind.ENTRY_REFUSED and step.at < at for step in tx.steps(decision.id)):
        return decision
    facts = load_facts(tx, replace(decision, hold=None))
    steps = tuple(step for step in facts.steps if step.kind is not StepKind.ENTRY_REFUSED)
    outcome = outcome_now(tx, replace(facts, steps=steps, signature=None, ratification=None).as_confirmed)
    return replace(decision, outcome=outcome) if outcome else decision


def _restore_amounts(tx: Transaction, earlier: Decision, version: Version, closed_at: datetime) -> Version:
    """Drop what later corrections added, and put back an amount already spent that has since been changed."""
    version = replace(version, corrections=tuple(row for row in version.corrections if row.at < closed_at))
    current = tx.decision(earlier.id)
    if current is not None and current.names_spending and not earlier.names_spending:
        version = replace(version, cost=None)  # The correction that gave it a cost also made its type spending.
    return _restore_spent(tx, earlier.body, version, closed_at)


def _restore_spent(tx: Transaction, body: str, version: Version, at: datetime | None) -> Version:
    """Put back the amount already spent that had been given by then, if it has since been changed."""
    if at is None or version.spent is None or version.spent.at <= at:
        return version
    events = [event for event in tx.entries_of(body, COMMITTED) if version.decision.encode() in event.bytes]
    sums = [Sum(event.at, json.loads(event.bytes)["data"]["amount_pence"]) for event in events if event.at <= at]
    return replace(version, spent=sums[-1] if sums else None)


def _restore_ratification(version: Version, before: Outcome | None, until: datetime) -> Version:
    """Put back the meeting's answer on ratification, given the decision's outcome before that was corrected."""
    if before is None or (version.stop is not None and version.stop.state is not State.NOT_RATIFIED):
        return version
    refusal = version.stop or Stop(until, State.NOT_RATIFIED)
    return replace(version, stop=refusal if before.result is Result.NOT_RATIFIED else None)


# The one rule for totals and balances: a figure counts only the decisions that its reader may read.
# A figure that goes to a channel, to another committee or into Part I has no single reader, so it counts nothing
# confidential. Whether a figure says that it leaves something out depends only on what everyone knows: that a
# confidential decision was carried, and when. It never depends on that decision's cost or budget.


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
