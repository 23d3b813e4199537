"""A member says that their organisation must still agree: nothing is carried out before it has."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Refusal
from bot.services.common.messages import refresh_result
from bot.services.common.permissions import not_met
from bot.services.common.refusals import refuse
from bot.services.votes.statements import Stated, speaker, state, statement_of
from storage.facts import Act, DecisionState, MinutesState, Said

if TYPE_CHECKING:
    from bot.rules.facts.findings import Finding
    from bot.rules.terms.parts import Terms
    from storage.facts import Decision
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class NeedApproval:
    act: Act
    decision: str


def need_approval(tx: Transaction, command: NeedApproval) -> Stated | Refusal:
    """It changes no result. At a meeting all may agree at once, so it can be said until the minutes are approved."""
    both = speaker(tx, command.decision, "approval")
    if isinstance(both, Refusal):
        return both
    decision, terms, right = both
    if (finding := _not_now(tx, decision, terms)) is not None:
        return refuse(tx, "approval", finding, decision)
    said = state(tx, decision, statement_of(tx, decision, right, Said.LACKS_AUTHORITY, ""))
    if decision.state is DecisionState.CLOSED:
        refresh_result(tx, decision)
    return said


def _not_now(tx: Transaction, decision: Decision, terms: Terms) -> Finding | None:
    if terms.approval is None:
        return not_met(terms, "no-approval-wanted", "membership")
    if decision.state is not DecisionState.CLOSED:
        return None
    tabled = tx.tabled(decision.id)
    sitting = tx.sitting(tabled.meeting) if tabled is not None else None
    open_still = sitting is not None and sitting.minutes is not MinutesState.APPROVED
    return None if open_still else not_met(terms, "approval-too-late", "approval", ref=decision.ref)
