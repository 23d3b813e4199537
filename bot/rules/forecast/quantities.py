"""Quantities of votes and heads, and what conditions ask of them, where only numbers are known and no seats."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, field
from operator import itemgetter

from bot.rules.facts.comparing import Count, Measure
from bot.rules.facts.conditions import AllOf, Condition, NotOf
from bot.rules.facts.sets import SUM, Sets

Values = Sequence[int]
Test = Callable[[Values], bool | None]
Gauge = Callable[[Values], int]


@dataclass(frozen=True, slots=True)
class Quantity:
    """How much there is of a set: of the seats named (None: of all), each by its weight (none: one each)."""

    of: str
    seats: frozenset[str] | None = None
    weights: frozenset[tuple[str, int]] = frozenset()
    weigh: dict[str, int] = field(init=False, compare=False)
    parts: tuple[str, ...] = field(init=False, compare=False)
    """The sets that are counted together."""

    def __post_init__(self) -> None:
        """Weights are compared as they are written, and looked up."""
        object.__setattr__(self, "weigh", dict(self.weights))
        object.__setattr__(self, "parts", tuple(self.of.split(SUM)))

    def adds(self, seat: str, sets: Sets) -> int:
        """What a seat adds to this quantity."""
        if not any(seat in sets[one] for one in self.parts) or (self.seats is not None and seat not in self.seats):
            return 0
        return self.weigh.get(seat, 1)


@dataclass(slots=True)
class Scale:
    """The quantities of which some rules speak, each listed once."""

    names: frozenset[str]
    listed: dict[Quantity, int] = field(default_factory=dict)

    def gauge(self, of: str, among: frozenset[str] | None, measure: Measure | None = None) -> Gauge:
        if measure is None:
            return itemgetter(self._place(Quantity(of, among)))
        if measure.weights is not None:
            return itemgetter(self._place(Quantity(of, among, frozenset(measure.weights.items()))))
        homes: dict[str, set[str]] = {}
        for name in self.names if among is None else among:
            homes.setdefault(measure.organisations.get(name, name), set()).add(name)
        places, most = [self._place(Quantity(of, frozenset(home))) for home in homes.values()], measure.most
        return lambda values: sum(min(most, values[place]) for place in places)

    def _place(self, one: Quantity) -> int:
        return self.listed.setdefault(one, len(self.listed))

    def test(self, condition: Condition) -> Test:
        if isinstance(condition, Count):
            return self._count(condition)
        if isinstance(condition, NotOf):
            return _opposite(self.test(condition.part))
        tests = [self.test(part) for part in condition.parts]
        return every(tests) if isinstance(condition, AllOf) else _some(tests)

    def _count(self, one: Count) -> Test:
        if one.groups is not None:
            parts = [self._pair(one, seats) for seats in one.groups.values()]
            return every([_compared(one, *pair) for pair in parts])
        base = None if one.base is None else self.gauge(one.base, one.base_among, one.base_measure)
        return _compared(one, self.gauge(one.what, one.among, one.measure), base)

    def _pair(self, one: Count, seats: frozenset[str]) -> tuple[Gauge, Gauge | None]:
        own = seats if one.among is None else seats & one.among
        whole = seats if one.base_among is None else seats & one.base_among
        return self.gauge(one.what, own), None if one.base is None else self.gauge(one.base, whole, one.base_measure)


def _compared(one: Count, counted: Gauge, base: Gauge | None) -> Test:
    if base is None:
        return lambda values: one.holds(counted(values), None)
    return lambda values: one.holds(counted(values), base(values))


def _opposite(test: Test) -> Test:
    def answer(values: Values) -> bool | None:
        met = test(values)
        return None if met is None else not met

    return answer


def every(tests: Iterable[Test]) -> Test:
    whole = tuple(tests)

    def answer(values: Values) -> bool | None:
        answers = [test(values) for test in whole]
        return False if False in answers else None if None in answers else True

    return answer


def _some(tests: Iterable[Test]) -> Test:
    whole = tuple(tests)

    def answer(values: Values) -> bool | None:
        answers = [test(values) for test in whole]
        return True if True in answers else None if None in answers else False

    return answer
