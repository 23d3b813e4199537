"""Reclassify a decision that a member says commits money, and say who can then stand in for the chair."""

from dataclasses import replace
from functools import lru_cache

from bot.rules.conduct.actors import not_met
from bot.rules.decision.franchise import build_roll, build_sets
from bot.rules.decision.majority import evaluate_majority
from bot.rules.decision.quorum import get_quorum_rules
from bot.rules.facts.conditions import Count, counts
from bot.rules.facts.findings import Fact, Finding, Outcome, Result
from bot.rules.facts.record import Ballot, Channel, Choice, Record
from bot.rules.terms.bands import at_cost, find_band, find_class_for_cost, is_below_bands
from bot.rules.terms.parts import DecisionClass, Terms


def apply_cost(terms: Terms, record: Record) -> tuple[Terms, Record]:
    """Return the terms and the record under the class that the record's cost needs.

    A class that is not for spending must still be satisfied too. Reported spending with no amount takes the strictest.
    """
    if not terms.bands:
        return at_cost(terms, record.cost_pence, lacks_cost=record.lacks_cost), record
    named = terms.decision_class(record.decision_class)
    needed = find_class_for_cost(terms, named.id, record.cost_pence)
    if record.opened_as and not record.cost_pence:
        needed = find_money_class(terms, record.opened_as, record.channel) or needed
    if needed.id != named.id:
        opened_as = record.opened_as or ("" if named.financial else named.id)
        record = replace(record, decision_class=needed.id, opened_as=opened_as)
    return at_cost(terms, record.cost_pence, lacks_cost=record.lacks_cost), record


def reclassify_as_money(
    terms: Terms, *, opened_as: str, judged_as: str, channel: Channel, cost_pence: int | None = None
) -> DecisionClass | Finding:
    """Return the class that applies once a member says that an open decision commits money, or why nothing changes.

    A decision opened as already agreed in the plan is reclassified too: the member is saying that it is not in the
    plan. Other spending can only move to a higher band.
    """
    current, needed = terms.decision_class(judged_as), find_money_class(terms, opened_as, channel, cost_pence)
    is_higher = needed is not None and needed.least_pence > current.least_pence
    if current.financial and not current.ratification_only and not is_higher:
        facts: dict[str, Fact] = {"class": current.id}
        return Finding(code="judged-as-money", clause=current.clause, met=False, facts=facts, reading=current.reading)
    return needed or not_met("no-money-class", terms.membership)


_APPROVAL_CODES = frozenset({"ratification", "signature", "veto"})


def find_money_class(
    terms: Terms, opened_as: str, channel: Channel, cost_pence: int | None = None
) -> DecisionClass | None:
    """Return the financial class for a decision that was opened under another class but commits money.

    It is the band that the cost reaches, or else the strictest class that could apply. A class for spending agreed in
    the plan is never chosen, because it needs a plan line. Return None if the terms have no suitable class, or the
    decision was opened under one already and no higher band applies.
    """
    opened, band = terms.decision_class(opened_as), find_band(terms, cost_pence)
    below = [kind for kind in terms.classes.values() if is_below_bands(kind)]
    candidates = [band] if band is not None else below if cost_pence else [*below, *terms.bands]
    if opened.financial and not opened.ratification_only:
        candidates = [kind for kind in candidates if kind.least_pence > opened.least_pence]
    return max(candidates, key=lambda kind: (rank_strictness(terms, kind, channel), kind.least_pence), default=None)


def is_rule_avoided(terms: Terms, decision_class: str, channel: Channel, named_pence: int | None) -> bool:
    """Return whether spending of `named_pence` (None if unknown) needs more than this class does.

    That is a signature, a higher majority, or another way of deciding.
    """
    used = terms.decision_class(decision_class)
    other = find_class_for_cost(terms, used.id, named_pence) if used.financial and named_pence else None
    other = other or find_money_class(terms, used.id, channel, named_pence)
    if other is None or other.least_pence < used.least_pence:
        return False
    used_votes, other_votes = (rank_strictness(terms, kind, Channel.MEETING)[0] for kind in (used, other))
    return other_votes > used_votes or other.needs_signature > used.needs_signature or not other.taken_in(channel)


def find_current_class(terms: Terms, own: DecisionClass) -> DecisionClass:
    """Return the class in these terms that a meeting applies to a decision taken under another version's class.

    If no class has the same ID, choose the strictest of those that are equally financial or non-financial, and failing
    that the strictest of all. Special business is never chosen, because its majority is for that business alone.
    """
    if own.id in terms.classes:
        return terms.classes[own.id]
    kinds = list(terms.classes.values())
    voted = [candidate for candidate in kinds if not (candidate.ratification_only or candidate.special)] or kinds
    similar = [candidate for candidate in voted if candidate.financial == own.financial]
    return max(similar or voted, key=lambda candidate: rank_strictness(terms, candidate, Channel.MEETING))


def rank_strictness(terms: Terms, decision_class: DecisionClass, channel: Channel) -> tuple[int, bool, bool]:
    """Return a sort key for a class: the votes needed when everyone votes, then signature, then ratification."""
    unanimous = Record(
        decision_class=decision_class.id,
        channel=channel,
        present=terms.seat_ids,
        ballots=tuple(Ballot(seat=seat.id, choice=Choice.FOR) for seat in terms.seats),
    )
    majority = evaluate_majority(
        terms, decision_class.vote_in(channel), build_sets(terms, build_roll(terms, unanimous))
    )
    return majority.needed or 0, decision_class.needs_signature, decision_class.needs_ratification


@lru_cache(maxsize=256)
def is_at_least_as_strict(terms: Terms, money: str, own: str, channel: Channel) -> bool:
    """Return whether everything that the `money` class carries is certain to be carried by the `own` class too.

    If so, only one of them needs to be tried. This is claimed only for plain shares of the same members under the same
    quorum. The case of no votes for is skipped, because it never carries.
    """
    classes = (terms.decision_class(money), terms.decision_class(own))
    for_money, for_own = (decision_class.vote_in(channel).condition for decision_class in classes)
    if not isinstance(for_money, Count) or not isinstance(for_own, Count):
        return False
    counted_sets = {(count.counted_set, count.among, count.base, count.base_among) for count in (for_money, for_own)}
    complications: list[object] = [
        part for count in (for_money, for_own) for part in (count.measure, count.base_measure, count.groups)
    ]
    complications += [part for decision_class in classes for part in (decision_class.quorum, decision_class.silence)]
    if len(counted_sets) > 1 or any(part is not None for part in complications):
        return False
    sizes = range(len(terms.seats) + 1)
    return all(for_own.holds(n, size) or not for_money.holds(n, size) for size in sizes for n in range(1, size + 1))


def combine_outcomes(terms: Terms, record: Record, money: Outcome, own: Outcome) -> Outcome:
    """Combine the outcomes under the financial class and the original one. The decision is carried only if both are.

    Saying that a decision commits money therefore never makes it easier. It waits for whatever either class requires.
    """
    money_class = terms.decision_class(record.decision_class)
    reclassified = Finding(
        code="commits-money",
        clause=money_class.clause,
        facts={"class": money_class.id, "opened_as": record.opened_as},
        reading=money_class.reading,
    )
    if money.result is not Result.CARRIED:
        return replace(money, findings=(reclassified, *money.findings))
    if own.result is not Result.CARRIED:
        return replace(own, findings=(reclassified, *own.findings))
    approvals = (
        finding for finding in own.findings if finding.code in _APPROVAL_CODES and finding not in money.findings
    )
    return replace(
        money, waiting_for=money.waiting_for | own.waiting_for, findings=(reclassified, *money.findings, *approvals)
    )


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
