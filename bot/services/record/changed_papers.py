"""Record and read the changes to a vote's papers that were made after others had voted."""

from __future__ import annotations

import json
from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.services.record.rules_input import load_facts

if TYPE_CHECKING:
    from collections.abc import Sequence

    from storage.facts import Decision
    from storage.transaction import Transaction

PAPERS_CHANGED = "slack:decision:papers-changed"


@dataclass(frozen=True, slots=True, kw_only=True)
class ChangedPaper:
    title: str
    """Empty if the paper was erased, or now belongs to a later vote, which may have other readers."""
    by: str
    is_removal: bool
    voted: int
    """How many members had already voted."""


def record_changed_papers(
    tx: Transaction, decision: Decision, uploads: Sequence[str], *, is_removal: bool, by: str = ""
) -> None:
    """Record a change to an open vote's papers, if anyone else has voted. `by` defaults to the actor."""
    if not uploads:
        return
    by = by or tx.act.person
    voters = _map_voters(tx, decision)
    if set(voters.values()) <= {by}:
        return
    tx.update_decision(decision.id, has_changed_papers=True)
    data = {"ref": decision.ref, "uploads": list(uploads), "by": by, "removed": is_removal}
    tx.log(decision.body, PAPERS_CHANGED, {**data, "voted": len(voters)}, decision=decision.id)


def _map_voters(tx: Transaction, decision: Decision) -> dict[str, str]:
    """Return who chose each seat's vote or response so far."""
    facts = load_facts(tx, decision)
    used = {vote.proxy for vote in facts.proxy_votes}
    voters = {}
    for proxy in facts.proxies_in_force:
        if proxy.instruction is not None:
            voters[proxy.grantor] = proxy.lodged_by
        elif proxy.id in used:
            voters[proxy.grantor] = proxy.holder_person
    if facts.consenting:
        return voters | {seat: answer.person for seat, answer in facts.consensus.items()}
    return voters | {ballot.seat: ballot.cast_by for ballot in facts.ballots}


def list_changed_papers(tx: Transaction, decision: Decision) -> tuple[ChangedPaper, ...]:
    """Return the recorded changes, earliest first."""
    if not decision.has_changed_papers:
        return ()
    changes = (json.loads(event.bytes)["data"] for event in tx.entries_of(decision.body, PAPERS_CHANGED))
    return tuple(
        ChangedPaper(
            title=_read_title(tx, decision, paper), by=data["by"], is_removal=data["removed"], voted=data["voted"]
        )
        for data in changes
        if data["ref"] == decision.ref
        for paper in data["uploads"]
    )


def _read_title(tx: Transaction, decision: Decision, paper: str) -> str:
    upload = tx.upload(paper)
    return upload.title if upload is not None and upload.decision == decision.id else ""
