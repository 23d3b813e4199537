"""Work out from vote totals whether an open decision's result is certain, and whether it may close early."""

from collections import Counter
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime
from functools import lru_cache
from itertools import combinations_with_replacement
from math import comb, prod
from operator import itemgetter

from bot.rules.conduct.actors import find_casting_only
from bot.rules.conduct.votes import assent, too_early
from bot.rules.days.dates import later
from bot.rules.decision.franchise import Roll, build_roll, build_sets
from bot.rules.decision.money import apply_cost, is_at_least_as_strict
from bot.rules.decision.outcome import find_missing_facts
from bot.rules.decision.participation import check_recusal_limit
from bot.rules.decision.quorum import list_comparisons
from bot.rules.decision.rights import find_attending_only
from bot.rules.decision.stages import escalate, needs_unanimity
from bot.rules.decision.tie import (
    CASTING,
    add_casting_vote,
    is_tie_broken_by_one_vote,
    list_sets_with_casting_vote,
    select_tie_comparisons,
)
from bot.rules.engine.decide import judge_votes
from bot.rules.facts.conditions import SUM, AllOf, Condition, Count, Measure, NotOf, Sets
from bot.rules.facts.findings import Finding, Result
from bot.rules.facts.record import FIRST_EDITION, THIRD_EDITION, Ballot, Capacity, Channel, Choice, Record
from bot.rules.terms.parts import DecisionClass, Terms, as_for
from bot.rules.terms.reading import in_edition

Values = Sequence[int]
Test = Callable[[Values], bool | None]
Gauge = Callable[[Values], int]

_CORNERS = 4
MAX_COMBINATIONS = 2000
"""The most combinations of votes that are tried. With more, no result is claimed."""

Ways = Mapping[str, tuple[Choice | None, ...]]
"""The choices still open to each seat. None means not voting."""
Totals = tuple[int, ...]
ANSWERS = (Choice.FOR, Choice.AGAINST, Choice.ABSTAIN)


@dataclass(frozen=True, slots=True)
class Quantity:
    """A total over the set `of`, restricted to `seats` (None means all) and weighted by `weights` (default 1)."""

    of: str
    seats: frozenset[str] | None = None
    weights: frozenset[tuple[str, int]] = frozenset()
    weigh: dict[str, int] = field(init=False, compare=False)
    parts: tuple[str, ...] = field(init=False, compare=False)
    """The names of the sets that are counted together."""

    def __post_init__(self) -> None:
        """Index the weights by seat, and split a sum such as `for+abstain` into the names of its sets."""
        object.__setattr__(self, "weigh", dict(self.weights))
        object.__setattr__(self, "parts", tuple(self.of.split(SUM)))

    def adds(self, seat: str, sets: Sets) -> int:
        """Return how much a seat contributes to this total."""
        if not any(seat in sets[part] for part in self.parts) or (self.seats is not None and seat not in self.seats):
            return 0
        return self.weigh.get(seat, 1)


@dataclass(slots=True)
class Scale:
    """A registry of the distinct quantities that some rules use, each with its index in a sequence of values."""

    names: frozenset[str]
    listed: dict[Quantity, int] = field(default_factory=dict)

    def gauge(self, of: str, among: frozenset[str] | None, measure: Measure | None = None) -> Gauge:
        """Return a function that reads a set's size from the values, and register the quantities that it needs."""
        if measure is None:
            return itemgetter(self._register(Quantity(of, among)))
        if measure.weights is not None:
            return itemgetter(self._register(Quantity(of, among, frozenset(measure.weights.items()))))
        homes: dict[str, set[str]] = {}
        for name in self.names if among is None else among:
            homes.setdefault(measure.organisations.get(name, name), set()).add(name)
        places, most = [self._register(Quantity(of, frozenset(home))) for home in homes.values()], measure.most
        return lambda values: sum(min(most, values[place]) for place in places)

    def _register(self, quantity: Quantity) -> int:
        return self.listed.setdefault(quantity, len(self.listed))

    def test(self, condition: Condition) -> Test:
        """Compile a condition into a function of the values. It returns None if an unfilled blank decides."""
        if isinstance(condition, Count):
            return self._compile_count(condition)
        if isinstance(condition, NotOf):
            return _negate(self.test(condition.part))
        tests = [self.test(part) for part in condition.parts]
        return every(tests) if isinstance(condition, AllOf) else _combine_any(tests)

    def _compile_count(self, count: Count) -> Test:
        if count.groups is not None:
            parts = [self._make_group_gauges(count, seats) for seats in count.groups.values()]
            return every([_make_test(count, *pair) for pair in parts])
        base = None if count.base is None else self.gauge(count.base, count.base_among, count.base_measure)
        return _make_test(count, self.gauge(count.counted_set, count.among, count.measure), base)

    def _make_group_gauges(self, count: Count, seats: frozenset[str]) -> tuple[Gauge, Gauge | None]:
        own = seats if count.among is None else seats & count.among
        whole = seats if count.base_among is None else seats & count.base_among
        return self.gauge(count.counted_set, own), None if count.base is None else self.gauge(
            count.base, whole, count.base_measure
        )


def _make_test(count: Count, counted: Gauge, base: Gauge | None) -> Test:
    if base is None:
        return lambda values: count.holds(counted(values), None)
    return lambda values: count.holds(counted(values), base(values))


def _negate(test: Test) -> Test:
    def answer(values: Values) -> bool | None:
        met = test(values)
        return None if met is None else not met

    return answer


def every(tests: Iterable[Test]) -> Test:
    all_tests = tuple(tests)

    def answer(values: Values) -> bool | None:
        answers = [test(values) for test in all_tests]
        return False if False in answers else None if None in answers else True

    return answer


def _combine_any(tests: Iterable[Test]) -> Test:
    all_tests = tuple(tests)

    def answer(values: Values) -> bool | None:
        answers = [test(values) for test in all_tests]
        return True if True in answers else None if None in answers else False

    return answer


# Compute a decision's result from vote totals alone.
# This gives the same result as `decide`, without the reasons. It is faster when many combinations of votes have to be
# tried.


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
    usual = usual and not record.is_out_of_order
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


@dataclass(frozen=True, slots=True)
class Tried:
    """The result of trying every combination of votes.

    `result` is the result that they all share, if any. `differs` says whether any two differ, and is None if there were
    too many to try.
    """

    result: Result | None
    differs: bool | None


def same_result(terms: Terms, record: Record, ways: Ways, *, lodged: bool = False) -> Tried:
    """Try every combination of the choices in `ways`, and report whether they all give the same result.

    With `lodged`, proxy instructions are treated as unknown too. `record` must be as it would be on closing, with no
    deadline still ahead.
    """
    terms, record = apply_cost(in_edition(terms, record.edition), record)
    terms = as_for(terms, record.decision_class, record.opened_as)
    if lodged:
        ways = {**ways, **{proxy.grantor: ANSWERS for proxy in record.proxies if proxy.instruction is not None}}
    corners = [{seat: choices[min(at, len(choices) - 1)] for seat, choices in ways.items()} for at in range(_CORNERS)]
    if is_plain(terms, _apply_choices(record, corners[0])):
        return _try_by_totals(terms, record, ways)
    return _try_each_record(terms, record, ways, corners)


def _try_by_totals(terms: Terms, record: Record, ways: Ways) -> Tried:
    """Try the combinations by totals alone. Seats that add the same to every count are interchangeable."""
    possible = dict.fromkeys(choice for choices in ways.values() for choice in choices) or {None: None}
    rolls = {
        choice: build_roll(terms, filled, filled.closes_at)
        for choice in possible
        for filled in (_apply_choices(record, dict.fromkeys(ways, choice)),)
    }
    sets = {choice: build_sets(terms, roll) for choice, roll in rolls.items()}
    reckoning = Reckoning(terms, record, next(iter(rolls.values())))
    rest, any_sets = terms.seat_by_id.keys() - ways.keys(), next(iter(sets.values()))
    quantities = reckoning.plan.quantities
    base_totals = tuple(sum(quantity.adds(seat, any_sets) for seat in rest) for quantity in quantities)
    alike = Counter(
        tuple(dict.fromkeys(tuple(quantity.adds(seat, sets[choice]) for quantity in quantities) for choice in choices))
        for seat, choices in ways.items()
    )
    groups = list(alike.items())
    corners = [
        _add_values(base_totals, *(_scale_values(options[min(at, len(options) - 1)], n) for options, n in groups))
        for at in range(_CORNERS)
    ]
    first = reckoning.result(corners[0])
    if any(reckoning.result(totals) is not first for totals in corners[1:]):
        return Tried(None, differs=True)
    if prod(comb(n + len(options) - 1, n) for options, n in groups) > MAX_COMBINATIONS:
        return Tried(None, differs=None)
    reached = {base_totals}
    for options, number in groups:
        added = _list_totals(options, number)
        reached = {_add_values(totals, extra) for totals in reached for extra in added}
    if any(reckoning.result(totals) is not first for totals in reached):
        return Tried(None, differs=True)
    return Tried(first, differs=False)


def _list_totals(options: Sequence[Totals], number: int) -> set[Totals]:
    """Return every total that `number` seats can contribute if each takes one of these options."""
    *others, last = options
    parts: list[tuple[Totals, int]] = [(_scale_values(last, 0), number)]
    for option in others:
        parts = [
            (_add_values(total, _scale_values(option, n)), left - n) for total, left in parts for n in range(left + 1)
        ]
    return {_add_values(total, _scale_values(last, left)) for total, left in parts}


def _add_values(*vectors: Totals) -> Totals:
    return tuple(map(sum, zip(*vectors, strict=True)))


def _scale_values(values: Totals, number: int) -> Totals:
    return tuple(value * number for value in values)


def _try_each_record(terms: Terms, record: Record, ways: Ways, corners: Sequence[Mapping[str, Choice | None]]) -> Tried:
    """Run `decide` on every combination, skipping those that only swap interchangeable seats."""
    first, *others = (judge_votes(terms, _apply_choices(record, corner)).result for corner in corners)
    if any(result is not first for result in others):
        return Tried(None, differs=True)
    groups = _group_alike_seats(terms, record, ways)
    if prod(comb(len(seats) + len(choices) - 1, len(seats)) for choices, seats in groups) > MAX_COMBINATIONS:
        return Tried(None, differs=None)
    if any(judge_votes(terms, scenario).result is not first for scenario in _enumerate_records(record, groups)):
        return Tried(None, differs=True)
    return Tried(first, differs=False)


def _enumerate_records(
    record: Record, groups: Sequence[tuple[tuple[Choice | None, ...], list[str]]]
) -> Iterator[Record]:
    if not groups:
        yield record
        return
    (choices, seats), *rest = groups
    for chosen in combinations_with_replacement(choices, len(seats)):
        yield from _enumerate_records(_apply_choices(record, dict(zip(seats, chosen, strict=True))), rest)


def _apply_choices(record: Record, chosen: Mapping[str, Choice | None]) -> Record:
    """Return the record with these choices in place of the seats' own. A proxy vote remains a proxy vote."""
    own = {ballot.seat: ballot for ballot in record.ballots}
    lodged = {proxy.grantor for proxy in record.proxies if proxy.instruction is not None} - own.keys()
    acting = {alternate.seat for alternate in record.alternates}
    new_ballots = [
        replace(own[seat], choice=choice)
        if seat in own
        else Ballot(seat=seat, choice=choice, capacity=Capacity.ALTERNATE if seat in acting else Capacity.SELF)
        for seat, choice in chosen.items()
        if choice is not None and seat not in lodged
    ]
    unchanged = [ballot for ballot in record.ballots if ballot.seat not in chosen]
    proxies = tuple(
        replace(proxy, instruction=chosen.get(proxy.grantor) or proxy.instruction)
        if proxy.grantor in lodged or proxy.binding
        else proxy
        for proxy in record.proxies
    )
    return replace(record, ballots=(*unchanged, *new_ballots), proxies=proxies)


def _group_alike_seats(terms: Terms, record: Record, ways: Ways) -> list[tuple[tuple[Choice | None, ...], list[str]]]:
    """Group the seats that no rule distinguishes, each group with the choices open to it."""
    compared = tuple(list_comparisons(terms, record))
    plain = not record.proxies and terms.ballots.unit == "seat"
    groups: dict[object, list[str]] = {}
    for seat, choices in ways.items():
        own = terms.seat_by_id[seat]
        marks: list[object] = [choices, seat in record.present, seat in record.recused, seat in record.vacant]
        marks += [terms.weights.get(seat), own.votes]
        marks += [own.organisations, tuple(seat == alternate.seat for alternate in record.alternates)]
        marks += [_comparison_key(comparison, seat) for comparison in compared]
        alone = seat if not plain or seat in (record.presiding or terms.chair, record.quorum_stand_in) else ""
        groups.setdefault((alone, *marks), []).append(seat)
    return [(ways[seats[0]], seats) for seats in groups.values()]


def _comparison_key(comparison: Count, seat: str) -> tuple[object, ...]:
    weight = (
        None
        if comparison.measure is None or comparison.measure.weights is None
        else comparison.measure.weights.get(seat)
    )
    return (
        comparison.among is None or seat in comparison.among,
        comparison.base_among is None or seat in comparison.base_among,
        weight,
    )


def may_close_early(terms: Terms, record: Record, at: datetime, *, pending: Collection[str] = ()) -> Finding:
    """Check whether an open vote may close at the aware time `at`, before its deadline.

    The finding depends on how members voted, so it must not be shown to anyone.

    The vote may not close while `pending` lists a seat whose declared interest has no ruling, if the record has no
    `opened_at`, or if too many combinations of votes remain to try. A financial decision never closes because its
    outcome is certain, since a conflict declared late changes the base. One that a member said commits money never
    closes early at all, so that everyone can reconsider.
    """
    terms, record = apply_cost(terms, record)
    terms = as_for(terms, record.decision_class, record.opened_as)
    rule = terms.channels[record.channel].early_close
    if rule is None:
        return Finding(code="early-close", met=False, facts={"why": "not-in-terms"})
    if record.opened_at is None or at < later(record.opened_at, rule.after_days):
        return _build_finding(terms, record, "too-soon", met=False)
    if pending:
        return _build_finding(terms, record, "ruling-pending", met=False)
    if record.opened_as:
        return _build_finding(terms, record, "money", met=False)
    now = replace(record, closes_at=None)
    owing, awaited = still_to_come(terms, now), list_awaited(terms, now)
    closed = replace(record, closes_at=at)
    if rule.when == "all-answered":
        result = None if owing else judge_votes(terms, closed).result
        if owing or (awaited and result is Result.INQUORATE):
            return _build_finding(terms, record, "open", met=False)
        # Without a consensus, the time that is left is needed to hold the vote.
        if result in (Result.UNDETERMINED, Result.NO_CONSENSUS):
            return _build_finding(terms, record, "too-soon", met=False)
        return _build_finding(terms, record, "all-answered", met=True)
    if terms.decision_class(record.decision_class).financial:
        return _build_finding(terms, record, "money", met=False)
    ways: Ways = dict.fromkeys(awaited, (*ANSWERS, None))
    certain = same_result(terms, closed, ways).result not in (None, Result.UNDETERMINED)
    return _build_finding(terms, record, "outcome-certain" if certain else "open", met=certain)


def still_to_come(terms: Terms, record: Record) -> tuple[str, ...]:
    """Return the seats that may vote and have not yet done so, by ballot or by proxy."""
    presiding = find_casting_only(terms, record.presiding)
    return tuple(seat for seat in list_awaited(terms, record) if seat != presiding)


def list_awaited(terms: Terms, record: Record) -> tuple[str, ...]:
    """Return the seats that have yet to respond. A chair who only breaks ties still counts towards the quorum."""
    roll = build_roll(terms, record)
    answered = {ballot.seat for ballot in record.ballots}.union(roll.proxied)
    able = (terms.voters & roll.in_post) - roll.recused - answered
    return tuple(seat.id for seat in terms.seats if seat.id in able)


def _build_finding(terms: Terms, record: Record, why: str, *, met: bool) -> Finding:
    rule = terms.channels[record.channel].early_close
    clause, reading = ("", "") if rule is None else (rule.clause, rule.reading)
    return Finding(code="early-close", clause=clause, met=met, facts={"why": why}, reading=reading)


def open_choices(*, answered: bool) -> tuple[Choice | None, ...]:
    """Return the choices that a seat may have made, or may still make, as seen by someone who cannot see votes."""
    return ANSWERS if answered else (*ANSWERS, None)
