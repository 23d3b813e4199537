"""The financial log of a year: what was decided on money, out of which budget, and which meeting was told."""

from __future__ import annotations

import json
from dataclasses import dataclass, field, replace
from datetime import date, datetime, time
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.services.people.confidence import decision_told, item_told
from bot.services.record.budgets import BudgetBrief, build_budget_brief, load_commitments
from bot.services.record.spending import find_spending_status, is_spending, list_commitments
from bot.services.registers.decisions import decision_lines
from bot.services.registers.people import names_told
from storage.facts import ItemKind, ItemState, SittingState

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping

    from bot.services.record.spending import SpendingStatus
    from bot.services.registers.asked import Asked
    from bot.services.registers.decisions import DecisionLine
    from storage.facts import Sitting
    from storage.transaction import Transaction

CLOSED = "slack:meeting:closed"


@dataclass(frozen=True, slots=True, kw_only=True)
class LogLine:
    """A decision that commits money. `budget`: its name; `left`: of that budget once this was decided, in pence."""

    line: DecisionLine
    budget: str = ""
    left: int | None = None
    pence: int = 0
    """How much of its cost counts as committed."""
    refused: bool = False
    replaced: bool = False
    """This is the part of a replaced decision that still counts."""
    spending: SpendingStatus | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class MeetingLog:
    """What a meeting was told of money. `day` None: what came to no meeting of the year.

    `added`: what was written in its log at the close; None: nobody confirmed a log.
    """

    day: date | None
    decisions: int = 0
    pence: int = 0
    by: str = ""
    on: date | None = None
    added: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class FinancialLog:
    """`withheld`: how many confidential decisions there are whose sums are in no figure that this reader gets."""

    asked: Asked
    lines: tuple[LogLine, ...] = ()
    budgets: tuple[BudgetBrief, ...] = ()
    meetings: tuple[MeetingLog, ...] = ()
    withheld: int = 0
    names: Mapping[str, str] = field(default_factory=dict)


def financial_log(tx: Transaction, asked: Asked) -> FinancialLog:
    """The log of the financial year in which the first day asked for lies, or of this one."""
    first, last = asked.year
    asked = replace(asked, since=first, until=last)
    budgets = _list_budgets(tx, asked, first, last)
    lines = _list_lines(tx, asked, budgets)
    meetings = _meetings(tx, asked, lines)
    signed = (one.line.signature.person for one in lines if one.line.signature is not None)
    return FinancialLog(
        asked=asked,
        lines=lines,
        budgets=budgets,
        meetings=meetings,
        withheld=sum(one.line.withheld for one in lines),
        names=names_told(tx, asked, [*signed, *(one.by for one in meetings)]),
    )


def budgets_told(tx: Transaction, asked: Asked) -> tuple[BudgetBrief, ...]:
    """The budgets of the financial year in which the last day asked for lies, as they stood on it."""
    first, last = replace(asked, since=asked.last).year
    until = datetime.combine(asked.last, time.max, ZoneInfo(asked.terms.time_zone))
    return _list_budgets(tx, asked, first, min(last, asked.last), until)


def _list_budgets(
    tx: Transaction, asked: Asked, first: date, last: date, until: datetime | None = None
) -> tuple[BudgetBrief, ...]:
    """Return the budgets that run between two days, with all spending up to the last that the reader may see."""
    entries = [entry for entry in tx.budgets(asked.body.id) if asked.day(entry.entered_at) <= last]
    budgets = [entry for entry in entries if entry.adds_to is None and entry.begins <= last and entry.ends >= first]
    commitments = [
        commitment
        for commitment in (load_commitments(tx, asked.body.id, budgets, until) if budgets else ())
        if asked.day(commitment.decision.closed_at or asked.now) <= last
        and decision_told(tx, commitment.decision, asked.reader) is commitment.decision
    ]
    return tuple(build_budget_brief(budget, entries, commitments) for budget in budgets)


def _list_lines(tx: Transaction, asked: Asked, budgets: tuple[BudgetBrief, ...]) -> tuple[LogLine, ...]:
    """Return the year's commitments, oldest first, each with the balance that it left."""
    lines = {line.decision.id: line for line in decision_lines(tx, asked)}
    spending = (decision for decision in map(tx.decision, lines) if decision and is_spending(tx, decision))
    by_id = {brief.budget.id: brief for brief in budgets}
    entries = []
    for commitment in list_commitments(tx, spending):
        line, brief = lines.get(commitment.decision.id), by_id.get(commitment.budget)
        if line is None:
            continue
        entry = LogLine(
            line=line,
            pence=0 if line.withheld else commitment.pence,
            refused=commitment.refused and not commitment.replaced,
            replaced=commitment.replaced,
            spending=None
            if line.withheld
            else find_spending_status(tx, tx.decision(line.decision.id) or line.decision),
        )
        if brief is not None and not line.withheld:
            entry = replace(entry, budget=brief.budget.name, left=brief.find_left_after(commitment.decision))
        entries.append(entry)
    return tuple(entries)


def _meetings(tx: Transaction, asked: Asked, lines: Iterable[LogLine]) -> tuple[MeetingLog, ...]:
    """Every meeting held in the year, with a nil return where there was nothing; then what came to none of them."""
    held = {one.id: one for one in tx.meetings(asked.body.id) if asked.holds(one.held_at)}
    closed = [one for one in tx.sittings(asked.body.id) if one.meeting in held and one.state is SittingState.CLOSED]
    closed.sort(key=lambda one: held[one.meeting].held_at)
    tx.together("meetings", [one.meeting for one in closed])
    told = _told(tx, [one.meeting for one in closed], lines)
    by = _confirmed_by(tx, asked) if closed else {}
    found = [
        MeetingLog(
            day=asked.day(held[one.meeting].held_at),
            decisions=len(told.get(one.meeting, ())),
            pence=sum(line.pence for line in told.get(one.meeting, ())),
            by=by.get(one.meeting, "") if one.financial_log is not None else "",
            on=asked.day(one.closed_at) if one.closed_at is not None and one.financial_log is not None else None,
            added=one.financial_log and _added(tx, asked, one),
        )
        for one in closed
    ]
    if rest := told.get("", []):
        found.append(MeetingLog(day=None, decisions=len(rest), pence=sum(line.pence for line in rest)))
    return tuple(found)


def _added(tx: Transaction, asked: Asked, sitting: Sitting) -> str:
    """What was written in its log; nothing where that may name a confidential item which its reader does not read."""
    items = tx.items(sitting.meeting)
    open_ = asked.within and all(item_told(tx, one, asked.reader) is one for one in items)
    return (sitting.financial_log or "") if open_ else ""


def _told(tx: Transaction, meetings: list[str], lines: Iterable[LogLine]) -> dict[str, list[LogLine]]:
    """By meeting, the decisions that it took, ratified or noted, each once, with the first of them; "": with none."""
    noted = {
        item.decision: item.meeting
        for meeting in reversed(meetings)
        for item in tx.items(meeting)
        if item.kind is ItemKind.NOTING and item.state in (ItemState.DONE, ItemState.ACCEPTED)
    }
    found: dict[str, list[LogLine]] = {}
    for entry in lines:
        line = entry.line
        ident, answer = line.decision.id, line.ratification
        ways = (line.meeting, answer.meeting if answer is not None else "", noted.get(ident, ""))
        found.setdefault(next((one for one in ways if one in meetings), ""), []).append(entry)
    return found


def _confirmed_by(tx: Transaction, asked: Asked) -> dict[str, str]:
    """By meeting, who closed it, and with that confirmed its log."""
    said = [json.loads(one.bytes) for one in tx.entries_of(asked.body.id, CLOSED)]
    return {one["data"]["meeting"]: one["actor"]["user"] for one in said}
