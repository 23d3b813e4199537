"""Say whether a member can stand in for the chair in the quorum of a vote between meetings."""

from __future__ import annotations

from dataclasses import replace

from bot.rules.decision.franchise import build_roll, build_sets
from bot.rules.decision.money import apply_cost
from bot.rules.decision.quorum import get_quorum_rules
from bot.rules.facts.comparing import Count
from bot.rules.facts.conditions import counts
from bot.rules.facts.record import Channel, Record
from bot.rules.terms.parts import Terms


def allows_stand_in(terms: Terms, record: Record) -> bool:
    """Return whether this vote's quorum counts the chair, and accepts another member instead."""
    if terms.stand_in is None or record.channel is not Channel.REMOTE:
        return False
    conditions = _list_chair_conditions(terms, record)
    return bool(conditions) and not any(count.in_person for count in conditions)


def lacks_chair(terms: Terms, record: Record) -> bool:
    """Return whether the quorum's condition on the chair would be unmet without a stand-in."""
    sets = build_sets(terms, build_roll(terms, replace(record, quorum_stand_in=None)))
    return any(count.weigh(sets).met is False for count in _list_chair_conditions(terms, record))


def _list_chair_conditions(terms: Terms, record: Record) -> list[Count]:
    terms, record = apply_cost(terms, record)
    rules = get_quorum_rules(terms, terms.decision_class(record.decision_class), record).rules
    comparisons = (count for rule in rules for count in counts(rule.condition))
    return [count for count in comparisons if count.what == "present" and "chair" in count.offices]
