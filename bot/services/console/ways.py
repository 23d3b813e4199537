"""The ways in which a motion can be decided at a meeting."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.terms.by_class import as_for
from bot.services.meetings.tabling import AGREED, VOTE
from bot.services.votes.show_of_hands import allows_show_of_hands

if TYPE_CHECKING:
    from bot.rules.terms.parts import Terms

HANDS = "hands"


def list_ways(terms: Terms, *, has_dispersed: bool) -> list[str]:
    """List the ways that at least one type of decision allows."""
    by_class = [as_for(terms, name) for name in terms.classes]
    can_count = [allows_show_of_hands(rules) for rules in by_class]
    ways = {
        AGREED: any(can_count) or any(rules.consensus is not None for rules in by_class),
        HANDS: any(can_count),
        # Without a show of hands, this is the only way to open a vote so that each member's can be recorded.
        VOTE: not has_dispersed or not all(can_count),
    }
    return [way for way, is_allowed in ways.items() if is_allowed]
