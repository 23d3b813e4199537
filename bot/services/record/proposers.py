"""Find who proposed a decision."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.facts.record import Channel
from storage.facts.record_corrections import CorrectionState, SupportChange

if TYPE_CHECKING:
    from collections.abc import Sequence

    from storage.facts import Decision
    from storage.facts.record_corrections import RecordCorrection
    from storage.transaction import Transaction


def map_corrected_support(applied: Sequence[RecordCorrection]) -> dict[str, tuple[str, ...]]:
    """Return the latest proposer and seconders of each motion for which they were corrected."""
    changes = (row.change for row in applied if isinstance(row.change, SupportChange))
    return {change.decision: change.people if any(change.people) else () for change in changes}


def find_proposer(tx: Transaction, decision: Decision) -> str:
    """Return a motion's recorded proposer, or the member whose proposal someone else took up. Otherwise return ""."""
    if decision.channel is Channel.MEETING:
        if (tabled := tx.tabled(decision.id)) is None:
            return ""
        applied = tx.record_corrections(tabled.meeting, CorrectionState.APPLIED) if decision.closed_at else ()
        return next(iter(map_corrected_support(applied).get(decision.id, (tabled.supported_by or "").split(","))), "")
    proposal = tx.proposal_behind(decision.id)
    if proposal is None or proposal.proposed_by == decision.opened_by:
        return ""
    is_draft = proposal.form is not None and not tx.elector_seats(decision.id, proposal.proposed_by)
    return "" if is_draft else proposal.proposed_by  # A secretary drafts a vote, but does not propose it.


def list_proposers(tx: Transaction, decision: Decision) -> set[str]:
    """Return the members who put a decision forward, including one who started it themselves.

    If it names no proposer, and corrects or repeats an earlier decision, that one's proposer is included.
    """
    proposers: set[str] = set()
    version: Decision | None = decision
    while version is not None and not version.rescinds:
        if proposer := find_proposer(tx, version):
            return {*proposers, proposer}
        if version.channel is not Channel.MEETING and tx.elector_seats(version.id, version.opened_by):
            proposers.add(version.opened_by)
        version = tx.decision(version.again_of) if version.again_of else None
    return proposers
