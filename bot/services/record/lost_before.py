"""Check the rules that depend on whether a body has rejected the same matter before."""

from __future__ import annotations

from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.conduct.putting import Lost, out_of_turn
from bot.rules.days.local_times import day_of
from bot.rules.facts.findings import Result
from bot.services.matters.resemblance import is_bare_verdict
from bot.services.people.meeting_dates import date_decision
from bot.services.record.outcomes import ended

if TYPE_CHECKING:
    from collections.abc import Iterator
    from datetime import datetime

    from bot.rules.facts.findings import Finding
    from storage.facts import Body, Decision
    from storage.transaction import Transaction

LOOKED_THROUGH = 200
"""How many of a body's newest decisions are searched for the same matter."""


def not_its_turn(
    tx: Transaction,
    body: Body,
    decision_class: str,
    text: str,
    after: str,
    *,
    matter: str = "",
    at: datetime | None = None,
) -> Finding | None:
    """Return a finding if the matter's earlier defeats, or lack of them, bar a proposal of this class now.

    The proposal continues `matter`, or the decision `after`. It is dated `at`, or now.
    """
    terms = tx.terms(body.terms)
    kind = terms.classes.get(decision_class)
    if kind is None or (kind.not_again is None and kind.only_after is None):
        return None
    zone = ZoneInfo(terms.time_zone)
    lost = [
        Lost(day_of(date_decision(tx, row), zone), row.decision_class)
        for row in _list_earlier(tx, body, text, after, matter)
        if row.closed_at and (outcome := ended(tx, row)) and outcome.result is Result.LOST
    ]
    return out_of_turn(kind, lost, day_of(at or tx.now(), zone))


def _list_earlier(tx: Transaction, body: Body, text: str, after: str, matter: str) -> Iterator[Decision]:
    """Yield the decisions of the matter, and any with the same words, whatever their proposer says of them."""
    words, recent = bare(text), () if is_bare_verdict(text) else tx.decisions(body=body.id, limit=LOOKED_THROUGH)
    yield from (row for row in recent if bare(row.text) == words)
    if not matter and after and (earlier := tx.decision(after)) is not None:
        matter = earlier.matter
    yield from (decision for decision in (tx.matter_decisions(matter) if matter else ()) if decision.body == body.id)


def bare(text: str) -> str:
    """Normalise text for comparison by removing case and punctuation."""
    return " ".join("".join(c if c.isalnum() else " " for c in text.casefold()).split())
