"""Read who named a vote's stand-in for the Chair, and say whether a late departure undoes that. Read-only."""

from __future__ import annotations

import json
from dataclasses import dataclass
from typing import TYPE_CHECKING

from storage.facts.stating import CONSENSUS_ANSWERS

if TYPE_CHECKING:
    from datetime import datetime

    from storage.facts import Decision
    from storage.facts.departures import Departure
    from storage.transaction import Transaction

STAND_IN_CHANGED = "slack:stand-in:changed"


@dataclass(frozen=True, slots=True, kw_only=True)
class Naming:
    by: str
    at: datetime


def find_naming(tx: Transaction, decision: Decision) -> Naming | None:
    """Return who named a vote's present stand-in and when, or None if it has none."""
    events = tx.entries_since(decision.body, STAND_IN_CHANGED, decision.opened_at) if decision.stand_in else ()
    for event in reversed(events):
        said = json.loads(event.bytes)
        if said["data"]["decision"] == decision.id:
            return Naming(by=said["actor"]["user"], at=event.at)
    return None


def is_naming_void(tx: Transaction, decision: Decision, departures: tuple[Departure, ...]) -> bool:
    """Return whether the Chair had left before naming the stand-in, or before that member first responded."""
    naming = find_naming(tx, decision) if departures else None
    if naming is None:
        return False
    ballots, statements = tx.ballots(decision.id, live_only=False), tx.statements(decision.id, standing_only=False)
    responses = [ballot.cast_at for ballot in ballots if ballot.cast_by == decision.stand_in]
    responses += [row.at for row in statements if row.person == decision.stand_in and row.kind in CONSENSUS_ANSWERS]
    used_at, chair = max(naming.at, min(responses, default=naming.at)), tx.terms_on(decision).chair
    own = (row for row in departures if row.person == naming.by and (row.seat == chair or not row.has_other_role))
    return any(row.covers(used_at) for row in own)
