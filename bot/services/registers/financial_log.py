"""Build a year's financial log: spending decisions, their budgets and the meetings that they went to."""

from __future__ import annotations

import json
from dataclasses import dataclass, field, replace
from datetime import date, datetime, time
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.services.common.spending import is_spending
from bot.services.people.at_meeting import load_meeting
from bot.services.people.confidence import can_read_item
from bot.services.people.meeting_dates import date_decision, read_dates
from bot.services.record.budgets import BudgetBrief, list_spending_decisions, load_briefs
from bot.services.record.chosen_budget import MoveBrief, describe_body_moves
from bot.services.record.spending import find_spending_status
from bot.services.record.totals import count_for
from bot.services.registers.decisions import build_lines, decision_lines, reveals_confidential
from bot.services.registers.financial_years import find_log_day
from bot.services.registers.meeting_returns import list_returns
from bot.services.registers.people import names_told

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence

    from bot.services.record.spending import Commitment, SpendingStatus
    from bot.services.record.totals import Spending
    from bot.services.registers.asked import Asked
    from bot.services.registers.decisions import DecisionLine
    from bot.services.registers.meeting_returns import MeetingReturn
    from storage.facts import Budget, Decision, Sitting
    from storage.facts.earlier import EarlierDecision
    from storage.transaction import Transaction

CLOSED = "slack:meeting:closed"


@dataclass(frozen=True, slots=True, kw_only=True)
class LogLine:
    """A spending decision in the log. `budget` is its budget's name, and `left` the balance after it, in pence."""

    line: DecisionLine
    budget: str = ""
    left: int | None = None
    pence: int = 0
    """How much of its cost counts as committed."""
    refused: bool = False
    replaced: bool = False
    """A later decision replaced it. `pence` is then only what was spent above that decision's cost."""
    spending: SpendingStatus | None = None
    is_other_year: bool = False
    """It counts in another year's log. It is listed here, at £0, because it or its replacement was charged here."""
    counts_elsewhere: int = 0
    """How much counts under it in that other log."""
    followed_by: frozenset[str] = frozenset()
    """The later decisions of the same commitment."""

    @property
    def disputed(self) -> int:
        """How much of what counts as committed is disputed, in pence."""
        return self.pence if self.line.is_disputed else 0


@dataclass(frozen=True, slots=True, kw_only=True)
class Figure:
    """What a decision counted at one moment, in pence, and the name of the budget that paid."""

    pence: int
    cost: int | None
    budget: str
    is_in_force: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class ReturnLine:
    """A decision in a meeting's return: as the meeting's log was confirmed, and today. None means not listed."""

    line: DecisionLine
    then: Figure | None
    now: Figure | None
    is_removed: bool = False
    """The meeting's record no longer says that it dealt with the decision."""
    is_other_year: bool = False
    """Another year's budget pays."""

    @property
    def kept(self) -> int:
        """How much of the confirmed amount still counts, in pence."""
        return min(self.then.pence, self.now.pence) if self.then and self.now else 0


@dataclass(frozen=True, slots=True, kw_only=True)
class MeetingLog:
    """The spending reported to one meeting. `day` is None for spending that went to no meeting in the year.

    If its log was confirmed, the figures are those of that moment, and `lines` has what has changed since.

    `added` is the note written in the meeting's log at its close, or None if it had to confirm one and did not.
    """

    day: date | None
    decisions: int = 0
    pence: int = 0
    by: str = ""
    on: date | None = None
    added: str | None = None
    withheld: int = 0
    """How many confidential decisions, with or without a cost, are left out of its figures."""
    disputed: int = 0
    """How much of `pence` is for decisions that are disputed."""
    other_years: int = 0
    """How much of `pence` is listed in the logs of other years."""
    lines: tuple[ReturnLine, ...] = ()
    listed_earlier: tuple[str, ...] = ()
    """The references of the spending that it dealt with, but that is in the figures of an earlier meeting."""


@dataclass(frozen=True, slots=True, kw_only=True)
class FinancialLog:
    """`withheld`: how many carried confidential decisions, with or without a cost, are left out for this reader."""

    asked: Asked
    lines: tuple[LogLine, ...] = ()
    budgets: tuple[BudgetBrief, ...] = ()
    meetings: tuple[MeetingLog, ...] = ()
    withheld: int = 0
    names: Mapping[str, str] = field(default_factory=dict)
    earlier: tuple[EarlierDecision, ...] = ()
    """The year's imported decisions that have an amount, oldest first. They are in none of the totals."""
    has_earlier: bool = False
    """There are such decisions, even if this reader may not see them."""
    has_confidential_return: bool = False
    """A meeting's return counts confidential spending, which the log itself may not list."""
    moves: tuple[MoveBrief, ...] = ()
    """The moves into, out of and between the year's budgets, oldest first."""

    @property
    def is_confidential(self) -> bool:
        if any(move.decision.confidential is not None for move in self.moves):
            return True
        return self.has_confidential_return or reveals_confidential(entry.line for entry in self.lines)


def financial_log(tx: Transaction, asked: Asked) -> FinancialLog:
    """Build the log for the financial year that contains the first requested day, or else the current year.

    Spending is listed in its budget's year. A meeting's return shows what it decided, whichever year pays.
    """
    first, last = asked.year
    asked = replace(asked, since=first, until=last)
    budgets = _list_budgets(tx, asked, first, last)
    returns = list_returns(tx, asked)
    dated = {line.decision.id: line for line in decision_lines(tx, asked)}
    ids = dict.fromkeys([*dated, *(name for meeting in returns for name in meeting.decisions)])
    costly = [decision for decision in map(tx.decision, ids) if decision and is_spending(tx, decision)]
    costly += list_spending_decisions(tx, asked.body.id, (brief.budget for brief in budgets))
    spending = count_for(tx, asked.body.id, costly, asked.reader)
    decided = _load_lines(tx, asked, dated, spending.commitments, returns)
    lines = tuple(_list_lines(tx, asked, spending.commitments, decided, budgets))
    meetings = tuple(_summarise_meetings(tx, asked, returns, spending, decided, dated=dated))
    withheld = {decision.id for decision in spending.left_out if decision.id in dated}
    withheld |= {row.id for brief in budgets for row in brief.left_out if _is_charged_in(tx, asked, row, brief.budget)}
    moves = tuple(move for move in describe_body_moves(tx, asked.body.id, asked.reader) if _affects(tx, asked, move))
    signed = (entry.line.signature.person for entry in lines if entry.line.signature is not None)
    earlier = [
        row for row in tx.earlier_decisions(asked.body.id) if row.amount_pence and first <= row.decided_on <= last
    ]
    return FinancialLog(
        earlier=tuple(reversed(earlier)) if asked.within else (),
        has_earlier=bool(earlier),
        asked=asked,
        lines=lines,
        budgets=budgets,
        meetings=meetings,
        withheld=len(withheld),
        moves=moves,
        has_confidential_return=reveals_confidential(entry.line for meeting in meetings for entry in meeting.lines),
        names=names_told(tx, asked, [*signed, *(entry.by for entry in meetings), *(move.moved_by for move in moves)]),
    )


def _load_lines(
    tx: Transaction,
    asked: Asked,
    dated: Mapping[str, DecisionLine],
    commitments: Iterable[Commitment],
    returns: Iterable[MeetingReturn],
) -> dict[str, DecisionLine]:
    """Add the lines of the decisions from other years that the log mentions to those of the year, by ID."""
    wanted = {commitment.decision.id for commitment in commitments}
    wanted.update(name for meeting in returns for name in meeting.confirmed or ())
    others = [decision for decision in map(tx.decision, wanted - dated.keys()) if decision]
    read_dates(tx, others)
    return {**dated, **{line.decision.id: line for line in build_lines(tx, asked, others)}}


def _list_lines(
    tx: Transaction,
    asked: Asked,
    commitments: Sequence[Commitment],
    decided: Mapping[str, DecisionLine],
    budgets: Sequence[BudgetBrief],
) -> Iterator[LogLine]:
    """Yield the year's lines, oldest first.

    An ended decision stays in its own year, and is also listed in its replacement's. Someone who pays from that log
    must see that part of the cost may have been paid already.
    """
    charged = {commitment.decision.id for commitment in commitments if _is_in_year(tx, asked, commitment)}
    for commitment in commitments:
        line = decided[commitment.decision.id]
        if commitment.decision.id in charged:
            yield _build_line(tx, line, commitment, budgets)
        elif not commitment.state.is_in_force and (
            commitment.followed_by & charged or _is_in_year(tx, asked, commitment.at_nothing)
        ):
            entry = _build_line(tx, line, commitment.at_nothing, ())
            yield replace(entry, is_other_year=True, counts_elsewhere=commitment.pence)


def _is_in_year(tx: Transaction, asked: Asked, commitment: Commitment) -> bool:
    return _is_charged_in(tx, asked, commitment.decision, tx.budget(commitment.budget) if commitment.budget else None)


def _is_charged_in(tx: Transaction, asked: Asked, decision: Decision, budget: Budget | None) -> bool:
    """Return whether a decision would be in the requested year's log if this budget paid for it."""
    first, last = asked.year
    return first <= find_log_day(asked.day(date_decision(tx, decision)), budget) <= last


def _affects(tx: Transaction, asked: Asked, move: MoveBrief) -> bool:
    return any(_is_charged_in(tx, asked, move.decision, budget) for budget in (move.was, move.budget))


def budgets_told(tx: Transaction, asked: Asked) -> tuple[BudgetBrief, ...]:
    """Return the budgets for a report, as they were on its last day.

    They are those of each financial year that it covers and of any later year, because its decisions may use them.
    """
    first, _ = replace(asked, since=asked.since or asked.last).year
    until = datetime.combine(asked.last, time.max, ZoneInfo(asked.terms.time_zone))
    entered = (entry for entry in tx.budgets(asked.body.id) if entry.entered_at <= until)
    budgets = [entry for entry in entered if entry.adds_to is None and entry.ends >= first]
    return load_briefs(tx, asked.body.id, budgets, until, asked.reader)


def _list_budgets(tx: Transaction, asked: Asked, first: date, last: date) -> tuple[BudgetBrief, ...]:
    """Return the budgets that run between two days. One that runs for longer leaves out what belongs to later years."""
    entries = tx.budgets(asked.body.id)
    budgets = [entry for entry in entries if entry.adds_to is None and entry.begins <= last and entry.ends >= first]

    def drop_later(brief: BudgetBrief) -> BudgetBrief:
        def is_by_end(moment: datetime) -> bool:
            return find_log_day(asked.day(moment), brief.budget) <= last

        return replace(
            brief,
            changes=tuple(change for change in brief.changes if change.earlier or is_by_end(change.entered_at)),
            used=tuple(decision for decision in brief.used if is_by_end(date_decision(tx, decision))),
            left_out=tuple(decision for decision in brief.left_out if is_by_end(date_decision(tx, decision))),
        )

    return tuple(map(drop_later, load_briefs(tx, asked.body.id, budgets, None, asked.reader)))


def _build_line(tx: Transaction, line: DecisionLine, commitment: Commitment, budgets: Iterable[BudgetBrief]) -> LogLine:
    budget = tx.budget(commitment.budget) if commitment.budget else None
    brief = next((brief for brief in budgets if brief.budget.id == commitment.budget), None)
    return LogLine(
        line=line,
        budget=budget.name if budget else "",
        left=brief.as_after(commitment.decision).left if brief else None,
        pence=commitment.pence,
        refused=commitment.refused,
        replaced=commitment.replaced,
        followed_by=commitment.followed_by,
        spending=find_spending_status(tx, tx.decision(line.decision.id) or line.decision),
    )


def _summarise_meetings(
    tx: Transaction,
    asked: Asked,
    returns: Sequence[MeetingReturn],
    spending: Spending,
    decided: Mapping[str, DecisionLine],
    *,
    dated: Collection[str],
) -> Iterator[MeetingLog]:
    """Total the spending for each meeting held in the year, with nil returns, then any that went to none."""
    current = {commitment.decision.id: commitment for commitment in spending.commitments}
    hidden = {decision.id for decision in spending.left_out}
    by = _find_confirmers(tx, asked) if returns else {}
    listed: set[str] = set()
    for meeting in returns:
        now = {name: current[name] for name in meeting.decisions if name in current}
        then = now if meeting.confirmed is None else meeting.confirmed
        lines = [
            _compare(tx, asked, decided[name], then.get(name), now.get(name), is_reported=name in meeting.reported)
            for name in meeting.decisions
            if name not in listed and (name in then or (name in now and name in meeting.reported))
        ]
        log = _add_up(asked.day(meeting.held_at), lines, len((hidden & meeting.reported | meeting.withheld) - listed))
        log = replace(log, listed_earlier=tuple(decided[name].decision.ref for name in then if name in listed))
        sitting = meeting.sitting
        if sitting.financial_log is not None:
            on = asked.day(sitting.closed_at) if sitting.closed_at else None
            log = replace(log, by=by.get(sitting.meeting, ""), on=on, added=_read_note(tx, asked, sitting))
        elif (held := load_meeting(tx, sitting.meeting, lock=False)) and not held.terms.meetings.closing.financial_log:
            log = replace(log, added="")
        yield log
        listed |= meeting.reported
    unlisted = set(dated) - listed
    rest = [
        _compare(tx, asked, decided[name], commitment, commitment, is_reported=True)
        for name, commitment in current.items()
        if name in unlisted and (commitment.pence or not commitment.replaced)  # No meeting need hear of it now.
    ]
    if rest or hidden & unlisted:
        yield _add_up(None, rest, len(hidden & unlisted))


def _compare(
    tx: Transaction,
    asked: Asked,
    line: DecisionLine,
    then: Commitment | None,
    now: Commitment | None,
    *,
    is_reported: bool,
) -> ReturnLine:
    return ReturnLine(
        line=line,
        then=_read_figure(tx, then) if then else None,
        now=_read_figure(tx, now) if now else None,
        is_removed=not is_reported,
        is_other_year=now is not None and not _is_in_year(tx, asked, now),
    )


def _read_figure(tx: Transaction, commitment: Commitment) -> Figure:
    budget = tx.budget(commitment.budget) if commitment.budget else None
    return Figure(
        pence=commitment.pence,
        cost=commitment.decision.amount_pence,
        budget=budget.name if budget else "",
        is_in_force=commitment.state.is_in_force,
    )


def _add_up(day: date | None, lines: Sequence[ReturnLine], withheld: int) -> MeetingLog:
    figures = [entry.then for entry in lines if entry.then is not None]
    return MeetingLog(
        day=day,
        decisions=len(figures),
        pence=sum(figure.pence for figure in figures),
        disputed=sum(entry.kept for entry in lines if entry.line.is_disputed),
        other_years=sum(entry.kept for entry in lines if entry.is_other_year),
        withheld=withheld,
        lines=tuple(lines),
    )


def _read_note(tx: Transaction, asked: Asked, sitting: Sitting) -> str:
    """Return the note in a meeting's log, or "" if it could mention an item that the reader may not read."""
    if not sitting.financial_log:
        return ""
    items = tx.items(sitting.meeting)
    open_ = asked.within and all(can_read_item(tx, item, asked.reader) for item in items)
    return sitting.financial_log if open_ else ""


def _find_confirmers(tx: Transaction, asked: Asked) -> dict[str, str]:
    """Return who closed each meeting, and so confirmed its financial log, by meeting ID."""
    events = [json.loads(entry.bytes) for entry in tx.entries_of(asked.body.id, CLOSED)]
    return {event["data"]["meeting"]: event["actor"]["user"] for event in events}
