"""What an organisation has still to agree to, though its member was there: whoever sits for it owes its approval."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.facts.findings import Result
from bot.rules.facts.record import Capacity
from bot.services.record.outcomes import ended, opened_again
from storage.facts import DecisionState, Said, Statement

if TYPE_CHECKING:
    from bot.rules.facts.findings import Outcome
    from storage.facts import Decision
    from storage.transaction import Transaction

APPROVAL = "approval"
"""The duty: a person says that the approval is there."""
_FOLLOWS = frozenset({Result.CARRIED, Result.DEFERRED})
"""Results for which it is waited: to carry a decision out, or to take it at the next meeting."""


def approvals_missing(tx: Transaction, decision: Decision) -> tuple[Statement, ...]:
    """Who said that their organisation must still agree, and has not said since that it has.

    None once the matter was put again, or where it was not carried.
    """
    terms = tx.terms_on(decision)
    if decision.state is not DecisionState.CLOSED or (terms.approval is None and terms.deferral is None):
        return ()
    said = [one for one in tx.statements(decision.id) if one.kind is Said.LACKS_AUTHORITY]
    outcome = ended(tx, decision) if said or terms.deferral is not None else None
    if outcome is None or outcome.result not in _FOLLOWS or opened_again(tx, decision):
        return ()
    said += _list_deputies_without_authority(tx, decision, outcome, stated={statement.seat for statement in said})
    done = tx.duties_said(decision.body)
    return tuple(one for one in said if key_of(one) not in done)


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


def key_of(one: Statement) -> str:
    """The key of the duty."""
    return f"{APPROVAL}:{one.decision}:{one.seat}"
