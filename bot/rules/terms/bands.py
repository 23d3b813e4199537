"""Let the cost choose the rule. A band is a spending class for costs from some amount upwards.

Special business has its own majority. With a cost, it must meet the rules for spending as well.
"""

from collections.abc import Iterable
from dataclasses import replace
from functools import lru_cache
from itertools import chain

from bot.rules.facts.conditions import AllOf, Condition, Count
from bot.rules.facts.record import Channel
from bot.rules.schema.basics import ABOVE_LIMIT, ABOVE_OWN_LIMIT
from bot.rules.terms.parts import DecisionClass, Rule, Terms

_OVERRIDES = ("quorum", "voters", "open_for", "discussion", "consult", "shown")


def add_spending_rules(kind: DecisionClass, spending: Iterable[DecisionClass]) -> DecisionClass:
    """Return a special class as a spending class that needs everything that it and the `spending` classes do."""
    kind = alone = kind.without_cost or kind
    for other in spending:
        channels = (*kind.vote_by_channel, *other.vote_by_channel)
        kind = replace(
            kind,
            financial=True,
            without_cost=alone,
            spending_classes=(*kind.spending_classes, other.id),
            vote=require_both(kind.vote, other.vote),
            vote_by_channel={way: require_both(kind.vote_in(way), other.vote_in(way)) for way in channels},
            only_in=tuple(way for way in Channel if kind.taken_in(way) and other.taken_in(way)),
            needs_signature=kind.needs_signature or other.needs_signature,
            needs_ratification=kind.needs_ratification or other.needs_ratification,
            **{name: getattr(kind, name) or getattr(other, name) for name in _OVERRIDES},
        )
    return kind


def list_classes_to_meet(terms: Terms, decision_class: str) -> list[DecisionClass]:
    """Return the class and, if it is special business at a cost, the spending classes whose rules it must also meet."""
    kind = terms.decision_class(decision_class)
    return [kind, *(terms.classes[name] for name in kind.spending_classes)]


def require_both(own: Rule, other: Rule) -> Rule:
    parts = _list_parts(own.condition)
    added = [_cite(part, other) for part in _list_parts(other.condition) if part not in parts]
    return replace(own, condition=AllOf((*parts, *added))) if added else own


def _list_parts(condition: Condition) -> tuple[Condition, ...]:
    return condition.parts if isinstance(condition, AllOf) else (condition,)


def _cite(part: Condition, rule: Rule) -> Condition:
    """Give a comparison the citation of the rule that it comes from, since it is joining another."""
    if not isinstance(part, Count):
        return part
    return replace(part, clause=part.clause or rule.clause, reading=part.reading or rule.reading)


def find_band(terms: Terms, cost_pence: int | None) -> DecisionClass | None:
    """Return the highest band that a cost reaches, or None."""
    return next((band for band in reversed(terms.bands) if band.least_pence <= (cost_pence or 0)), None)


def find_class_for_cost(terms: Terms, decision_class: str, cost_pence: int | None) -> DecisionClass:
    """Return the class that a decision of the named class needs at this cost.

    It is the named class if there is no cost or the terms have no bands. Otherwise it is the highest band that the cost
    reaches or, below them all, a spending class without a band. Planned spending keeps its ID, with the band's rules.
    Special business keeps its ID too.
    """
    named = at_cost(terms, cost_pence).decision_class(decision_class)
    if not terms.bands or not cost_pence or named.ratification_only or named.special:
        return named
    candidates = (named, *(kind for kind in terms.classes.values() if not kind.needs_plan_line))
    return find_band(terms, cost_pence) or next(kind for kind in candidates if is_below_bands(kind))


def is_below_bands(kind: DecisionClass) -> bool:
    """Return whether a class is for spending that is voted on, and that reaches no band."""
    return kind.financial and kind.cost is None and not (kind.ratification_only or kind.special)


def get_class_title(terms: Terms, decision_class: str) -> str:
    """Return the title of a type of decision. A band that only holds a limit has the title of the type it divides."""
    kind, limits = terms.classes[decision_class], (ABOVE_LIMIT, ABOVE_OWN_LIMIT)
    if kind.id not in limits:
        return kind.title
    lower = (band for band in reversed(terms.bands) if band.least_pence < kind.least_pence and band.id not in limits)
    return next(chain(lower, filter(is_below_bands, terms.classes.values())), kind).title


def at_cost(terms: Terms, cost_pence: int | None, *, lacks_cost: bool = False) -> Terms:
    """Return the terms as they apply at a cost, or to spending whose cost was not stated.

    A vote on planned spending is counted by the rules of its band. Special business also needs what the spending does.
    """
    band = find_band(terms, cost_pence) if terms.bands else None
    if terms.special and (cost_pence or lacks_cost):
        terms = _apply_spending(terms, "" if band is None else band.id)
    return terms if band is None else _apply_band(terms, band.id)


@lru_cache(maxsize=256)
def _apply_spending(terms: Terms, band: str) -> Terms:
    """Below the bands, no one says which type of spending special business is, so it must satisfy them all."""
    kinds = terms.classes.values()
    below = [kind for kind in kinds if is_below_bands(kind) and not kind.needs_plan_line]
    spending = [terms.classes[band]] if band else below
    special = {kind.id: add_spending_rules(kind, spending) for kind in kinds if kind.special}
    return replace(terms, classes={**terms.classes, **special})


@lru_cache(maxsize=256)
def _apply_band(terms: Terms, name: str) -> Terms:
    band = terms.classes[name]
    planned = {
        kind.id: replace(
            kind,
            vote=band.vote,
            vote_by_channel=band.vote_by_channel,
            quorum=band.quorum,
            voters=band.voters,
            needs_signature=kind.needs_signature or band.needs_signature,
            needs_ratification=kind.needs_ratification or band.needs_ratification,
        )
        for kind in terms.classes.values()
        if kind.ratification_only and kind.vote is not band.vote
    }
    return replace(terms, classes={**terms.classes, **planned}) if planned else terms
