"""Generate the voting patterns that try out a set of terms, and judge thousands with a few calls to the engine."""

from collections.abc import Callable, Hashable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, fields, is_dataclass
from datetime import UTC, datetime, timedelta
from enum import IntEnum
from functools import cache, cached_property, lru_cache
from itertools import chain, groupby, product
from math import comb, prod
from operator import itemgetter
from struct import Struct
from typing import NamedTuple

from bot.rules.decision.franchise import build_roll, build_sets
from bot.rules.decision.quorum import list_comparisons
from bot.rules.decision.rights import NO_RIGHT
from bot.rules.decision.tie import (
    add_casting_vote,
    list_sets_with_casting_vote,
    select_tie_comparisons,
    with_one_more_vote,
)
from bot.rules.engine.decide import judge_votes
from bot.rules.facts.conditions import HEADS, IN_PERSON, VOTES, VOTING, Count, Sets, counts
from bot.rules.facts.findings import Outcome, Result
from bot.rules.facts.record import Ballot, Channel, Choice, Record
from bot.rules.schema.basics import MAX_SEATS
from bot.rules.terms.parts import Seat, Terms, as_for

MAX_TRIALS = 1200
"""If a trial has more voting patterns than this, only those near a threshold are tried."""
LARGE = 14
"""A body with more seats than this is tried in fewer seat orders, and with fewer head counts."""
_SKIPPED_FIELDS = frozenset({"seats", "seat_by_id", "places", "source_bytes", "clauses", "words"})

_BALLOTS = "ballots"
"""Key of an extra set: the seats whose ballot would reopen a decision that the plan had settled."""


class Stance(IntEnum):
    """What a member does: vote for, vote against, attend without voting either way, or stay away."""

    FOR = 0
    AGAINST = 1
    THERE = 2
    AWAY = 3


Counts = tuple[int, int, int]
"""How many of a group vote for, vote against, and attend without doing either. The rest are away."""
State = tuple[Counts, ...]
"""A voting pattern: the counts of each group."""


@dataclass(frozen=True, slots=True)
class Trial:
    """Simulated votes on one class of decision in one channel.

    `groups` holds the seats in interchangeable groups, and `known` caches the engine's outcomes.
    """

    terms: Terms
    decision_class: str
    channel: Channel
    groups: tuple[tuple[str, ...], ...]
    known: dict[State, Outcome]

    def outcome(self, state: State) -> Outcome:
        """Return the engine's outcome for a voting pattern."""
        if state not in self.known:
            self.known[state] = judge_votes(self.terms, self.record(state))
        return self.known[state]

    def record(self, state: State) -> Record:
        """Build the record of a voting pattern. It is signed and ratified, so only the vote affects the result."""
        present: set[str] = set()
        ballots: list[Ballot] = []
        voters = self.terms.voters
        for seats, numbers in zip(self.groups, state, strict=True):
            if not any(numbers):
                continue
            present.update(seats[: sum(numbers)])
            start = 0
            for choice, number in zip(_CHOICES, numbers, strict=True):
                if choice is not Choice.ABSTAIN or self.channel is not Channel.MEETING:
                    ballots += [_make_ballot(seat, choice) for seat in seats[start : start + number] if seat in voters]
                start += number
        silence = self.terms.classes[self.decision_class].silence
        return Record(
            decision_class=self.decision_class,
            channel=self.channel,
            present=frozenset(present) if self.channel is Channel.MEETING else frozenset(),
            presiding=self.terms.chair if self.terms.chair in present else None,
            ballots=tuple(ballots),
            signed=True,
            ratified=True,
            vote_called=self.channel is Channel.REMOTE,  # otherwise no one is asked to vote on planned spending
            opened_at=None if silence is None else _OPENED_AT,
            closes_at=None if silence is None else _OPENED_AT + timedelta(days=silence.after_days),
        )

    @property
    def everybody_for(self) -> State:
        """The state in which everyone attends and every voter is in favour."""
        return self.all_in({seat: Stance.FOR for seats in self.groups for seat in seats})

    def all_in(self, stances: Mapping[str, Stance]) -> State:
        """Build a state from each seat's stance. Unlisted seats are away, and a seat without a vote can only attend."""
        state = []
        for seats in self.groups:
            votes = seats[0] in self.terms.voters
            counts = [0, 0, 0]
            for seat in seats:
                stance = stances.get(seat, Stance.AWAY)
                if stance is not Stance.AWAY:
                    counts[stance if votes else Stance.THERE] += 1
            state.append((counts[0], counts[1], counts[2]))
        return tuple(state)

    def moved(self, state: State, group: int, to: Stance, away: Stance = Stance.AWAY) -> State | None:
        """Return the state after one member of a group changes from `away` to `to`; None if no member can."""
        counts = list(state[group])
        if away is Stance.AWAY:
            if sum(counts) >= len(self.groups[group]):
                return None
        elif counts[away] == 0:
            return None
        else:
            counts[away] -= 1
        counts[to] += 1
        return (*state[:group], (counts[0], counts[1], counts[2]), *state[group + 1 :])

    @property
    def movers(self) -> tuple[int, ...]:
        """The groups in which a change of stance is tried: all, or a sample that includes those who may preside."""
        indexes = range(len(self.groups))
        if len(indexes) <= _MAX_MOVERS:
            return tuple(indexes)
        may_preside = set(self.terms.may_preside)
        presiding = (i for i in indexes if not may_preside.isdisjoint(self.groups[i]))
        spread = (i * (len(indexes) - 1) // (_MAX_MOVERS // 2) for i in range(_MAX_MOVERS // 2 + 1))
        return tuple(sorted({*presiding, *spread}))

    def voting(self, group: int) -> bool:
        """Return whether a group's seats have a vote."""
        return self.groups[group][0] in self.terms.voters

    def states(self) -> tuple[State, ...]:
        """Return every voting pattern, or only those near thresholds if there are too many, smallest first."""
        free_choices = (2 if self.voting(i) else 1 for i in range(len(self.groups)))
        total = prod(comb(len(seats) + free, free) for seats, free in zip(self.groups, free_choices, strict=True))
        states = self._list_all_states() if total <= MAX_TRIALS else self._list_corner_states()
        return tuple(sorted(set(states), key=lambda state: (sum(map(sum, state)), state)))

    def _list_all_states(self) -> Iterator[State]:
        yield from product(
            *(tuple(_list_splits(len(seats), votes=self.voting(i))) for i, seats in enumerate(self.groups))
        )

    def _list_corner_states(self) -> Iterator[State]:
        """Yield patterns whose totals for and against are near a threshold, filling the seats in several orders."""
        seats = [seat for group in self.groups for seat in group]
        unanimous = self.outcome(self.everybody_for)
        numbers = _list_turning_points(len(seats), unanimous)
        voting = [self.voting(group) for group in range(len(self.groups))]
        group_of = {seat: index for index, group in enumerate(self.groups) for seat in group}
        splits = [
            (votes_for, votes_for + against)
            for votes_for in numbers
            for against in {*numbers, *(number - votes_for for number in numbers)}
            if 0 <= against <= len(seats) - votes_for
        ]
        lengths = {length for split in splits for length in split}
        for order in _list_seat_orders(seats, self.terms):
            runs = [(group, len(list(run))) for group, run in groupby(order, group_of.__getitem__)]
            first = {length: _count_first(runs, length, len(self.groups)) for length in lengths}
            for votes_for, attending in splits:
                by_group = zip(voting, first[votes_for], first[attending], strict=True)
                yield tuple([(ayes, there - ayes, 0) if votes else (0, 0, there) for votes, ayes, there in by_group])


def _count_first(runs: list[tuple[int, int]], length: int, groups: int) -> list[int]:
    """Count, by group, the first `length` seats of an order that is given as runs of (group, number of seats)."""
    counts = [0] * groups
    for group, size in runs:
        taken = min(length, size)
        counts[group] += taken
        length -= taken
    return counts


@lru_cache(maxsize=3 * MAX_SEATS)
def _make_ballot(seat: str, choice: Choice) -> Ballot:
    return Ballot(seat=seat, choice=choice)


_OPENED_AT = datetime(2001, 1, 1, tzinfo=UTC)
"""An arbitrary opening time, needed for decisions in which silence counts as assent."""
_MAX_MOVERS = 12
_CHOICES = (Choice.FOR, Choice.AGAINST, Choice.ABSTAIN)


def trials(terms: Terms) -> Iterator[Trial]:
    """Yield a trial for each class of decision in each channel in which members vote on it."""
    groups = alike(terms)
    for name in terms.classes:
        for channel, settings in terms.channels.items():
            if settings.allowed and not settings.alone and terms.classes[name].taken_in(channel):
                yield Trial(terms, name, channel, groups, {})


_FIELDS_UNRELATED_TO_VOTES = frozenset({"meetings", "duties", "contractors"})


def alike(terms: Terms) -> tuple[tuple[str, ...], ...]:
    """Group the seats that the terms treat identically."""
    mentions: dict[str, set[str]] = {seat.id: set() for seat in terms.seats}
    for key, part in _list_children(terms):
        if key not in _FIELDS_UNRELATED_TO_VOTES:
            _collect_mentions(part, key, mentions)
    groups: dict[tuple[object, ...], list[str]] = {}
    for seat in terms.seats:
        groups.setdefault((_describe_seat(seat), frozenset(mentions[seat.id])), []).append(seat.id)
    return tuple(tuple(group) for group in groups.values())


def _describe_seat(seat: Seat) -> tuple[str, ...]:
    """Return a seat's attributes, apart from its ID and title."""
    return tuple(repr(getattr(seat, field.name)) for field in fields(seat) if field.name not in {"id", "title"})


def _collect_mentions(part: object, path: str, mentions: dict[str, set[str]]) -> None:
    """Add to `mentions` the path of each place in this part of the terms that names a seat."""
    if isinstance(part, str):
        if part in mentions:
            mentions[part].add(path)
        return
    for key, child in _list_children(part):
        if key in mentions:
            mentions[key].add(f"{path}={child!r}")
        # Look inside even then: the key may be a class or a field that only shares its name with a seat.
        _collect_mentions(child, f"{path}.{key}", mentions)


def _list_children(part: object) -> Iterator[tuple[str, object]]:
    """Yield the children of a part of the terms, by key. Names in a list share an empty key, as order is irrelevant."""
    if isinstance(part, Mapping):
        yield from ((str(key), child) for key, child in part.items())
    elif isinstance(part, tuple | frozenset):
        yield from (("" if isinstance(child, str) else str(index), child) for index, child in enumerate(part))
    else:
        names = [child.name for child in fields(part)] if is_dataclass(part) else list(getattr(part, "__dict__", ()))
        yield from ((name, getattr(part, name)) for name in names if name not in _SKIPPED_FIELDS)


def _list_splits(size: int, *, votes: bool) -> Iterator[Counts]:
    """Yield every way a group can divide: for, against or away if it votes, and otherwise present or away."""
    if not votes:
        yield from ((0, 0, there) for there in range(size + 1))
        return
    for votes_for in range(size + 1):
        yield from ((votes_for, against, 0) for against in range(size - votes_for + 1))


def _list_turning_points(size: int, unanimous: Outcome) -> Sequence[int]:
    """Return the numbers of members, present or in favour, that are at or next to a likely threshold.

    `unanimous` is the outcome when everyone is for. It supplies the quorum and the number of votes needed.
    """
    thresholds = {0, 1, 2, size // 3, size // 2, size - 1, size, unanimous.quorum or 0, unanimous.needed or 0}
    if size <= LARGE:
        thresholds.update(range(size + 1))
    around = {threshold + step for threshold in thresholds for step in (-1, 0, 1)}
    return sorted(number for number in around if 0 <= number <= size)


def _list_seat_orders(seats: list[str], terms: Terms) -> Iterator[list[str]]:
    """Yield orders in which to fill the seats, with those who may preside first or last."""
    may_preside = set(terms.may_preside)
    presiding = [seat for seat in seats if seat in may_preside]
    rest = [seat for seat in seats if seat not in may_preside]
    yield presiding + rest
    yield rest + presiding
    if len(seats) <= LARGE:
        yield rest[::-1] + presiding
        yield rest[::2] + rest[1::2] + presiding


# Judges thousands of voting patterns with a few calls to the engine.
# Most patterns end the same way for the same reason: they are on the same side of every threshold. The list of those
# sides is a pattern's *signature*. The engine decides the first pattern with each signature, and the others reuse its
# verdict. A signature is computed from a *tally*, the numbers that the rules compare. Tallies add up seat by seat, or
# organisation by organisation, so the cost of a pattern depends on the number of groups and not of members.
# If the engine's result comes to depend on another fact about the votes, that fact must be added to `_Scale`.
# `tests/rules/written/test_verdicts.py` compares these verdicts with the engine's.


_ABSENT: Counts = (0, 0, 0)


class Verdict(NamedTuple):
    """The parts of an outcome that all patterns with the same signature share."""

    result: Result
    quorate: bool | None
    more_for_than_against: bool


class Pattern(NamedTuple):
    """One way of voting, with its tally and its verdict."""

    state: State
    tally: int
    verdict: Verdict


class Judge:
    """Gives the verdict on any voting pattern of one trial."""

    def __init__(self, trial: Trial) -> None:
        self.trial = trial
        self._terms = as_for(trial.terms, trial.decision_class)
        self._nobody = (_ABSENT,) * len(trial.groups)
        self._scale = _Scale(self._terms, trial.record(self._nobody))
        self._empty_sets = self._build_sets(self._nobody)
        self._empty_tally = self._scale.tally(self._empty_sets)
        self._by_tally: dict[int, Verdict] = {}
        self._by_signature: dict[Hashable, Verdict] = {}

        blocks = [] if self._scale.adds_up_by_seat else _link_by_organisation(trial)
        self._parts = [self._make_block_part(block) for block in blocks]
        self._part_of = {group: part for block, part in zip(blocks, self._parts, strict=True) for group in block}
        for group in range(len(trial.groups)):
            if group not in self._part_of:
                self._part_of[group] = self._make_group_part(group)
                self._parts.append(self._part_of[group])

    def assess(self, state: State) -> Pattern:
        """Tally a state and give its verdict."""
        tally = self._empty_tally + sum([part(state) for part in self._parts])
        return Pattern(state, tally, self._find_verdict(state, tally))

    def assess_move(self, before: Pattern, group: int, after: State) -> Verdict:
        """Give the verdict on a state that differs from `before` in one group only."""
        part = self._part_of[group]
        return self._find_verdict(after, before.tally - part(before.state) + part(after))

    def _find_verdict(self, state: State, tally: int) -> Verdict:
        verdict = self._by_tally.get(tally)
        if verdict is None:
            signature = self._scale.sign(tally)
            verdict = self._by_signature.get(signature)
            if verdict is None:
                outcome = self.trial.outcome(state)
                verdict = Verdict(outcome.result, outcome.quorate, outcome.votes_for > outcome.votes_against)
            self._by_tally[tally] = self._by_signature[signature] = verdict
        return verdict

    def _build_sets(self, state: State) -> Sets:
        """Ask the engine who is present and whose vote counts in this state."""
        record = self.trial.record(state)
        roll = build_roll(self._terms, record, record.closes_at)
        sets = build_sets(self._terms, roll)
        ballots = frozenset([ballot.seat for ballot in record.ballots if roll.refused.get(ballot.seat) not in NO_RIGHT])
        return {name: sets[name] for name in (*HEADS, *VOTES, IN_PERSON, VOTING)} | {_BALLOTS: ballots}

    @cached_property
    def _unanimous_sets(self) -> list[Sets]:
        """The sets when everyone votes for, when everyone votes against, and when everyone only attends."""
        seats = self._terms.seat_ids
        stances = (Stance.FOR, Stance.AGAINST, Stance.THERE)
        return [self._build_sets(self.trial.all_in(dict.fromkeys(seats, stance))) for stance in stances]

    def _make_group_part(self, group: int) -> Callable[[State], int]:
        """Return a function that gives what a group adds to the tally, if each of its members adds the same."""
        seat = frozenset(self.trial.groups[group][:1])
        absent, *attending = (
            self._scale.tally({name: members & seat for name, members in sets.items()})
            for sets in (self._empty_sets, *self._unanimous_sets)
        )
        per_for, per_against, per_attendee = (tally - absent for tally in attending)

        def tally_group(state: State) -> int:
            votes_for, against, attendees = state[group]
            return votes_for * per_for + against * per_against + attendees * per_attendee

        return tally_group

    def _make_block_part(self, block: list[int]) -> Callable[[State], int]:
        """Return a function that gives what some groups add to the tally, if they can only be counted together."""
        select = itemgetter(*block)
        tallies: dict[Hashable, int] = {}

        def tally_block(state: State) -> int:
            key = select(state)
            if key not in tallies:
                alone = list(self._nobody)
                for group in block:
                    alone[group] = state[group]
                tallies[key] = self._scale.tally(self._build_sets(tuple(alone))) - self._empty_tally
            return tallies[key]

        return tally_block


class _Scale:
    """Reads the numbers that one trial's rules compare, and turns them into a signature.

    A tally packs its numbers into one integer, 64 bits each, so that adding two tallies is a single addition. The
    largest number is the total weight of the largest body, which needs 43 bits.
    """

    def __init__(self, terms: Terms, record: Record) -> None:
        kind = terms.classes[record.decision_class]
        fallback = terms.quorum_of(kind, record.channel).fallback
        rules = (kind.vote_in(record.channel), fallback.vote if fallback else None)
        votes = [rule.condition for rule in rules if rule is not None]
        ties_matter = terms.tie.casting_vote or terms.tie.otherwise != "lost"
        tied_votes = votes if ties_matter else []

        self._terms = terms
        self._is_planned = kind.ratification_only
        self._comparisons = list(list_comparisons(terms, record))
        self._tie_sides = [count for vote in tied_votes for count in select_tie_comparisons(vote)]
        self._tie_breaks = [
            count for vote in tied_votes for count in counts(add_casting_vote(terms, vote, terms.chair))
        ]
        self._refusals = [count for vote in votes for count in counts(vote)] if terms.failure is not None else []
        compared = (self._comparisons, self._refusals, self._tie_sides, self._tie_breaks)
        self._layout = Struct(f"<{2 * (2 + sum(map(len, compared)))}Q")
        self._refusal_tests = [_make_test(count) for count in self._refusals]
        self._tests = [_make_test(count) for count in self._comparisons]
        self._tie_tests = [_make_test(count) for count in self._tie_breaks]
        self.adds_up_by_seat = terms.ballots.unit != "organisation" and not any(
            map(_counts_organisations, self._comparisons)
        )

    def tally(self, sets: Sets) -> int:
        """Read the numbers from the sets, in pairs, in the order in which `sign` takes them."""
        pairs = [
            (len(sets[_BALLOTS]), len(sets["for"])),
            *(_read_comparison(count, sets) for count in self._comparisons),
            *(_read_comparison(count, _as_refusal(sets)) for count in self._refusals),
            (self._terms.weight_of(sets["for"]), self._terms.weight_of(sets["against"])),
            *((count.size("for", sets), count.size("against", sets)) for count in self._tie_sides),
        ]
        if self._tie_breaks:
            with_casting_vote = with_one_more_vote(sets, list_sets_with_casting_vote(self._terms))
            pairs += [_read_comparison(count, with_casting_vote) for count in self._tie_breaks]
        return int.from_bytes(self._layout.pack(*chain.from_iterable(pairs)), "little")

    def sign(self, tally: int) -> Hashable:
        """Return every yes-or-no fact about a tally on which the verdict can depend."""
        take = iter(self._layout.unpack(tally.to_bytes(self._layout.size, "little"))).__next__
        signature: list[bool | None] = [take() > 0, take() > 0]
        signature += [test(take(), take()) for test in self._tests]
        signature += [test(take(), take()) for test in self._refusal_tests]
        votes_for, against = take(), take()
        signature += [votes_for > against, (self._is_planned or bool(self._refusals)) and against > 0]
        if self._tie_breaks:
            sides = [(votes_for, against), *[(take(), take()) for _ in self._tie_sides]]
            if any(left == right > 0 for left, right in sides):
                signature += [fact for left, right in sides for fact in (left == right, left > 0)]
                signature += [test(take(), take()) for test in self._tie_tests]
        return tuple(signature)


def _as_refusal(sets: Sets) -> Sets:
    """Count the votes against as votes for, which is how a unanimous refusal is tested."""
    return {**sets, "for": sets["against"], "against": frozenset()}


def _read_comparison(count: Count, sets: Sets) -> tuple[int, int]:
    """Return the count and its base or, for a rule about each organisation, how many organisations fall short."""
    weighed = count.weigh(sets)
    return (weighed.counted, weighed.base or 0) if count.groups is None else (len(weighed.lacking), 0)


def _make_test(count: Count) -> Callable[[int, int], bool | None]:
    """Return a function that says whether the two numbers from `_read_comparison` meet the comparison."""
    return cache(count.holds) if count.groups is None else lambda falling_short, _: falling_short == 0


def _counts_organisations(count: Count) -> bool:
    measures = (count.measure, count.base_measure)
    return count.groups is not None or any(measure is not None and measure.weights is None for measure in measures)


def _link_by_organisation(trial: Trial) -> list[list[int]]:
    """Gather the groups that share an organisation into blocks. A joint post links its organisations."""
    blocks: list[tuple[set[str], list[int]]] = []
    for group, names in enumerate(_list_organisations(trial.terms, trial.groups)):
        if names:
            members = [group]
            for block in [block for block in blocks if not names.isdisjoint(block[0])]:
                blocks.remove(block)
                names.update(block[0])
                members += block[1]
            blocks.append((names, members))
    return [members for _, members in blocks]


def _list_organisations(terms: Terms, groups: Iterable[tuple[str, ...]]) -> Iterator[set[str]]:
    """Yield each group's organisations, including any with the ID of one of its seats: sets hold both by name."""
    known = {name for seat in terms.seats for name in seat.organisations}
    for seats in groups:
        yield known.intersection(seats).union(terms.seat_by_id[seats[0]].organisations)
