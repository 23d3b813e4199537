"""Whether a body has voted a matter down before, where a class of decisions asks about that."""

from __future__ import annotations

from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.conduct.putting import Lost, out_of_turn
from bot.rules.days.local_times import day_of
from bot.rules.facts.findings import Result
from bot.services.record.outcomes import ended

if TYPE_CHECKING:
    from collections.abc import Iterator

    from bot.rules.facts.findings import Finding
    from storage.facts import Body, Decision
    from storage.transaction import Transaction

LOOKED_THROUGH = 200
"""The newest decisions of a body among which the same matter is looked for."""


def not_its_turn(
    tx: Transaction, body: Body, decision_class: str, text: str, after: str, *, matter: str = ""
) -> Finding | None:
    """Return why these words cannot be put under this class now. They continue `matter`, or the decision `after`."""
    terms = tx.terms(body.terms)
    kind = terms.classes.get(decision_class)
    if kind is None or (kind.not_again is None and kind.only_after is None):
        return None
    zone = ZoneInfo(terms.time_zone)
    lost = [
        Lost(day_of(one.closed_at, zone), one.decision_class)
        for one in _list_earlier(tx, body, text, after, matter)
        if one.closed_at and (outcome := ended(tx, one)) and outcome.result is Result.LOST
    ]
    return out_of_turn(kind, lost, day_of(tx.now(), zone))


def _list_earlier(tx: Transaction, body: Body, text: str, after: str, matter: str) -> Iterator[Decision]:
    """Yield the decisions of the matter, and any with the same words, whatever their proposer says of them."""
    words = bare(text)
    yield from (one for one in tx.decisions(body=body.id, limit=LOOKED_THROUGH) if bare(one.text) == words)
    if not matter and after and (earlier := tx.decision(after)) is not None:
        matter = earlier.matter
    yield from (decision for decision in (tx.matter_decisions(matter) if matter else ()) if decision.body == body.id)


def bare(text: str) -> str:
    """Words alone: case and punctuation make no other matter of it."""
    return " ".join("".join(c if c.isalnum() else " " for c in text.casefold()).split())
