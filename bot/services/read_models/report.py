"""Build the report to the parent committee: decisions, budgets and meetings since the last report."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from datetime import timedelta
from typing import TYPE_CHECKING

from bot.services.common.permissions import check_role
from bot.services.common.visibility import Readers
from bot.services.meetings.quorum import quorum_at
from bot.services.people.at_meeting import load_meeting
from bot.services.people.held_meetings import list_held
from bot.services.people.parents import above
from bot.services.people.places import in_charge, roles_in
from bot.services.read_models.meeting import as_held
from bot.services.record.budgets import sum_unbudgeted
from bot.services.record.disputes import is_disputed
from bot.services.record.totals import is_restated
from bot.services.registers.decisions import decision_lines
from bot.services.registers.financial_log import budgets_told
from bot.services.registers.people import names_told
from storage.facts import DecisionState
from storage.facts.between import Asks, SentUp

if TYPE_CHECKING:
    from datetime import date, datetime

    from bot.rules.decision.quorum import Quorum
    from bot.services.record.budgets import BudgetBrief
    from bot.services.registers.asked import Asked
    from bot.services.registers.decisions import DecisionLine
    from storage.facts import Body, Meeting
    from storage.transaction import Transaction

LATELY = timedelta(days=92)


@dataclass(frozen=True, slots=True, kw_only=True)
class HeldBrief:
    """A meeting since the last report, and whether it had a quorum."""

    day: date
    quorum: Quorum


@dataclass(frozen=True, slots=True, kw_only=True)
class ReportBrief:
    """A report to the parent committee, which `to` names. `sent` is None for a draft.

    `own` is the sent report whose text it uses: for a draft, the last one. `since` is when the last report of the same
    type was sent.
    """

    asked: Asked
    to: str
    since: datetime
    until: datetime
    sent: SentUp | None = None
    own: SentUp | None = None
    decided: tuple[DecisionLine, ...] = ()
    budgets: tuple[BudgetBrief, ...] = ()
    are_budgets_restated: bool = False
    """A correction since it was sent has changed spending that `budgets` counts."""
    unbudgeted: int = 0
    """The pence that were decided while these budgets ran, and are in none of them."""
    disputed: int = 0
    """How much of what these budgets count as decided is disputed, in pence."""
    held: tuple[HeldBrief, ...] = ()
    next: Meeting | None = None
    names: Mapping[str, str] = field(default_factory=dict)
    is_first: bool = False
    """No report of its type came before it, so it covers the last quarter."""


def reports(tx: Transaction, body: str) -> tuple[SentUp, ...]:
    """Return the reports that a body has sent to its parent, earliest first, leaving out reviews."""
    sent = [entry for entry in tx.all(SentUp, body=body) if entry.asks is not Asks.REVIEW]
    return tuple(sorted(sent, key=lambda entry: (entry.at, entry.id)))


def kind_of(duty: str, asks: str) -> tuple[str, bool]:
    """Return the key of a report's series: the duty that it meets, and whether it asks for approval."""
    return duty.partition(":")[0], asks == Asks.APPROVE


def began(tx: Transaction, body: str, kind: tuple[str, bool], until: datetime) -> datetime:
    """Return the start of a report's period: the previous report of this type, or a quarter before `until`."""
    times = [sent.at for sent in reports(tx, body) if sent.at < until and kind_of(sent.duty, sent.asks) == kind]
    return max(times, default=until - LATELY)


def may_read(tx: Transaction, body: Body, about: str, person: str) -> bool:
    """Return whether a person may read a report: they send reports, or are an officer of the parent it went to."""
    terms = tx.terms(body.terms)
    if check_role("report-up", roles_in(tx, body.id, terms, person), terms) is None:
        return True
    sent = next((entry for entry in reports(tx, body.id) if entry.id == about), None)
    parent = tx.body(sent.parent) if sent is not None and sent.parent else None
    return parent is not None and any(
        person in officers for officers in in_charge(tx, parent.id, tx.terms(parent.terms))
    )


def report(tx: Transaction, asked: Asked, about: str) -> ReportBrief | None:
    """Return the sent report with the ID `about`, or a draft of the next report if `about` is empty.

    Return None if the body has no parent or there is no such report. A report never includes confidential business,
    whoever asks for it.
    """
    asked, to = replace(asked, reader="", readers=Readers.OUTSIDE), above(tx, asked.body)
    known = reports(tx, asked.body.id)
    sent = next((entry for entry in known if entry.id == about), None)
    if to is None or (about and sent is None):
        return None
    until = sent.at if sent is not None else asked.now
    last = sent or next((entry for entry in reversed(known) if entry.asks is not Asks.APPROVE), None)
    since = began(tx, asked.body.id, kind_of(last.duty, last.asks) if last is not None else ("", False), until)
    asked = replace(asked, since=asked.day(since), until=asked.day(until))
    decided = tuple(
        line
        for line in reversed(decision_lines(tx, asked))
        if line.decision.state is DecisionState.CLOSED and since < line.at <= until
    )
    people = [sent.sent_by] if sent is not None else []
    budgets = budgets_told(tx, asked)
    return ReportBrief(
        asked=asked,
        to=to.name,
        until=until,
        since=since,
        is_first=all(entry.at != since for entry in known),
        sent=sent,
        own=last,
        decided=decided,
        budgets=budgets,
        unbudgeted=sum_unbudgeted(tx, budgets, until),
        disputed=_sum_disputed(tx, budgets),
        are_budgets_restated=is_restated(tx, asked.body.id, until),
        held=_list_held(tx, asked, since, until),
        next=next(iter(tx.meetings(asked.body.id, after=until)), None),
        names=names_told(tx, asked, people),
    )


def _sum_disputed(tx: Transaction, budgets: tuple[BudgetBrief, ...]) -> int:
    used = (decision for budget in budgets for decision in budget.used)
    return sum(decision.amount_pence or 0 for decision in used if is_disputed(tx, tx.decision(decision.id) or decision))


def _list_held(tx: Transaction, asked: Asked, since: datetime, until: datetime) -> tuple[HeldBrief, ...]:
    meetings = [meeting for meeting in list_held(tx, asked.body.id) if since < meeting.held_at <= until]
    tx.together("meetings", [meeting.id for meeting in meetings])
    loaded = (load_meeting(tx, meeting.id, lock=False) for meeting in meetings)
    then = (as_held(tx, facts) for facts in loaded if facts is not None)
    return tuple(
        HeldBrief(day=asked.day(meeting.meeting.held_at), quorum=quorum_at(meeting.terms, meeting)) for meeting in then
    )
