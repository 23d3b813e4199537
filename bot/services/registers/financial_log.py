"""Build a year's financial log: spending decisions, their budgets and the meetings that they went to."""

import json
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, datetime, time
from typing import NamedTuple
from zoneinfo import ZoneInfo

from bot.rules.facts.findings import Result, Waiting
from bot.services.ledger.budgets import BudgetBrief, list_spending_decisions, load_briefs
from bot.services.ledger.spending import (
    Commitment,
    MoveBrief,
    Spending,
    SpendingStatus,
    count_for,
    describe_body_moves,
    find_spending_status,
    hide_commitments,
    list_hidden,
    list_past_commitments,
    map_earlier_standings,
    undo_corrections,
    was_carried,
)
from bot.services.ledger.stopped_spending import list_stopped_spending
from bot.services.participants.batch_reads import read_decisions
from bot.services.participants.confidentiality import can_read_decision, can_read_item
from bot.services.participants.meeting_facts import date_decision, list_held, read_dates
from bot.services.participants.meeting_roles import load_meeting
from bot.services.registers.registers import DecisionLine, build_lines, decision_lines, reveals_confidential
from bot.services.registers.scope import Asked, find_financial_year, names_told
from bot.services.results.facts import is_spending
from bot.services.results.meeting_records import list_entries
from bot.services.results.outcomes import get_closing_order
from storage.facts import Budget, Decision, ItemKind, ItemState, Meeting, Sitting
from storage.facts.earlier import EarlierDecision
from storage.transaction import Transaction

MAX_YEARS = 100

CLOSED = "slack:meeting:closed"


def find_log_day(day: date, budget: Budget | None) -> date:
    """Return the day whose financial year lists something dated `day`: the nearest day on which its budget runs.

    So it is always a year of that budget, and a budget that spans several years is divided between them by date.
    """
    return day if budget is None else min(max(day, budget.begins), budget.ends)


def list_log_years(tx: Transaction, asked: Asked) -> tuple[int, ...]:
    """Return each year from the committee's first record until now, and each later one in which a budget begins.

    A year is named by the calendar year in which it starts. The latest is first.
    """
    body = asked.body.id
    days = [budget.begins for budget in tx.budgets(body)]
    days += [row.decided_on for row in tx.earlier_decisions(body) if row.amount_pence]
    moments = [tx.first_decision_at(body), *(meeting.held_at for meeting in tx.meetings(body)[:1])]
    days += [min(asked.day(moment), asked.today) for moment in moments if moment is not None]
    month = asked.terms.year_start_month
    current = find_financial_year(asked.today, month)
    years = {current, *(find_financial_year(day, month) for day in days)}
    return tuple(sorted(years.union(range(min(years), current)), reverse=True))[:MAX_YEARS]


@dataclass(frozen=True, slots=True, kw_only=True)
class MeetingReturn:
    """What one meeting contributes to the financial log. Decisions are given by ID."""

    sitting: Sitting
    held_at: datetime
    reported: frozenset[str]
    """The decisions that it took, was asked to ratify and answered, or noted, as its record now stands."""
    decisions: tuple[str, ...]
    """Those, and any that its record had when its log was confirmed, oldest first."""
    confirmed: Mapping[str, Commitment] | None = None
    """The spending in its log when that was confirmed, as far as the reader may know it. None if it never was."""
    withheld: frozenset[str] = frozenset()
    """The decisions that were carried at that moment, and that the reader may not read."""
    stopped: tuple[Decision, ...] = ()
    """The other decisions that are in its own log, because money was spent under them before they stopped."""


class _Business(NamedTuple):
    """The decisions that a meeting dealt with: as its record now stands, and when its log was confirmed."""

    reported: set[str]
    at_close: set[str]


def list_returns(tx: Transaction, asked: Asked) -> list[MeetingReturn]:
    """Return the meetings that were held in the requested period, earliest first."""
    held = [meeting for meeting in list_held(tx, asked.body.id) if asked.holds(meeting.held_at)]
    sittings = {sitting.meeting: sitting for sitting in tx.sittings(asked.body.id)}
    tx.together("meetings", [meeting.id for meeting in held])
    hidden = list_hidden(tx, asked.body.id, asked.reader) if held else ()
    business = [_find_business(tx, meeting, sittings[meeting.id]) for meeting in held]
    ids = sorted({name for reported, at_close in business for name in reported | at_close})
    tx.together("decisions", ids)
    read_decisions(tx, [*filter(None, map(tx.decision, ids)), *hidden], (meeting.id for meeting in held))
    return [
        replace(
            _build_return(tx, meeting, sittings[meeting.id], dealt_with, hidden),
            stopped=_list_stopped(tx, asked, meeting, sittings[meeting.id], dealt_with),
        )
        for meeting, dealt_with in zip(held, business, strict=True)
    ]


def _list_stopped(
    tx: Transaction, asked: Asked, meeting: Meeting, sitting: Sitting, business: _Business
) -> tuple[Decision, ...]:
    if sitting.financial_log is None:
        return ()
    stopped = (row.decision for row in list_stopped_spending(tx, meeting) if row.decision.id not in business.reported)
    return tuple(decision for decision in stopped if can_read_decision(tx, decision, asked.reader))


def _find_business(tx: Transaction, meeting: Meeting, sitting: Sitting) -> _Business:
    taken = {tabled.decision for tabled in tx.tabled_at(meeting.id)}
    taken |= {
        item.decision
        for item in tx.items(meeting.id)
        if item.decision and item.kind is ItemKind.NOTING and item.state in (ItemState.DONE, ItemState.ACCEPTED)
    }
    closed_at = _get_confirmation_time(sitting)
    at_close = taken | _find_answered_by(tx, meeting, closed_at) if closed_at else set()
    return _Business(reported=taken | _find_answered(tx, meeting), at_close=at_close)


def _get_confirmation_time(sitting: Sitting) -> datetime | None:
    return None if sitting.financial_log is None else sitting.closed_at


def _build_return(
    tx: Transaction, meeting: Meeting, sitting: Sitting, business: _Business, hidden: Sequence[Decision]
) -> MeetingReturn:
    reported, at_close = business
    decisions = sorted(filter(None, map(tx.decision, reported | at_close)), key=get_closing_order)
    result = MeetingReturn(
        sitting=sitting,
        held_at=meeting.held_at,
        reported=frozenset(reported),
        decisions=tuple(decision.id for decision in decisions),
    )
    if (closed_at := _get_confirmation_time(sitting)) is None:
        return result
    # A vote that closes in the same instant as its meeting is stamped just after it.
    until = max([closed_at, *(row.closed_at for row in decisions if row.closed_at and row.id in at_close)])
    carried = [row for row in hidden if was_carried(tx, row, until) or _was_announced(tx, row, closed_at, until)]
    commitments = list_past_commitments(
        tx, (row for row in decisions if row.id in at_close), meeting.id, closed_at, until
    )
    visible = hide_commitments(tx, commitments, hidden, carried)
    confirmed = {commitment.decision.id: commitment for commitment in visible if commitment.decision.id in at_close}
    return replace(result, confirmed=confirmed, withheld=frozenset(row.id for row in carried if row.id in at_close))


def _was_announced(tx: Transaction, decision: Decision, closed_at: datetime, until: datetime) -> bool:
    """Return whether a decision had been announced as carried, even if a correction or a veto has since undone that."""
    earlier = undo_corrections(tx, decision, closed_at)
    return bool(earlier.outcome and earlier.outcome.result is Result.CARRIED and get_closing_order(earlier)[0] <= until)


def _find_answered(tx: Transaction, meeting: Meeting) -> set[str]:
    """Return the decisions on whose ratification a meeting has answered, even if the answer is still to be settled."""
    entries = (entry for entry in list_entries(tx, meeting) if entry.is_ratification and entry.is_correct is None)
    return {entry.about for entry in entries} | {answer.decision for answer in tx.answered_by(meeting.id)}


def _find_answered_by(tx: Transaction, meeting: Meeting, closed_at: datetime) -> set[str]:
    """Return those that its record had when it closed. A correction's answer is backdated, so its time is no guide."""
    answered = {answer.decision for answer in tx.answered_by(meeting.id) if answer.at <= closed_at}
    for name, before in map_earlier_standings(tx, meeting.id, closed_at).items():
        if before.outcome is not None and Waiting.RATIFICATION not in before.outcome.waiting_for:
            answered.add(name)
        else:
            answered.discard(name)
    for entry in list_entries(tx, meeting):
        was_refused = entry.is_correct is False and entry.answered_at is not None and entry.answered_at < closed_at
        if entry.is_ratification and entry.at <= closed_at and not was_refused:
            answered.add(entry.about)
    return answered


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
    awaited: tuple[str, ...] = ()
    """The references of the spending that is in none of its figures, because a second person has yet to confirm it."""
    stopped: tuple[str, ...] = ()
    """The references of the stopped spending whose money was reported to it or, if it has no day, to any meeting."""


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
        log = replace(log, stopped=tuple(decision.ref for decision in meeting.stopped))
        if meeting.confirmed is None:
            uncounted = (decided.get(name) for name in meeting.decisions if name not in now and name not in listed)
            log = replace(log, awaited=tuple(line.decision.ref for line in uncounted if line and _is_awaited(tx, line)))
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
        heard = {decision.id for meeting in returns for decision in meeting.stopped}
        stopped = tuple(entry.line.decision.ref for entry in rest if entry.line.decision.id in heard)
        yield replace(_add_up(None, rest, len(hidden & unlisted)), stopped=stopped)


def _is_awaited(tx: Transaction, line: DecisionLine) -> bool:
    """Return whether a motion may spend once confirmed. Any withheld one may, so as not to show if it has a cost."""
    outcome = line.outcome
    if outcome is None or outcome.result is not Result.UNDETERMINED or Waiting.CONFIRMATION not in outcome.waiting_for:
        return False
    return line.withheld or is_spending(tx, line.decision)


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


def has_confidential_entries(tx: Transaction, asked: Asked) -> bool:
    """Return whether the reader's log has more than Part I does, in any year.

    Part I counts each confidential decision that was carried, so as not to show which of them had a cost.
    """
    body, reader = asked.body.id, asked.reader
    readable = (row for row in tx.confidential_decisions(body) if can_read_decision(tx, row, reader))
    if any(was_carried(tx, decision, None) for decision in readable):
        return True
    meetings = dict.fromkeys(item.meeting for item in tx.confidential_items(body))
    return any(_read_note(tx, asked, sitting) for sitting in filter(None, map(tx.sitting, meetings)))


def _find_confirmers(tx: Transaction, asked: Asked) -> dict[str, str]:
    """Return who closed each meeting, and so confirmed its financial log, by meeting ID."""
    events = [json.loads(entry.bytes) for entry in tx.entries_of(asked.body.id, CLOSED)]
    return {event["data"]["meeting"]: event["actor"]["user"] for event in events}
