"""Give a new decision the type that its cost needs. A replacement needs the type for the larger of the two costs."""

from __future__ import annotations

from dataclasses import replace
from itertools import takewhile
from typing import TYPE_CHECKING, TypeVar

from bot.rules.facts.findings import Finding
from bot.rules.parsing.currencies import format_sum
from bot.rules.terms.bands import find_class_for_cost
from bot.services.record.disputes import is_in_force
from bot.services.record.outcomes import can_replace, find_rescinded, list_versions, will_be_in_force
from bot.services.record.spending_reports import with_cost

if TYPE_CHECKING:
    from bot.rules.facts.record import Channel
    from bot.rules.terms.parts import Terms
    from bot.services.decisions.proposal import Draft
    from storage.facts import Decision
    from storage.transaction import Transaction

_New = TypeVar("_New", "Draft", "Decision")


def find_replaced_cost(tx: Transaction, channel: Channel, earlier: Decision | None, withdraws: str = "") -> int | None:
    """Return the cost of the spending that would be replaced by putting `earlier` again, or None if there is none.

    `withdraws` is the ID of a chair's action that is being corrected. It is withdrawn, so its cost chooses no rule.
    """
    costs = (
        cost
        for version in (list_versions(tx, earlier) if earlier is not None else ())
        if version.id != withdraws and can_replace(channel, version) and (cost := with_cost(tx, version).amount_pence)
        if is_in_force(tx, version) or will_be_in_force(tx, version)
    )
    return max(costs, default=None)


def choose_class(terms: Terms, chosen: str, cost_pence: int | None, replaced_pence: int | None) -> str:
    """Return the ID of the class that a form's costs need. An unknown or non-spending one is left for its checks."""
    kind = terms.classes.get(chosen)
    if kind is None or not kind.financial:
        return chosen
    return find_class_for_cost(terms, chosen, max(cost_pence or 0, replaced_pence or 0)).id


def apply_replaced_cost(
    tx: Transaction, terms: Terms, draft: _New, earlier: Decision | None, withdraws: str = ""
) -> _New:
    """Return a new decision with the cost that it replaces, and the class that the larger cost needs."""
    kind = terms.classes.get(draft.decision_class)
    is_spending = kind is not None and (kind.financial or (kind.special and bool(draft.amount_pence)))
    replaced = find_replaced_cost(tx, draft.channel, earlier, withdraws) if is_spending else None
    if draft.rescinds and earlier is not None:
        replaced = (find_rescinded(tx, earlier) or earlier).amount_pence or None
    needed = choose_class(terms, draft.decision_class, draft.amount_pence, replaced)
    return replace(draft, decision_class=needed, replaced_pence=replaced)


def explain_limit(terms: Terms, draft: Draft, refusal: Finding) -> Finding:
    """Return a refusal that names the limit if the cost is what rules out this way of deciding, or else `refusal`."""
    reached = terms.classes[draft.decision_class].least_pence
    below = (band for band in reversed(terms.bands) if band.least_pence <= reached)
    barred = list(takewhile(lambda band: not band.taken_in(draft.channel), below))
    if refusal.code != "class-not-here" or not barred or (cost := barred[-1].cost) is None:
        return refusal
    facts = {"line": "over" if cost.over else "from", "pounds": format_sum(cost.line_pence, terms.currency)}
    return Finding(
        code="cost-not-here", clause=barred[-1].clause, met=False, facts=facts | {"way": draft.channel.value}
    )
