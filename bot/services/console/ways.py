"""The ways in which a motion can be decided at a meeting, and the service that puts it in each."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.rules.terms.by_class import as_for
from bot.services.console.commands import put_for_show_of_hands, put_with_all_in_favour
from bot.services.meetings.tabling import AGREED, VOTE, put_decision
from bot.services.votes.show_of_hands import allows_show_of_hands

if TYPE_CHECKING:
    from collections.abc import Callable

    from bot.rules.terms.parts import Terms
    from bot.services.meetings.tabling import PutDecision
    from storage.transaction import Transaction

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


def choose_service(
    terms: Terms, command: PutDecision, way: str
) -> tuple[Callable[[Transaction, PutDecision], object], PutDecision] | None:
    """Return the service and command that put a motion in this way, or None if its type of decision forbids it."""
    if way not in (AGREED, HANDS) or command.decision_class not in terms.classes:
        return put_decision, replace(command, consensus=way)
    rules = as_for(terms, command.decision_class)
    if way == AGREED and rules.consensus is not None:
        return put_decision, replace(command, consensus=AGREED)
    if not allows_show_of_hands(rules):
        return None
    service = put_for_show_of_hands if way == HANDS else put_with_all_in_favour
    return service, replace(command, consensus=VOTE, is_counted=way == HANDS)
