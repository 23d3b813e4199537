"""Generates the voting patterns with which the linter tries out a set of terms."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, fields, is_dataclass
from datetime import UTC, datetime, timedelta
from enum import IntEnum
from functools import lru_cache
from itertools import groupby, product
from math import comb, prod

from bot.rules.engine.decide import judge_votes
from bot.rules.facts.findings import Outcome
from bot.rules.facts.record import Ballot, Channel, Choice, Record
from bot.rules.schema.basics import MAX_SEATS
from bot.rules.terms.parts import Terms
from bot.rules.terms.seats import Seat

MAX_TRIALS = 1200
"""If a trial has more voting patterns than this, only those near a threshold are tried."""
LARGE = 14
"""A body with more seats than this is tried in fewer seat orders, and with fewer head counts."""
_SKIPPED_FIELDS = frozenset({"seats", "seat_by_id", "places", "source_bytes", "clauses", "words"})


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
