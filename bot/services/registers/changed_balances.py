"""List the spending that counts differently from how an earlier release counted it."""

from __future__ import annotations

from dataclasses import dataclass
from enum import StrEnum
from typing import TYPE_CHECKING

from bot.rules.ledger import State, build_ledger
from bot.services.common.batch_reads import read_decisions
from bot.services.record.chosen_budget import find_budget
from bot.services.record.ledger_facts import read_versions
from bot.services.record.outcomes import get_closing_order, list_versions
from bot.services.record.spending_reports import find_later_report
from bot.services.registers.decisions import MAX_DECISIONS
from bot.services.registers.redated_spending import RedatedSpendingQuery, list_redated_spending
from storage.facts import DecisionState

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping
    from datetime import datetime

    from bot.rules.ledger import Account, Version
    from storage.facts import Act, Decision
    from storage.transaction import Transaction


class Cause(StrEnum):
    DECLINED = "declined"
    """It was counted although the signatory had declined it."""
    UNSIGNED = "unsigned"
    """It was counted in full after a refusal to ratify, although it was never signed."""
    INCLUDED = "included"
    """What was spent before a refusal to ratify was counted on top of the next decision."""
    UNANSWERED = "unanswered"
    """Its cost was released although spending had been allowed to start."""
    UNAUTHORISED = "unauthorised"
    """A cost that was named after it closed was counted."""
    REDATED = "redated"
    """It was dated by its time of entry, and not by its meeting."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ChangedBalancesQuery:
    act: Act
    body: str


@dataclass(frozen=True, slots=True, kw_only=True)
class ChangedBalance:
    """It has no title or cost, which may be confidential. `budget` is a name, or "" if there is none."""

    decision: str
    ref: str
    budget: str
    cause: Cause


def list_changed_balances(tx: Transaction, query: ChangedBalancesQuery) -> tuple[ChangedBalance, ...]:
    """Return the decisions whose effect on a balance changed at the upgrade, oldest first."""
    upgraded_at = tx.upgraded_at(query.body)
    if upgraded_at is None:
        return ()
    closed = tx.decisions(body=query.body, state=DecisionState.CLOSED, limit=MAX_DECISIONS)
    earlier = {row.id: row for row in sorted(closed, key=get_closing_order) if row.opened_at <= upgraded_at}
    read_decisions(tx, earlier.values())
    causes = [(name, Cause.UNAUTHORISED) for name, row in earlier.items() if _was_counted_late(tx, row, upgraded_at)]
    for decisions in {
        versions[0].id: versions for versions in (list_versions(tx, row) for row in earlier.values())
    }.values():
        versions = {version.decision: version for version in read_versions(tx, decisions, upgraded_at)}
        for account in build_ledger([*versions.values()], upgraded_at):
            causes += _list_causes(account, versions, upgraded_at)
    redated = {row.ref for row in list_redated_spending(tx, RedatedSpendingQuery(act=query.act, body=query.body))}
    causes += [(name, Cause.REDATED) for name, row in earlier.items() if row.ref in redated]
    changes = [_describe(tx, earlier[name], cause) for name, cause in causes if name in earlier]
    return tuple(sorted(changes, key=lambda change: get_closing_order(earlier[change.decision])))


def _was_counted_late(tx: Transaction, decision: Decision, upgraded_at: datetime) -> bool:
    report = find_later_report(tx, decision)
    return report is not None and bool(report.amount_pence) and report.at <= upgraded_at


def _list_causes(
    account: Account, versions: Mapping[str, Version], upgraded_at: datetime
) -> Iterator[tuple[str, Cause]]:
    for index, line in enumerate(account.lines):
        version, later = versions[line.decision], account.lines[index + 1 :]
        spent = version.spent.pence if version.spent and version.spent.at <= upgraded_at else None
        if line.state is State.DECLINED and version.cost and not later:
            # A larger signed decision that it would replace was already counted until someone said what was spent.
            was_held = spent is None and any(
                row.state is State.IN_FORCE and row.pence >= version.cost for row in account.lines
            )
            yield from () if was_held else [(line.decision, Cause.DECLINED)]
        elif line.state is State.NOT_RATIFIED and later and (version.cost if spent is None else spent):
            yield line.decision, Cause.INCLUDED
        elif line.state is State.NOT_RATIFIED and spent is None and account.pence < (version.cost or 0):
            yield line.decision, Cause.UNSIGNED
        elif account.question and line.decision == account.last_ended and line.state is not State.NOT_RATIFIED:
            yield line.decision, Cause.UNANSWERED


def _describe(tx: Transaction, decision: Decision, cause: Cause) -> ChangedBalance:
    budget = tx.budget(find_budget(tx, decision) or "")
    return ChangedBalance(decision=decision.id, ref=decision.ref, budget=budget.name if budget else "", cause=cause)
