"""Find the members without whom, in person, a meeting cannot be quorate."""

from __future__ import annotations

from functools import lru_cache

from bot.rules.decision.franchise import build_roll, build_sets
from bot.rules.decision.quorum import resolve_rules
from bot.rules.facts.conditions import counts
from bot.rules.facts.record import Channel, Record
from bot.rules.facts.sets import HEADS, IN_PERSON, MAY_VOTE, VOTING
from bot.rules.terms.parts import Terms


@lru_cache(maxsize=256)
def find_needed_in_person(terms: Terms) -> frozenset[str]:
    """Return the seats for which no cover would give a quorum for ordinary business, even if everyone else came."""
    kind = next(iter(terms.classes.values()))
    rules = terms.quorum_of(kind, Channel.MEETING).rules
    named = {
        seat for rule in rules for count in counts(rule.condition) if count.in_person for seat in count.among or ()
    }
    if not named:
        return frozenset()
    record = Record(decision_class=kind.id, present=terms.seat_ids)
    sets = build_sets(terms, build_roll(terms, record))
    everyone = {name: sets[name] for name in (*HEADS, IN_PERSON)} | {VOTING: sets[MAY_VOTE]}

    def is_quorate(in_person: frozenset[str]) -> bool:
        return resolve_rules(terms, kind, record, {**everyone, IN_PERSON: in_person}).quorum.met is True

    if not is_quorate(terms.seat_ids):
        return frozenset()
    return frozenset(seat for seat in named if not is_quorate(terms.seat_ids - {seat}))
