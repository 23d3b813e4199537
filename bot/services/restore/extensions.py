"""Move deadlines after a restore, so that a lost casting vote or veto can be given again.

A deadline at or before the backup's last event stays, because the backup has everything that was given in time.
"""

from __future__ import annotations

from datetime import UTC
from typing import TYPE_CHECKING

from bot.rules.conduct.periods import earliest_close, veto_ends
from bot.rules.facts.findings import Waiting
from bot.rules.schema.period_slots import OpenFor
from bot.services.common.messages import notify
from bot.services.decisions.signature import signatories
from bot.services.people.meeting_hours import TOGETHER
from bot.services.record.disputes import waits_for
from bot.services.record.restored import DEADLINE_MOVED
from bot.services.record.rules_input import load_facts
from bot.services.record.ties import compute_casting_deadline, find_casting_end, find_casting_voter, is_tied_as_recorded
from bot.terms.bank_holidays import bank_holidays
from storage.facts import DecisionState

if TYPE_CHECKING:
    from collections.abc import Iterable
    from datetime import datetime

    from storage.facts import Decision
    from storage.transaction import Transaction

TIME_TO_REDO = OpenFor(at_least_days=3, days="working")
NOTICE = "restore-deadline"


def lock_timed_decisions(tx: Transaction, body: str) -> list[Decision]:
    """Lock the decisions that a deadline could still settle, so that no job closes one while the hold ends."""
    timed = sorted(
        decision.id
        for decision in tx.unsettled(body)
        if decision.state is DecisionState.OPEN or decision.casting_until or decision.veto_until
    )
    return [decision for ident in timed if (decision := tx.lock_decision(ident, exclusive=True)) is not None]


def extend_deadlines(tx: Transaction, decisions: Iterable[Decision], since: datetime) -> None:
    """Move each deadline that has passed since the backup's last event, at `since`, or is too near."""
    for decision in decisions:
        if decision.current_state is DecisionState.CLOSED:
            _extend_casting_vote(tx, decision, since)
            _extend_veto(tx, decision, since)


def _compute_redo_deadline(tx: Transaction, decision: Decision) -> datetime:
    terms, now = tx.terms_on(decision), tx.now()
    return earliest_close(terms, TIME_TO_REDO, now, bank_holidays(terms.holidays, now.year)).astimezone(UTC)


def _extend_casting_vote(tx: Transaction, decision: Decision, since: datetime) -> None:
    if decision.casting_until is None or decision.casting_until <= since:
        return
    facts, now = load_facts(tx, decision), tx.now()
    if not is_tied_as_recorded(tx, facts) or find_casting_end(tx, facts, since) is not None:
        return
    # A tie at a meeting gets the same time as one that is entered after the meeting.
    deadline = compute_casting_deadline(tx, facts, now) if facts.room is None else now + TOGETHER
    voter = find_casting_voter(tx, facts)
    if voter is not None and decision.casting_until < min(deadline, _compute_redo_deadline(tx, decision)):
        _move_and_notify(tx, decision, "casting_until", deadline, [voter.person])


def _extend_veto(tx: Transaction, decision: Decision, since: datetime) -> None:
    if decision.veto_until is None or decision.veto_until <= since or decision.unopposed_at is not None:
        return
    facts, terms, now = load_facts(tx, decision), tx.terms_on(decision), tx.now()
    deadline = veto_ends(terms, now, bank_holidays(terms.holidays, now.year))
    if deadline is None or facts.signature is not None or Waiting.SIGNATURE not in waits_for(tx, facts):
        return
    if decision.veto_until < min(deadline, _compute_redo_deadline(tx, decision)):
        _move_and_notify(tx, decision, "veto_until", deadline, signatories(tx, terms, facts))


def _move_and_notify(
    tx: Transaction, decision: Decision, field: str, deadline: datetime, people: Iterable[str]
) -> None:
    data = _move_deadline(tx, decision, field, deadline)
    about = f"{decision.id}:{field}:{deadline.isoformat()}"
    for person in people:
        notify(tx, NOTICE, decision, person, about, data=data)
    tx.changed(decision=decision.id)


def _move_deadline(tx: Transaction, decision: Decision, field: str, deadline: datetime) -> dict[str, str]:
    """Store and log a new deadline, and return the data of its notice."""
    tx.update_decision(decision.id, **{field: deadline})
    entry = {"ref": decision.ref, "was": getattr(decision, field).isoformat(), field: deadline.isoformat()}
    tx.log(decision.body, DEADLINE_MOVED, entry, decision=decision.id)
    return {"what": field, "until": deadline.isoformat()}
