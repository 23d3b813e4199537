"""Compute a decision's result from vote totals alone.

This gives the same result as `decide`, without the reasons. It is faster when many combinations of votes have to be
tried.
"""

from __future__ import annotations

from dataclasses import dataclass
from functools import lru_cache

from bot.rules.conduct.periods import assent, too_early
from bot.rules.decision.franchise import Roll
from bot.rules.decision.money import is_at_least_as_strict
from bot.rules.decision.people import check_recusal_limit
from bot.rules.decision.rights import find_attending_only
from bot.rules.decision.stages import escalate, needs_unanimity
from bot.rules.decision.sufficiency import find_missing_facts
from bot.rules.decision.tie import (
    CASTING,
    add_casting_vote,
    is_tie_broken_by_one_vote,
    list_sets_with_casting_vote,
    select_tie_comparisons,
)
from bot.rules.facts.comparing import Measure
from bot.rules.facts.conditions import Condition
from bot.rules.facts.findings import Result
from bot.rules.facts.record import FIRST_EDITION, THIRD_EDITION, Channel, Record
from bot.rules.forecast.quantities import Gauge, Quantity, Scale, Test, Values, every
from bot.rules.terms.parts import DecisionClass, Terms


@dataclass(frozen=True, slots=True, kw_only=True)
class Vote:
    """A voting rule compiled into tests on totals.

    `carried` tests whether the vote carries, and `broken` whether it does with a casting vote. `level` tests for a tie,
    and is None if a tie is simply lost.
    """

    carried: Test
    level: Test | None
    broken: Test


@dataclass(frozen=True, slots=True, kw_only=True)
class Plan:
    """The compiled rules for one class in one channel. `casting` is what a casting vote adds to each quantity."""

    quantities: tuple[Quantity, ...]
    quorum: Test
    fallback: Test | None
    vote: Vote
    vote_instead: Vote | None
    votes_for: Gauge
    responded: Gauge | None
    """The votes that would put a decision to the group, if the plan had already agreed it."""
    casting: tuple[int, ...]


@lru_cache(maxsize=256)
def plan_of(
    terms: Terms, decision_class: str, channel: Channel, edition: int, presiding: str | None, *, had_quorum: bool
) -> Plan:
    """Compile and cache the rules for a class and channel. This works only if the voting units are seats."""
    kind = terms.decision_class(decision_class)
    needs, scale = terms.quorum_of(kind, channel), Scale(frozenset([*terms.seat_by_id, CASTING]))
    if had_quorum and channel is Channel.MEETING:
        needs = needs.once_begun()
    instead = needs.fallback
    quorum = every([scale.test(rule.condition) for rule in needs.rules])
    fallback = None if instead is None else scale.test(instead.rule.condition)

    def compile_vote(condition: Condition) -> Vote:
        cast = add_casting_vote(terms, condition, presiding, edition)
        tied = terms.tie.casting_vote or terms.tie.otherwise != "lost"
        level = _level(terms, scale, condition, edition) if tied else None
        return Vote(carried=scale.test(condition), level=level, broken=scale.test(cast))

    vote = compile_vote(kind.vote_in(channel).condition)
    vote_instead = None if instead is None or instead.vote is None else compile_vote(instead.vote.condition)
    votes_for = scale.gauge("for", None)
    reopening = "against" if edition > THIRD_EDITION and channel is Channel.REMOTE else "responded"
    responded = scale.gauge(reopening, None) if kind.ratification_only else None
    quantities = tuple(scale.listed)
    joined = set(list_sets_with_casting_vote(terms))
    return Plan(
        quantities=quantities,
        quorum=quorum,
        fallback=fallback,
        vote=vote,
        vote_instead=vote_instead,
        votes_for=votes_for,
        responded=responded,
        casting=tuple(
            int(not joined.isdisjoint(quantity.parts) and (quantity.seats is None or CASTING in quantity.seats))
            for quantity in quantities
        ),
    )


def _level(terms: Terms, scale: Scale, condition: Condition, edition: int) -> Test:
    """Return a test for equal votes for and against, judged as the `tie` module judges it."""
    by_body = Measure(by="", weights=terms.weights) if terms.weights else None
    body = (scale.gauge("for", None, by_body), scale.gauge("against", None, by_body))
    sides = [
        (
            scale.test(count),
            (scale.gauge("for", count.among, count.measure), scale.gauge("against", count.among, count.measure)),
        )
        for count in (() if edition == FIRST_EDITION else select_tie_comparisons(condition))
    ]

    def level(values: Values) -> bool:
        unmet = [pair for test, pair in sides if test(values) is not True]
        pairs = unmet or [pair for _, pair in sides] or [body]
        votes = [(count_for(values), count_against(values)) for count_for, count_against in pairs]
        return max(votes)[0] > 0 and all(ayes == noes for ayes, noes in votes)

    return level


def is_plain(terms: Terms, record: Record) -> bool:
    """Return whether the result follows from totals alone: seats vote, and no other fact affects it."""
    kind = terms.decision_class(record.decision_class)
    voted = terms.ballots.unit == "seat" and (terms.consensus is None or record.objections is None)
    usual = record.channel is not Channel.URGENT and terms.channels[record.channel].allowed
    usual = usual and terms.decision_class(record.decision_class).taken_in(record.channel)
    bare = record.casting is None and record.ratified is not False and not record.lacks_authority | record.unsure
    bare = bare and record.casting_ended is None and not record.officer_seats
    bare = bare and not ((record.stands_in or record.quorum_stand_in) and terms.stand_in is not None)
    bare = bare and not (terms.failure is not None and _can_refuse_unanimously(terms, kind, record.channel))
    bare = bare and not (terms.deferral is not None and find_attending_only(record))
    planned = kind.ratification_only and bool(record.proxies or record.objections is not None)
    own = record.opened_as
    one_class = not own or is_at_least_as_strict(terms, record.decision_class, own, record.channel)
    return voted and usual and bare and one_class and not planned and not find_missing_facts(terms, record)


def _can_refuse_unanimously(terms: Terms, kind: DecisionClass, channel: Channel) -> bool:
    """Return whether a vote may need unanimity, under the usual quorum or its fallback."""
    fallback = terms.quorum_of(kind, channel).fallback
    votes = (kind.vote_in(channel), fallback.vote if fallback else None)
    return any(vote is not None and needs_unanimity(vote.condition) for vote in votes)


class Reckoning:
    """Computes one decision's result for any vote totals. `facts` is the roll for any one combination of votes."""

    def __init__(self, terms: Terms, record: Record, facts: Roll) -> None:
        """Precompute everything that does not depend on the votes."""
        presiding = record.presiding or terms.chair
        self.plan = plan_of(
            terms, record.decision_class, record.channel, record.edition, presiding, had_quorum=record.had_quorum
        )
        kind: DecisionClass = terms.decision_class(record.decision_class)
        fallback = terms.quorum_of(kind, record.channel).fallback
        self._falls_back = fallback is not None and fallback.holds_at(record.attempt, record.channel)
        self._too_many = check_recusal_limit(terms, facts) is not None
        self._silence = assent(kind, record.channel, record.edition) is not None
        self._early = too_early(kind, record) is not None
        self._tie, self._by_one_more = terms.tie, is_tie_broken_by_one_vote(terms, record.edition)
        self._vote_called = record.vote_called and record.edition > THIRD_EDITION
        self._lost = escalate(terms, record)[0]

    def result(self, values: Values) -> Result:
        """Return the result that `decide` would give if the plan's quantities had these values."""
        plan = self.plan
        if plan.responded is not None and not self._vote_called and not plan.responded(values):
            return Result.CARRIED
        met, vote = plan.quorum(values), plan.vote
        if met is False and self._falls_back and plan.fallback is not None:
            met = plan.fallback(values)
            vote = plan.vote_instead or vote if met else vote
        if met is False or self._too_many:
            return Result.INQUORATE
        return Result.UNDETERMINED if met is None else self._judge_vote(values, vote)

    def _judge_vote(self, values: Values, vote: Vote) -> Result:
        carried = vote.carried(values)
        if carried and not self._silence and not self.plan.votes_for(values):
            carried = False
        if carried is None or (carried and self._early):
            return Result.UNDETERMINED
        return Result.CARRIED if carried else self._level(values, vote)

    def _level(self, values: Values, vote: Vote) -> Result:
        """Return the result of a vote that did not carry: lost, unless it is a tie that the terms treat otherwise."""
        if vote.level is None or not vote.level(values):
            return self._lost
        if not self._by_one_more:
            return Result.CARRIED if self._tie.otherwise == "carried" else Result.REFERRED
        broken = vote.broken([value + extra for value, extra in zip(values, self.plan.casting, strict=True)])
        if broken is not True:
            return self._lost
        return Result.TIED if self._tie.casting_vote else Result.CARRIED
