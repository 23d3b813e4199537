"""Say whether an election can take effect, must wait for its meeting and result, or has fallen. Read-only."""

from __future__ import annotations

from bot.services.record.decision_status import NO_DECISION, REJECTED, SUPERSEDED, State
from bot.services.record.status_facts import read_status
from storage.facts import SittingState
from storage.facts.bodies import Handover
from storage.transaction import Transaction

_FALLEN = REJECTED | NO_DECISION | SUPERSEDED | {State.WITHDRAWN, State.DECLINED, State.CHAIRS_ACTION_NOT_FINAL}


def has_fallen(tx: Transaction, decision: str | None, *, is_in_office: bool = False) -> bool:
    """Return whether the motion behind an appointment was not carried after all, or has been replaced.

    Someone who is in office stays there when a later motion replaces theirs, until its own appointment is made.
    """
    motion = tx.decision(decision) if decision else None
    status = read_status(tx, motion) if motion else None
    return status is not None and status.state in _FALLEN and not (is_in_office and status.state is State.REPLACED)


def list_requests_beside(tx: Transaction, body: str, decision: str | None) -> list[Handover]:
    """Return the unanswered requests to agree an election at the meeting that took this decision."""
    tabled = tx.tabled(decision) if decision else None
    motions = {other.decision for other in tx.tabled_at(tabled.meeting)} if tabled else set()
    return [request for request in tx.handovers(body) if request.decision in motions] if motions else []


def is_awaited(tx: Transaction, decision: str | None) -> bool:
    """Return whether the motion behind an appointment is not final, or its meeting has yet to be closed."""
    motion = tx.decision(decision) if decision else None
    if motion is None:
        return False
    tabled = tx.tabled(motion.id)
    sitting = tx.sitting(tabled.meeting) if tabled else None
    return (sitting is not None and sitting.state is SittingState.SITTING) or not read_status(tx, motion).is_final
