"""Cache the two extreme scenarios, all-yes and all-no, which are decided repeatedly when many answers are missing."""

from __future__ import annotations

from collections.abc import Callable

from bot.rules.decision.outcome import decide_certain
from bot.rules.facts.findings import Outcome
from bot.rules.facts.record import Record
from bot.rules.terms.parts import Terms


def make_cached_decider(terms: Terms) -> Callable[[Record], Outcome]:
    """Return a version of `decide_certain` that caches its first two records, which are normally the two extremes."""
    cache: list[tuple[Record, Outcome]] = []

    def decide_cached(record: Record) -> Outcome:
        cached = next((outcome for cached_record, outcome in cache if cached_record == record), None)
        outcome = cached or decide_certain(terms, record)
        if cached is None and not cache[1:]:
            cache.append((record, outcome))
        return outcome

    return decide_cached
