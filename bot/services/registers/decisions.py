"""Build the register of decisions, with each one's current outcome, using batched reads."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Result, Waiting
from bot.services.common.batch_reads import read_decisions
from bot.services.common.redaction import redact
from bot.services.people.confidence import can_read_decision
from bot.services.people.meeting_dates import date_decision, date_ratification, read_dates
from bot.services.people.room import is_agreed
from bot.services.record.decision_status import NO_CONDITIONS, Conditions, DecisionStatus, derive_status
from bot.services.record.disputes import dispute_on, list_successors
from bot.services.record.how_reached import NOTHING_UNUSUAL, HowReached, prefetch_how_reached, read_how_reached
from bot.services.record.outcomes import get_closing_order
from bot.services.record.spending_reports import with_cost
from bot.services.record.status_facts import read_conditions, read_outcome
from storage.facts import DecisionState

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable
    from datetime import datetime

    from bot.rules.facts.findings import Outcome
    from bot.rules.terms.parts import Terms
    from bot.services.record.disputes import Dispute
    from bot.services.registers.asked import Asked
    from storage.facts import Decision, Ratification, Signature
    from storage.transaction import Transaction

MAX_DECISIONS = 100_000


@dataclass(frozen=True, slots=True, kw_only=True)
class DecisionLine:
    """A line in the register of decisions, as its reader may see it.

    `outcome` is the current outcome, or None if the decision is open or withdrawn. `withheld` means that it is
    confidential and redacted. `meeting` is the meeting that it was put to, and `agreed` means that it passed there
    without a vote. `again` is the reference of the decision that replaced it.
    """

    decision: Decision
    terms: Terms
    outcome: Outcome | None
    dispute: Dispute | None = None
    withheld: bool = False
    meeting: str = ""
    agreed: bool = False
    again: str = ""
    signature: Signature | None = None
    ratification: Ratification | None = None
    dated_at: datetime | None = None
    ratified_at: datetime | None = None
    conditions: Conditions = NO_CONDITIONS
    reached: HowReached = NOTHING_UNUSUAL

    @property
    def has_figures(self) -> bool:
        """False if a meeting agreed it without counting votes."""
        return not (self.agreed or self.reached.is_uncounted)

    @property
    def status(self) -> DecisionStatus:
        conditions = self.conditions
        if self.signature is not None and not self.signature.signed:  # A line may be built without its conditions.
            conditions = replace(conditions, is_declined=True)
        return derive_status(self.decision.current_state, self.outcome, self.dispute, conditions)

    @property
    def at(self) -> datetime:
        """When it closed or, if it has not, when it was opened. A motion is dated at its meeting."""
        return self.dated_at or self.decision.closed_at or self.decision.opened_at

    @property
    def carried(self) -> bool:
        """Whether it is carried and not replaced, even if it still waits for something."""
        return self.outcome is not None and self.outcome.result is Result.CARRIED and not self.again

    @property
    def is_disputed(self) -> bool:
        """Whether its result depends on a vote that a member disputes, and no later decision has settled that."""
        return self.dispute is not None and not self.dispute.stands and not self.again

    @property
    def waits(self) -> frozenset[Waiting]:
        """The outstanding steps that the rules engine asks for. `status` has them all."""
        if self.outcome is None or self.again:
            return frozenset()
        waits = self.outcome.waiting_for
        if self.conditions.is_ratification_unannounced:
            waits |= {Waiting.RATIFICATION}
        return waits.intersection(self.status.steps) if waits else waits

    @property
    def is_rescinded(self) -> bool:
        return self.dispute is not None and self.dispute.rescinded


def decision_lines(tx: Transaction, asked: Asked) -> tuple[DecisionLine, ...]:
    """List the body's decisions in the requested period, newest first."""
    known = tx.decisions(body=asked.body.id, limit=MAX_DECISIONS)
    read_dates(tx, known)
    return build_lines(tx, asked, [row for row in known if asked.holds(date_decision(tx, row))])


def build_lines(tx: Transaction, asked: Asked, decisions: Collection[Decision]) -> tuple[DecisionLine, ...]:
    """Return the lines for these decisions, whatever their dates, newest first."""
    read_decisions(tx, decisions)
    prefetch_how_reached(tx, decisions)
    lines = [_build_line(tx, row, asked) for row in decisions]
    return tuple(sorted(lines, key=lambda line: (asked.day(line.at), get_closing_order(line.decision)), reverse=True))


def _build_line(tx: Transaction, decision: Decision, asked: Asked) -> DecisionLine:
    line = _build_full_line(tx, decision)
    return line if can_read_decision(tx, decision, asked.reader) else replace(redact(line), withheld=True)


def _build_full_line(tx: Transaction, decision: Decision) -> DecisionLine:
    terms = tx.terms_on(decision)
    if decision.state is not DecisionState.CLOSED:
        day, reached = date_decision(tx, decision), read_how_reached(tx, decision, None)
        return DecisionLine(decision=decision, terms=terms, outcome=None, dated_at=day, reached=reached)
    tabled, again = tx.tabled(decision.id), list_successors(tx, decision)
    answer, outcome = tx.ratification(decision.id), read_outcome(tx, decision)
    return DecisionLine(
        decision=with_cost(tx, decision),
        terms=terms,
        outcome=outcome,
        conditions=read_conditions(tx, decision, outcome),
        reached=read_how_reached(tx, decision, outcome),
        dispute=dispute_on(tx, decision),
        meeting=tabled.meeting if tabled is not None else "",
        agreed=tabled is not None and is_agreed(tx, decision, tabled),
        again=again[0].ref if again else "",
        signature=tx.signature(decision.id),
        ratification=answer,
        dated_at=date_decision(tx, decision),
        ratified_at=date_ratification(tx, answer) if answer is not None else None,
    )


def reveals_confidential(lines: Iterable[DecisionLine]) -> bool:
    """Return whether any of these lines gives its reader the details of a confidential decision."""
    return any(line.decision.confidential is not None and not line.withheld for line in lines)
