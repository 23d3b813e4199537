"""Read the changes to a vote's papers that were made after others had voted."""

from __future__ import annotations

import json
from dataclasses import dataclass
from typing import TYPE_CHECKING

if TYPE_CHECKING:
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
