"""Where much is in doubt, the same two records are decided again and again: all say yes, and all say no."""

from __future__ import annotations

from collections.abc import Callable

from bot.rules.decision.outcome import decide_certain
from bot.rules.facts.findings import Outcome
from bot.rules.facts.record import Record
from bot.rules.terms.parts import Terms


def make_cached_decider(terms: Terms) -> Callable[[Record], Outcome]:
    """Decides certain records, and keeps the first two: where much is in doubt, the two ends are asked for again."""
    ends: list[tuple[Record, Outcome]] = []

    def certain(record: Record) -> Outcome:
        known = next((outcome for end, outcome in ends if end == record), None)
        outcome = known or decide_certain(terms, record)
        if known is None and not ends[1:]:
            ends.append((record, outcome))
        return outcome

    return certain
