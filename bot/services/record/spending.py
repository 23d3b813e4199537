"""Give the ledger's lines for stored decisions. Budgets, the financial log, minutes, reports and cards read these."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.rules.ledger import State, build_ledger, restate
from bot.services.common.batch_reads import read_decisions
from bot.services.common.spending import is_spending
from bot.services.record.ledger_facts import read_versions
from bot.services.record.outcomes import get_closing_order, list_versions
from bot.services.record.spending_reports import find_later_report, with_cost

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator, Sequence
    from datetime import datetime

    from bot.rules.ledger import Account, Version
    from storage.facts import Decision
    from storage.transaction import Transaction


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
    most: int = 0
    """The most that can have been spent, in pence, or 0 if no amount was named."""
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
    is_answer_restated: bool = False
    """The last of them follows from a correction, so past balances allow for it too."""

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
    accounts = build_ledger(read_versions(tx, versions, until), until)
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
        status = replace(status, answers=_list_answers(tx, account), is_answer_restated=account.is_answer_restated)
    if account.last_ended is None or decision.id != _choose_subject(tx, account, account.last_ended):
        return status
    spender = tx.decision(account.spender) if account.spender != decision.id else None
    is_larger = spender is not None and account.most > (with_cost(tx, decision).amount_pence or 0)
    status = replace(status, committed=account.spent, most=account.most, ended=states[account.last_ended])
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
