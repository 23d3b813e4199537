"""Choose the service that puts a motion, by the way in which it is being decided."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.rules.terms.by_class import as_for
from bot.services.console.commands import put_for_show_of_hands, put_with_all_in_favour
from bot.services.console.ways import HANDS
from bot.services.meetings.tabling import AGREED, VOTE, put_decision
from bot.services.votes.show_of_hands import allows_show_of_hands

if TYPE_CHECKING:
    from collections.abc import Callable

    from bot.rules.terms.parts import Terms
    from bot.services.meetings.tabling import PutDecision
    from storage.transaction import Transaction


def choose_service(
    terms: Terms, command: PutDecision, way: str
) -> tuple[Callable[[Transaction, PutDecision], object], PutDecision] | None:
    """Return the service and command that put a motion in this way, or None if its type of decision forbids it."""
    if way not in (AGREED, HANDS) or command.decision_class not in terms.classes:
        return put_decision, replace(command, consensus=way)
    rules = as_for(terms, command.decision_class)
    if way == AGREED and rules.consensus is not None:
        agree = put_with_all_in_favour if allows_show_of_hands(rules) else put_decision
        return agree, replace(command, consensus=AGREED)
    if not allows_show_of_hands(rules):
        return None
    service = put_for_show_of_hands if way == HANDS else put_with_all_in_favour
    return service, replace(command, consensus=VOTE, is_counted=way == HANDS)
