"""Where the terms leave it to members: whoever declares an interest in a decision says whether they vote on it."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.services.common.permissions import not_met
from bot.services.decisions.matter_interests import record_ruling
from bot.services.decisions.ruling_effects import carry_out_ruling

if TYPE_CHECKING:
    from bot.rules.facts.findings import Finding
    from bot.rules.facts.record import Ruling
    from bot.rules.terms.parts import Terms
    from storage.facts import Conflict, Decision
    from storage.transaction import Transaction


def members_decide(terms: Terms, seat: str) -> Finding | None:
    """Why nobody else tells a member to abstain; None where whoever presides does."""
    return not_met(terms, "members-decide", "conflicts", seat=seat) if terms.conflicts.members_decide else None


def rule_for_oneself(tx: Transaction, decision: Decision, conflict: Conflict, ruling: Ruling) -> None:
    """Store a declared interest with what its member makes of it; whoever declares again has thought better of it."""
    member, at = conflict.declared_by, conflict.declared_at
    before = [one for one in tx.conflicts(decision.id) if (one.declared_by, one.raised_by) == (member, None)]
    tx.add_conflict(replace(conflict, asked=member))
    data = {"conflict": conflict.id, "seat": conflict.seat, "kind": conflict.kind, "nature": tx.text(conflict.nature)}
    tx.log(decision.body, "slack:conflict:declared", {**data, "asked": member, "as": "member"}, decision=decision.id)
    tx.redraw(decision=decision.id, to=member)
    for one in (*before, conflict):
        carry_out_ruling(tx, decision, one, ruling, by=member, at=at, told=member)
    for one in (*before, conflict):
        record_ruling(tx, decision, one, ruling)
