"""What comes before and after a vote by the terms, as far as it has come: discussion, more time, another body's say."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.decision.outcome import is_referred_to_parent

if TYPE_CHECKING:
    from datetime import datetime

    from bot.rules.facts.findings import Outcome
    from storage.facts import Decision
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class Periods:
    discussed_until: datetime | None = None
    """None: it is not being discussed."""
    extended: bool = False
    """Its deadline was put off because there was no quorum."""
    veto_until: datetime | None = None
    unopposed: bool = False
    """The time for a veto has passed."""
    sent_above: bool = False


NO_PERIODS = Periods()


def periods_of(tx: Transaction, decision: Decision, outcome: Outcome | None, now: datetime) -> Periods:
    above = outcome is not None and is_referred_to_parent(outcome)
    return Periods(
        discussed_until=decision.votes_from if decision.discussed_at(now) else None,
        extended=decision.extended_at is not None,
        veto_until=decision.veto_until,
        unopposed=decision.unopposed_at is not None,
        sent_above=above and any(one.id == decision.id for one in tx.sent_up(decision.body)),
    )
