"""The conditions from which quorums and majorities are built: all, any and not, over comparisons of named sets."""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from enum import StrEnum
from fractions import Fraction
from functools import lru_cache
from math import gcd, isqrt
from operator import attrgetter
from typing import NamedTuple

Sets = Mapping[str, frozenset[str]]
"""Countable sets by name. Head sets such as `present` hold seats, and vote sets such as `for` hold voting units."""

HEADS = ("seats", "in_post", "present", "absent", "recused", "vacant")
VOTES = ("for", "against", "abstain", "votes_cast", "responded", "votes_present", "silent", "eligible", "entitled")

SUM = "+"
"""The separator between the names of sets that are counted together, as in `for+abstain`."""

JUST_OVER_HALF = Fraction(5000, 9999)
"""A majority of all members. Of any committee it needs what `more_than: 1/2` does, but no casting vote can meet it."""
_MAX_DIGITS = 4


def set_of(sets: Sets, name: str) -> frozenset[str]:
    """Return the named set, or the union of several if the name joins them with `+`."""
    return sets[name] if SUM not in name else frozenset().union(*(sets[part] for part in name.split(SUM)))


def is_of_heads(name: str) -> bool:
    """Return whether the named set counts heads, as opposed to votes."""
    return name.partition(SUM)[0] in HEADS


STANDING_IN = "standing_in"
"""The name of the set that holds the chair's stand-in. Rules cannot count it by this name."""

QUORUM_STAND_IN = "quorum_stand_in"
"""The same between meetings, where a stand-in counts as the chair only among those present."""

COUNTS_IN = "counts_in:"
"""Followed by an officer's seat, it names the set with the other seat in which they count, if they have two."""

IN_PERSON = "in_person"
"""The name of the set of seats whose own holder is present. Rules count it with the filter `in_person`."""

VOTING = "voting"
"""The name of the set that a quorum's `votes_cast` counts. It leaves out the vote of anyone who is not `present`."""

MAY_VOTE = "may_vote"
"""The name of the set that `VOTING` would be if everyone taking part voted for or against."""


class Op(StrEnum):
    """The operator of a comparison. `at_least` is met at exactly the threshold, and `more_than` only above it."""

    AT_LEAST = "at_least"
    MORE_THAN = "more_than"
    AT_MOST = "at_most"
    FEWER_THAN = "fewer_than"


_LIMIT_OFFSETS = {Op.AT_LEAST: (0, 1), Op.MORE_THAN: (1, 1), Op.AT_MOST: (0, 0), Op.FEWER_THAN: (-1, 0)}
"""The offset of the limit from the threshold rounded down: if the threshold is whole, and if it is not."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Measure:
    """A way to size a set other than by counting each member once.

    `by` is the name of a weight, or "organisation", in which case at most `most` members of each organisation are
    counted.
    """

    by: str
    weights: Mapping[str, int] | None = None
    most: int = 0
    organisations: Mapping[str, str] = field(default_factory=dict)

    def of(self, names: frozenset[str]) -> int:
        """Return the size of a set under this measure."""
        if self.weights is not None:
            return sum(self.weights.get(name, 1) for name in names)
        per_organisation = Counter(self.organisations.get(name, name) for name in names)
        return sum(min(self.most, number) for number in per_organisation.values())


@dataclass(frozen=True, slots=True, kw_only=True)
class Count:
    """A comparison of a set's size with a number, or with an exact share of a base.

    `among` and `base_among` restrict the two sets to certain seats (None means all). With `groups`, the comparison must
    hold in each group of seats (each organisation), against that group's own base. `number` is None while the blank
    that supplies it is unfilled. `root` takes the share of the base's square root, and `down` rounds it down. `table`
    pairs a maximum base size with the number required. `plus` may be negative.
    """

    what: str
    op: Op
    among: frozenset[str] | None = None
    share: Fraction | None = None
    base: str | None = None
    base_among: frozenset[str] | None = None
    plus: int = 0
    number: int | None = None
    blank: str = ""
    groups: Mapping[str, frozenset[str]] | None = None
    offices: tuple[str, ...] = ()
    classes: tuple[str, ...] = ()
    organisations: tuple[str, ...] = ()
    narrowed: bool = False
    measure: Measure | None = None
    base_measure: Measure | None = None
    root: bool = False
    down: bool = False
    table: tuple[tuple[int | None, int], ...] = ()
    clause: str = ""
    reading: str = ""
    in_person: bool = False
    """Whether a seat is present only if its own holder is."""
    is_sum: bool = field(init=False, compare=False)
    """Whether the counted set or the base is a union of several sets."""
    is_whole: bool = field(init=False, compare=False)
    """Whether it counts a single set with no restriction."""
    is_floor: bool = field(init=False, compare=False)
    """Whether it sets a minimum, as opposed to a maximum."""
    top: int = field(init=False, compare=False)
    bottom: int = field(init=False, compare=False)
    """The numerator (`top`) and the denominator of the share."""

    written_share: str = field(init=False, compare=False)
    beyond: tuple[int, int] = field(init=False, compare=False)
    """The offset of the limit from the threshold rounded down: if the threshold is whole, and if it is not."""

    def __post_init__(self) -> None:
        """Precompute the derived fields, so that they are not recomputed for every decision."""
        share = self.share or Fraction(0)
        object.__setattr__(self, "is_sum", SUM in self.what or SUM in (self.base or ""))
        object.__setattr__(self, "is_whole", self.among is None and SUM not in self.what)
        object.__setattr__(self, "is_floor", self.op in {Op.AT_LEAST, Op.MORE_THAN})
        object.__setattr__(self, "beyond", _LIMIT_OFFSETS[self.op])
        object.__setattr__(self, "top", share.numerator)
        object.__setattr__(self, "bottom", share.denominator)
        object.__setattr__(self, "written_share", f"{share.numerator}/{share.denominator}")

    @property
    def weighs(self) -> bool:
        """Whether members are counted by weight, instead of once each."""
        return self.measure is not None and self.measure.weights is not None

    @property
    def counts_organisations(self) -> bool:
        """Whether it counts one person from each organisation, and no one who represents none."""
        if self.measure is None or self.measure.most != 1:
            return False
        if self.among is None or not is_of_heads(self.what):
            return self.what == VOTING
        return self.among <= self.measure.organisations.keys()

    @property
    def counted_set(self) -> str:
        """The name of the set from which members are counted."""
        return IN_PERSON if self.in_person else self.what

    def weigh(self, sets: Sets) -> Weighed:
        """Evaluate the comparison against the sets. `met` is None if it depends on an unfilled blank."""
        counted = sets[self.what] if self.is_whole else self._counted(self.counted_set, sets)
        count = len(counted) if self.measure is None else self.measure.of(counted)
        whole = self._select_base(sets)
        base = None if whole is None else self._measure_base(whole)
        line = self._compute_threshold(base)
        if line is None:
            return Weighed(self, count, base, None, None, None)
        if self.groups is not None:
            return self._weigh_groups(counted, whole, self.groups)
        limit = self._compute_limit(*line)
        return Weighed(self, count, base, line, limit, self._is_met(count, limit))

    def size(self, name: str, sets: Sets) -> int:
        """Return the size of the named set, under this comparison's restriction and measure."""
        counted = self._counted(name, sets)
        return len(counted) if self.measure is None else self.measure.of(counted)

    def _counted(self, name: str, sets: Sets) -> frozenset[str]:
        members = set_of(sets, name)
        return members if self.among is None else members & self._add_stand_in(self.among, sets)

    def _add_stand_in(self, among: frozenset[str], sets: Sets) -> frozenset[str]:
        return self.add_officers(among, sets) | self.standing_in(sets) if self.offices else among

    def add_officers(self, among: frozenset[str], sets: Sets) -> frozenset[str]:
        """If this comparison counts an office, add the seat in which its holder counts."""
        return among.union(*(sets.get(COUNTS_IN + seat, ()) for seat in among)) if self.offices else among

    def standing_in(self, sets: Sets) -> frozenset[str]:
        """Return the seat that stands in for the chair if this comparison counts the chair, or else an empty set."""
        if "chair" not in self.offices or self.in_person:
            return frozenset()
        in_chair = sets.get(STANDING_IN, frozenset())
        return in_chair.union(sets.get(QUORUM_STAND_IN, ())) if self.what == "present" else in_chair

    def holds(self, count: int, base: int | None) -> bool | None:
        """Return whether `count` meets the comparison for a base of this size, or None if a blank is unfilled."""
        line = self._compute_threshold(base)
        return None if line is None else self._is_met(count, self._compute_limit(*line))

    def _weigh_groups(
        self, counted: frozenset[str], whole: frozenset[str] | None, groups: Mapping[str, frozenset[str]]
    ) -> Weighed:
        bases = {name: None if whole is None else self._measure_base(whole & seats) for name, seats in groups.items()}
        lines = {name: self._compute_threshold(base) or (0, 1) for name, base in bases.items()}
        limits = {name: self._compute_limit(*line) for name, line in lines.items()}
        lacking = tuple(name for name, seats in groups.items() if not self._is_met(len(counted & seats), limits[name]))
        hardest = max(limits, key=lambda name: limits[name], default=None)
        return Weighed(
            of=self,
            counted=len(counted),
            base=None if hardest is None else bases[hardest],
            line=(0, 1) if hardest is None else lines[hardest],
            limit=0 if hardest is None else limits[hardest],
            met=not lacking,
            lacking=lacking,
            in_all=sum(limits.values()),
        )

    def _is_met(self, count: int, limit: int) -> bool:
        return count >= limit if self.is_floor else count <= limit

    def _select_base(self, sets: Sets) -> frozenset[str] | None:
        if self.base is None:
            return None
        whole = set_of(sets, self.base) if self.is_sum else sets[self.base]
        return whole if self.base_among is None else whole & self.base_among

    def _measure_base(self, base: frozenset[str]) -> int:
        return len(base) if self.base_measure is None else self.base_measure.of(base)

    def _compute_threshold(self, base: int | None) -> tuple[int, int] | None:
        """Return the unrounded threshold as (numerator, denominator). With `root`, return its square."""
        if self.table:
            size = base or 0
            return next(number for up_to, number in self.table if up_to is None or size <= up_to) + self.plus, 1
        if self.share is None:
            return None if self.number is None else (self.number, 1)
        top, bottom = self.top, self.bottom
        if self.root:
            return top * top * (base or 0), bottom * bottom
        if self.down:
            return top * (base or 0) // bottom + self.plus, 1
        return top * (base or 0) + self.plus * bottom, bottom

    def _compute_limit(self, top: int, bottom: int) -> int:
        """Return the smallest whole number that meets a minimum, or the largest that meets a maximum."""
        below, exact, shift = top // bottom, top % bottom == 0, 0
        if self.root:
            below = isqrt(below)
            exact, shift = below * below * bottom == top, self.plus
        on, off = self.beyond
        return below + shift + (on if exact else off)


class Weighed(NamedTuple):
    """The result of evaluating a comparison.

    `base` is the size of the set that a share is taken of, and `line` is the unrounded threshold as (numerator,
    denominator). `limit` is the smallest whole number that meets the comparison (the largest, for `at_most` and
    `fewer_than`). `lacking` lists the groups in which it fails. `met`, `line` and `limit` are None while a blank is
    unfilled.
    """

    of: Count
    counted: int
    base: int | None
    line: tuple[int, int] | None
    limit: int | None
    met: bool | None
    lacking: tuple[str, ...] = ()
    in_all: int | None = None

    @property
    def needed(self) -> int:
        """The total needed: the limit or, if the comparison applies to each group, the sum of their limits."""
        return (self.limit or 0) if self.in_all is None else self.in_all

    @property
    def is_sum(self) -> bool:
        """Whether this is a plain share of a base, so that the arithmetic can be shown."""
        return self.of.share is not None and self.line is not None and not self.of.root and not self.of.down


@lru_cache(maxsize=1024)
def written(top: int, bottom: int) -> str:
    """Format a fraction as "9" or "8.25", or as "11/3" if it needs more than four decimal places."""
    if top % bottom == 0:
        return str(top // bottom)
    for digits in range(1, _MAX_DIGITS + 1):
        scale = 10**digits
        if top * scale % bottom == 0:
            whole, rest = divmod(top * scale // bottom, scale)
            return f"{whole}.{rest:0{digits}d}"
    common = gcd(top, bottom)
    return f"{top // common}/{bottom // common}"


@dataclass(frozen=True, slots=True)
class AllOf:
    """Every part must hold."""

    parts: tuple[Condition, ...]


@dataclass(frozen=True, slots=True)
class AnyOf:
    """At least one part must hold."""

    parts: tuple[Condition, ...]


@dataclass(frozen=True, slots=True)
class NotOf:
    """The part must not hold."""

    part: Condition


Condition = Count | AllOf | AnyOf | NotOf


class Answer(NamedTuple):
    """The result of a condition, with all its comparisons in order. `met` is None if an unfilled blank decides it."""

    met: bool | None
    weighed: tuple[Weighed, ...]
    deciding: Weighed | None
    """The comparison that gives the number needed: the hardest in an `all`, or the easiest in an `any`."""
    telling: tuple[Weighed, ...]
    """The comparisons that explain the result. If one alternative was met, the unmet ones are left out."""


def weigh(condition: Condition, sets: Sets, what: str, *, narrowed: bool = False) -> Answer:
    """Evaluate a condition. `what` names the set (`present` or `for`) whose required number is reported.

    A comparison that is restricted to some seats (an office or a class), or that uses other weights than the body's,
    supplies that number only if `narrowed` is set. A weighted head count never supplies it.
    """
    if isinstance(condition, Count):
        comparison = condition.weigh(sets)
        gives_number = not condition.narrowed or (narrowed and not condition.weighs)
        fits = condition.what == what and condition.is_floor and gives_number
        alone = (comparison,)
        return Answer(comparison.met, alone, comparison if fits and comparison.limit is not None else None, alone)
    if isinstance(condition, NotOf):
        inner = weigh(condition.part, sets, what, narrowed=narrowed)
        inverted = tuple(
            comparison._replace(met=None if comparison.met is None else not comparison.met)
            for comparison in inner.telling
        )
        return Answer(None if inner.met is None else not inner.met, inner.weighed, None, inverted)
    parts = [weigh(part, sets, what, narrowed=narrowed) for part in condition.parts]
    return all_of(parts) if isinstance(condition, AllOf) else any_of(parts)


def all_of(parts: Sequence[Answer]) -> Answer:
    """Combine the results of conditions that must all hold."""
    if len(parts) == 1:
        return parts[0]
    answers = [part.met for part in parts]
    met = False if False in answers else None if None in answers else True
    floors = [part.deciding for part in parts if part.deciding is not None]
    telling = tuple([comparison for part in parts for comparison in part.telling])
    return Answer(met, _collect_comparisons(parts), max(floors, key=_NEEDED, default=None), telling)


def any_of(parts: Sequence[Answer]) -> Answer:
    """Combine the results of alternative conditions. If any of them has no required number, neither has the whole."""
    answers = [part.met for part in parts]
    met = True if True in answers else None if None in answers else False
    floors = [part.deciding for part in parts if part.deciding is not None]
    easiest = min(floors, key=_NEEDED) if floors and len(floors) == len(parts) else None
    telling = tuple([comparison for part in parts if part.met is met for comparison in part.telling])
    return Answer(met, _collect_comparisons(parts), easiest, telling)


_NEEDED = attrgetter("needed")


def _collect_comparisons(parts: Sequence[Answer]) -> tuple[Weighed, ...]:
    return tuple([comparison for part in parts for comparison in part.weighed])


def counts(condition: Condition) -> Iterator[Count]:
    """Yield every comparison in a condition, in the order in which it is written."""
    if isinstance(condition, Count):
        yield condition
    elif isinstance(condition, NotOf):
        yield from counts(condition.part)
    else:
        for part in condition.parts:
            yield from counts(part)


_OPPOSITE = {
    Op.AT_LEAST: Op.FEWER_THAN,
    Op.MORE_THAN: Op.AT_MOST,
    Op.AT_MOST: Op.MORE_THAN,
    Op.FEWER_THAN: Op.AT_LEAST,
}


def negated(condition: Condition) -> Condition:
    """Return the simplest negation of a condition. For example, "at least three" becomes "fewer than three"."""
    if isinstance(condition, Count):
        return replace(condition, op=_OPPOSITE[condition.op]) if condition.groups is None else NotOf(condition)
    if isinstance(condition, NotOf):
        return condition.part
    parts = tuple(negated(part) for part in condition.parts)
    return AnyOf(parts) if isinstance(condition, AllOf) else AllOf(parts)
