"""Check whether the terms allow a show of hands, which counting an agreement as a vote also needs."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.decision.rights import needs_reason
from bot.rules.facts.findings import Finding

if TYPE_CHECKING:
    from bot.rules.terms.parts import Terms


def check_hands_allowed(terms: Terms) -> Finding | None:
    rule = terms.ballots
    if rule.shown == "never":
        return Finding(code="hands-secret", clause=rule.clause, met=False, reading=rule.reading)
    if needs_reason(terms, "against"):
        return Finding(code="hands-reasons", clause=rule.clause, met=False, reading=rule.reading)
    return None
