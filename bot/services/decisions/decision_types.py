"""Which types of decision a form offers, and which one its cost implies."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.facts.record import Channel
from bot.rules.terms.bands import find_class_for_cost
from bot.services.common.fields import parse_amount
from bot.services.decisions.amounts import SOME

if TYPE_CHECKING:
    from bot.rules.terms.parts import DecisionClass, Terms


def list_types(terms: Terms, channel: Channel) -> list[DecisionClass]:
    """List the types of decision that can be taken in this channel. A band is never chosen, so is left out."""
    alone = terms.channels[channel].alone
    return [
        kind
        for kind in terms.classes.values()
        if kind.cost is None and kind.taken_in(channel) and not (alone and kind.ratification_only)
    ]


def find_default_types(terms: Terms, channel: Channel) -> tuple[DecisionClass, DecisionClass] | None:
    """Return the type for a decision without a cost and the type for one with a cost, or None if there is a choice.

    A type that relies on an agreed plan is never a default, because it can carry without a vote.
    """
    candidates = [kind for kind in list_types(terms, channel) if not (kind.ratification_only or kind.needs_plan_line)]
    free = [kind for kind in candidates if not kind.financial]
    spending = [kind for kind in candidates if kind.financial]
    if not candidates or len(free) > 1 or len(spending) > 1:
        return None
    return (free or spending)[0], (spending or free)[0]


def is_type_settled(terms: Terms, channel: Channel = Channel.MEETING) -> bool:
    """Return whether the terms have bands, and no type of decision other than those that the cost implies."""
    defaults = find_default_types(terms, channel) if terms.bands else None
    return defaults is not None and len(list_types(terms, channel)) == len({kind.id for kind in defaults})


def is_type_decided_by_cost(terms: Terms, channel: Channel, *, is_free: bool = False) -> bool:
    """Return whether the cost leaves only one type. `is_free` means that there is known to be no cost."""
    kinds, defaults = list_types(terms, channel), find_default_types(terms, channel)
    if defaults is None or any(kind.special for kind in kinds):
        return False
    return all(kind in defaults or (is_free and kind.financial) for kind in kinds)


def find_listed_type(terms: Terms, decision_class: str) -> str:
    """Return the option that stands for a class in a form. For a band, it is the spending below the bands."""
    kind = terms.classes.get(decision_class)
    return decision_class if kind is None or kind.cost is None else find_class_for_cost(terms, kind.id, 1).id


def fit_type_to_cost(terms: Terms, channel: Channel, chosen: str, amount: str, money: str = "") -> str:
    """Return the type for spending if ordinary business has a cost, and otherwise `chosen`.

    It applies where some business has its own majority. The type then has to be chosen, but only to tell that
    business from the rest.
    """
    usual = [kind for kind in list_types(terms, channel) if not (kind.special or kind.ratification_only)]
    spending = [kind.id for kind in usual if kind.financial]
    is_ordinary = any(kind.id == chosen and not kind.financial for kind in usual)
    has_cost = money == SOME or (bool(amount.strip()) and parse_amount(amount.strip(), terms.currency) != 0)
    return spending[0] if terms.special and is_ordinary and has_cost and len(spending) == 1 else chosen


def infer_type(terms: Terms, channel: Channel, amount: str, money: str = "") -> str:
    """Return the ID of the type that a form's cost implies, or "" if the type must be chosen.

    A cost that cannot be read counts as spending. `money` is the answer to "does this involve spending?".
    """
    defaults = find_default_types(terms, channel)
    if defaults is None:
        return ""
    free, spending = defaults
    has_cost = bool(amount.strip()) and parse_amount(amount.strip(), terms.currency) != 0
    return spending.id if has_cost or money == SOME else free.id
