"""Say who takes part in a decision but has no vote that would count, so that no one is asked for such a vote."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.rules.conduct.acting import get_deputy_limit
from bot.rules.decision.franchise import build_roll, find_voteless
from bot.rules.decision.rights import split_alternates
from bot.rules.facts.record import Capacity, Channel
from bot.services.common.permissions import not_met
from bot.services.people.binding_votes import has_binding_vote
from bot.services.people.on_decision import doubled_seats
from bot.services.record.rules_input import build_alternates, build_record, load_facts
from bot.services.record.second_votes import find_second_votes
from storage.facts import OfferState

if TYPE_CHECKING:
    from bot.rules.facts.findings import Finding
    from bot.rules.terms.parts import Terms
    from bot.services.people.on_decision import Right
    from bot.services.record.facts import DecisionFacts
    from storage.facts import Decision
    from storage.transaction import Transaction


def find_voteless_present(terms: Terms, facts: DecisionFacts) -> frozenset[str]:
    """Return the seats that have someone at the meeting, but no ordinary vote. It is empty between meetings."""
    if facts.room is None or not (terms.tie.only_vote or facts.acting):
        return frozenset()
    return find_voteless(terms, build_record(facts)).intersection(facts.room.there)


def find_instructed_seats(terms: Terms, facts: DecisionFacts) -> frozenset[str]:
    """Return the seats in which the member's instructed vote counts, so that a deputy has none."""
    if not any(proxy.is_binding for proxy in facts.proxies):
        return frozenset()
    return build_roll(terms, build_record(facts)).instructed


def is_response_needed(terms: Terms, decision: Decision) -> bool:
    """Return whether the deputy of a member who has instructed a vote adds to the quorum only by responding."""
    if decision.channel is Channel.MEETING or terms.alternates is None or terms.proxies is None:
        return False
    return terms.alternates.counts_as_present and not terms.proxies.counts_as_present


def explain_instructed(terms: Terms, seat: str) -> Finding:
    return not_met(terms, "member-has-instructed", "proxies", seat=seat)


def check_instructed(tx: Transaction, decision: Decision, terms: Terms, right: Right) -> Finding | None:
    """Return a `Finding` if this is a deputy who has nothing to add, because their member's instructed vote counts."""
    if right.capacity is Capacity.SELF or is_response_needed(terms, decision):
        return None
    is_instructed = has_binding_vote(tx, decision, right.seat)
    is_instructed = is_instructed and right.seat in find_instructed_seats(terms, load_facts(tx, decision))
    return explain_instructed(terms, right.seat) if is_instructed else None


def find_seats_over_limit(terms: Terms, facts: DecisionFacts) -> frozenset[str]:
    """Return the seats in which a deputy's vote does not count, or would not, because others were named first."""
    if get_deputy_limit(terms) is None or not (facts.nominations or facts.acting):
        return frozenset()
    over = frozenset(deputy.seat for deputy in split_alternates(terms, build_record(facts))[1])
    return over if facts.room is not None else over | _find_seats_without_place(terms, facts)


def _find_seats_without_place(terms: Terms, facts: DecisionFacts) -> frozenset[str]:
    """Return the seats whose deputy has not voted between meetings, and has no place left.

    A deputy who is covering, or has been asked to, keeps their place before they vote. Otherwise they would displace a
    vote that had already been accepted.
    """
    offers = tuple(
        replace(offer, state=OfferState.ACCEPTED) if offer.state is OfferState.OFFERED else offer
        for offer in facts.nominations
    )
    facts = replace(facts, nominations=offers)
    record = build_record(facts)
    acting = frozenset(deputy.seat for deputy in record.alternates)
    waiting = {offer.seat for offer in offers if offer.state is OfferState.ACCEPTED} - facts.responded
    named = build_alternates(facts, acting | waiting, until=None)
    covering = waiting.intersection(facts.alternates) - facts.recused
    placed = acting | {deputy.seat for deputy in named if deputy.seat in covering and not deputy.attends}

    def has_no_place(seat: str) -> bool:
        rivals = tuple(deputy for deputy in named if deputy.seat in placed or deputy.seat == seat)
        return any(deputy.seat == seat for deputy in split_alternates(terms, replace(record, alternates=rivals))[1])

    return frozenset(filter(has_no_place, waiting))


def explain_deputy_limit(terms: Terms) -> Finding:
    return not_met(terms, "too-many-deputies", "alternates", number=get_deputy_limit(terms) or 0)


def check_second_vote(tx: Transaction, decision: Decision, terms: Terms, right: Right) -> Finding | None:
    """Return a `Finding` if this is a deputy at a meeting whose member already counts in another seat."""
    if right.capacity is Capacity.SELF or decision.channel is not Channel.MEETING:
        return None
    if right.seat not in doubled_seats(terms, tx.electorate(decision.id), decision):
        return None
    is_second = right.seat in find_second_votes(load_facts(tx, decision))
    return not_met(terms, "doubled", "membership", seats=(right.seat,)) if is_second else None


def check_deputy_limit(tx: Transaction, decision: Decision, terms: Terms, right: Right) -> Finding | None:
    """Return a `Finding` if this is a deputy whose vote would not count, because of the limit on deputies."""
    if right.capacity is Capacity.SELF or get_deputy_limit(terms) is None:
        return None
    is_over = right.seat in find_seats_over_limit(terms, load_facts(tx, decision))
    return explain_deputy_limit(terms) if is_over else None
