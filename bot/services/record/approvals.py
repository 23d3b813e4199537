"""Track the approvals that members must still get from their organisations after a decision."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.facts.findings import Result
from bot.rules.facts.record import Capacity
from bot.services.record.outcomes import ended, list_motions, opened_again
from storage.facts import DecisionState, ItemState, Said, Statement

if TYPE_CHECKING:
    from bot.rules.facts.findings import Outcome
    from storage.facts import AgendaItem, Decision
    from storage.transaction import Transaction

APPROVAL = "approval"
"""The type of the task that a member marks as done once their organisation has approved."""
_FOLLOWS = frozenset({Result.CARRIED, Result.DEFERRED})
"""The results that need the approval: to carry a decision out, or to take it at the next meeting."""


def approvals_missing(tx: Transaction, decision: Decision) -> tuple[Statement, ...]:
    """Return the statements that an organisation must still approve, where no approval has been recorded.

    The result is empty if the matter was put again, or the decision was neither carried nor deferred.
    """
    terms = tx.terms_on(decision)
    if decision.state is not DecisionState.CLOSED or (terms.approval is None and terms.deferral is None):
        return ()
    statements = [entry for entry in tx.statements(decision.id) if entry.kind is Said.LACKS_AUTHORITY]
    outcome = ended(tx, decision) if statements or terms.deferral is not None else None
    if outcome is None or outcome.result not in _FOLLOWS or opened_again(tx, decision):
        return ()
    statements += _list_deputies_without_authority(
        tx, decision, outcome, stated={statement.seat for statement in statements}
    )
    done = tx.duties_said(decision.body)
    return tuple(entry for entry in statements if key_of(entry) not in done)


def _list_deputies_without_authority(
    tx: Transaction, decision: Decision, outcome: Outcome, *, stated: set[str]
) -> list[Statement]:
    """Return an unstored statement for each seat whose deputy deferred the item by attending without authority."""
    lacking = next((finding.facts["seats"] for finding in outcome.findings if finding.code == "lacks-authority"), ())
    electors = tx.electorate(decision.id) if lacking else ()
    return [
        Statement(
            team=decision.team,
            id=f"{decision.id}:{elector.seat}",
            decision=decision.id,
            seat=elector.seat,
            person=elector.person or "",
            capacity=Capacity.ALTERNATE,
            kind=Said.LACKS_AUTHORITY,
            words="",
            at=decision.opened_at,
        )
        for elector in electors
        if isinstance(lacking, tuple) and elector.seat in lacking and elector.seat not in stated
    ]


def is_taken_again(tx: Transaction, item: AgendaItem) -> bool:
    """Return whether a later meeting has voted on or finished a deferred item, or named the same seat again."""
    held = tx.meeting(item.meeting)
    for other in tx.matter_items(item.matter):
        meeting = tx.meeting(other.meeting)
        if held is None or meeting is None or meeting.held_at <= held.held_at:
            continue
        is_finished = other.state in (ItemState.DONE, ItemState.REFERRED)
        has_vote = any(motion.state is not DecisionState.WITHDRAWN for motion in list_motions(tx, other))
        if is_finished or has_vote or other.authority_seat == item.authority_seat:
            return True
    return False


def key_of(one: Statement) -> str:
    """Return the key of the approval task for a statement."""
    return f"{APPROVAL}:{one.decision}:{one.seat}"
