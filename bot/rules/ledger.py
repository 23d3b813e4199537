"""Turn the facts about a proposal and its replacements into ledger lines. Every sum that is shown comes from here.

A commitment counts the larger of two sums: the cost of the decision in force, and what has already been spent. When
spending that was allowed to start is stopped or reduced, all of it counts as spent until someone says how much was.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from enum import IntEnum, StrEnum
from itertools import groupby
from operator import attrgetter
from typing import NamedTuple


class State(StrEnum):
    """Whether a carried decision is in force, and if not, why not."""

    IN_FORCE = "in-force"
    AWAITING_SIGNATURE = "awaiting-signature"
    DECLINED = "declined"
    REPLACED = "replaced"
    RESCINDED = "rescinded"
    NOT_RATIFIED = "not-ratified"
    WITHDRAWN = "withdrawn"
    FALLEN = "fallen"
    """A correction, or a new vote on a disputed result, has left it not carried."""

    @property
    def is_in_force(self) -> bool:
        return self in (State.IN_FORCE, State.AWAITING_SIGNATURE)


class Signing(NamedTuple):
    """A signatory's answer, or the end of the time for a veto."""

    at: datetime
    signed: bool


class Stop(NamedTuple):
    at: datetime
    state: State


class Sum(NamedTuple):
    at: datetime
    pence: int


@dataclass(frozen=True, slots=True, kw_only=True)
class Version:
    """One decision on a proposal that is carried, or was until it was corrected."""

    decision: str
    carried_at: datetime | None
    """None if it is no longer carried."""
    cost: int | None
    """In pence. It is 0 for spending of an unknown amount, and None if the decision involves no spending."""
    budget: str = ""
    replaces: frozenset[str] = frozenset()
    """The earlier versions that it takes the place of."""
    rescinds: bool = False
    needs_signature: bool = False
    signings: tuple[Signing, ...] = ()
    stop: Stop | None = None
    corrections: tuple[Sum, ...] = ()
    """When each correction was applied, with the cost that could be spent until then."""
    spent: Sum | None = None
    """The amount that was recorded on this decision as already spent under the whole commitment."""
    lacks_cost: bool = False
    """Its cost was not stated, so it allows no spending even while it is in force."""

    @property
    def is_answer_to_correction(self) -> bool:
        """Whether `spent` was recorded after a correction, and no stop came between them."""
        if self.spent is None:
            return False
        answered_at = self.spent.at
        earlier = [row.at for row in self.corrections if row.at <= answered_at]
        return any(self.stop is None or not at < self.stop.at <= answered_at for at in earlier)


@dataclass(frozen=True, slots=True, kw_only=True)
class Line:
    """`pence` is how much counts against `budget` under this decision."""

    decision: str
    state: State
    pence: int
    budget: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Question:
    """The question of how much was spent, while it has no answer."""

    asked_at: datetime
    held: int
    """The pence that count as spent until the answer."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Account:
    """One commitment: a line for each of its spending decisions, oldest first."""

    lines: tuple[Line, ...]
    versions: frozenset[str]
    last_ended: str | None
    """The last decision that was stopped, replaced by less or corrected to less, which any question is about."""
    spender: str
    """The decision under which money that was already spent is listed."""
    question: Question | None
    spent: int | None
    """The latest answer, or None if there is none or the question has been asked again."""
    most: int
    """The most that can have been spent, or 0 if no amount was ever named."""
    answers: tuple[tuple[str, Sum], ...] = ()
    """Each decision on which an amount was recorded as spent, with that amount, oldest first. The last one counts."""

    @property
    def pence(self) -> int:
        return sum(line.pence for line in self.lines)


def build_ledger(versions: Sequence[Version], until: datetime | None = None) -> tuple[Account, ...]:
    """Return the commitments that these versions make, now or at `until`. They must be in the order of closing."""
    accounts = (_replay(group, until) for group in _group_versions(versions, until))
    return tuple(account for account in accounts if account is not None)


def restate(version: Version, until: datetime) -> Version:
    """Return a version that had closed by `until`, with what followed from its later corrections brought back to then.

    A past balance has the corrected result. Without this, it would leave out what was spent under the mistaken one.
    """
    stop, spent = version.stop, version.spent
    corrections = [row for row in version.corrections if stop is None or stop.at <= until or row.at < stop.at]
    if version.is_answer_to_correction and spent is not None and len(corrections) == len(version.corrections):
        # A correction after the answer asks the question again, so it must still come later.
        unanswered = [row for row in corrections if row.at > spent.at]
        corrections = unanswered or corrections
        spent = spent._replace(at=min(spent.at, until - timedelta.resolution if unanswered else until))
    return replace(version, corrections=tuple(row._replace(at=min(row.at, until)) for row in corrections), spent=spent)


def _group_versions(versions: Sequence[Version], until: datetime | None) -> list[list[Version]]:
    groups: list[list[Version]] = []
    for version in versions:
        replaces = version.replaces if version.carried_at is None or _is_by(version.carried_at, until) else frozenset()
        joined = [group for group in groups if any(earlier.decision in replaces for earlier in group)]
        members = {earlier.decision for group in joined for earlier in group} | {version.decision}
        groups = [group for group in groups if group not in joined]
        groups.append([member for member in versions if member.decision in members])
    return groups


def _is_by(moment: datetime, until: datetime | None) -> bool:
    return until is None or moment <= until


class _Kind(IntEnum):
    """The kinds of event, in the order in which they apply to one version at one moment."""

    CARRIED = 0
    CORRECTED = 1
    SIGNING = 2
    STOPPED = 3
    ANSWERED = 4


class _Event(NamedTuple):
    at: datetime
    version: int
    kind: _Kind
    number: int = 0
    """Which of the version's signings or corrections it is."""


def _list_events(versions: Sequence[Version]) -> Iterator[_Event]:
    for index, version in enumerate(versions):
        if version.carried_at is not None:
            yield _Event(version.carried_at, index, _Kind.CARRIED)
        for number, correction in enumerate(version.corrections):
            yield _Event(correction.at, index, _Kind.CORRECTED, number)
        for number, signing in enumerate(version.signings):
            yield _Event(signing.at, index, _Kind.SIGNING, number)
        if version.stop is not None:
            yield _Event(version.stop.at, index, _Kind.STOPPED)
        if version.spent is not None:
            yield _Event(version.spent.at, index, _Kind.ANSWERED)


@dataclass(slots=True)
class _Replay:
    """One commitment, as its events are applied in order."""

    versions: Sequence[Version]
    own: dict[str, State] = field(default_factory=dict)
    """The state of each version so far, without regard to replacements."""
    declined: set[str] = field(default_factory=set)
    states: dict[str, State] = field(default_factory=dict)
    ended_at: dict[str, datetime] = field(default_factory=dict)
    allowed: dict[str, int] = field(default_factory=dict)
    """The most that each version has ever allowed to be spent."""
    unaccounted: set[str] = field(default_factory=set)
    """The versions that have allowed spending since the last answer."""
    peak: int = 0
    """The most that has been allowed at one time since the last answer."""
    most: int = 0
    spent: int | None = None
    answers: list[tuple[str, Sum]] = field(default_factory=list)

    def apply(self, at: datetime, events: Iterable[_Event]) -> None:
        """Apply the events of one moment. A decision that begins and ends in that moment allows nothing."""
        for event in events:
            self._apply_event(event)
        before, self.states = self.states, {name: self._find_state(name) for name in self.own}
        ended = (name for name, state in self.states.items() if not state.is_in_force)
        self.ended_at.update({name: at for name in ended if name in before and before[name].is_in_force})
        unstated = {version.decision for version in self.versions if version.lacks_cost}
        self._allow({name: cost for name, cost in self.map_costs(State.IN_FORCE).items() if name not in unstated})

    def _apply_event(self, event: _Event) -> None:
        version = self.versions[event.version]
        name = version.decision
        match event.kind:
            case _Kind.CARRIED:
                self.own[name] = State.AWAITING_SIGNATURE if version.needs_signature else State.IN_FORCE
            case _Kind.CORRECTED:
                self.own.setdefault(name, State.FALLEN)
                self.ended_at[name] = event.at
                self._allow({name: version.corrections[event.number].pence})
            case _Kind.SIGNING:
                self._sign(name, signed=version.signings[event.number].signed)
            case _Kind.STOPPED if version.stop is not None and name in self.own:
                self.own[name] = version.stop.state
                self.ended_at[name] = event.at
            case _Kind.ANSWERED if version.spent is not None:
                self.spent, self.peak, self.unaccounted = version.spent.pence, 0, set()
                self.answers.append((name, version.spent))

    def _sign(self, name: str, *, signed: bool) -> None:
        if self.own.get(name) in (State.IN_FORCE, State.AWAITING_SIGNATURE, State.DECLINED):
            self.own[name] = State.IN_FORCE if signed else State.DECLINED
            self.declined = self.declined - {name} if signed else self.declined | {name}

    def _allow(self, costs: dict[str, int]) -> None:
        self.peak = max(self.peak, sum(costs.values()))
        self.most = max(self.most, self.peak)
        self.unaccounted.update(costs)
        self.allowed.update({name: max(cost, self.allowed.get(name, 0)) for name, cost in costs.items()})

    def _find_state(self, name: str) -> State:
        own = self.own[name]
        later = [version for version in self.versions if name in version.replaces and self._takes_effect(version)]
        if not later or not (own.is_in_force or own is State.DECLINED):
            return own
        return State.RESCINDED if later[0].rescinds else State.REPLACED

    def _takes_effect(self, version: Version) -> bool:
        """Return whether a version has ended what it replaces. A refusal to ratify it revives nothing."""
        own = self.own.get(version.decision)
        return (
            own is not None and version.decision not in self.declined and (own.is_in_force or own is State.NOT_RATIFIED)
        )

    def map_costs(self, *states: State) -> dict[str, int]:
        return {
            version.decision: version.cost
            for version in self.versions
            if version.cost is not None and self.states.get(version.decision) in states
        }


def _replay(versions: Sequence[Version], until: datetime | None) -> Account | None:
    replay = _Replay(versions)
    for at, events in groupby(sorted(_list_events(versions)), key=attrgetter("at")):
        if _is_by(at, until):
            replay.apply(at, events)
    listed = [row for row in versions if row.decision in replay.states and (row.cost is not None or row.corrections)]
    if not listed:
        return None
    in_force = replay.map_costs(State.IN_FORCE, State.AWAITING_SIGNATURE)
    cost, held = sum(in_force.values()), max(replay.peak, replay.spent or 0)
    ended = [
        name
        for name in (version.decision for version in reversed(listed))
        if name in replay.ended_at and (name not in in_force or replay.allowed.get(name, 0) > in_force[name])
    ]
    last_ended = max(ended, key=replay.ended_at.__getitem__, default=None)
    is_asked = not replay.unaccounted.isdisjoint(ended) and (replay.peak > cost or not in_force)
    spender = _choose_spender(replay, listed, held, is_asked=is_asked)
    return Account(
        lines=tuple(_build_lines(replay, listed, in_force, spender, max(0, held - cost))),
        versions=frozenset(replay.states),
        last_ended=last_ended,
        spender=spender.decision,
        question=Question(asked_at=replay.ended_at[last_ended], held=held) if is_asked and last_ended else None,
        spent=None if is_asked else replay.spent,
        most=max(replay.most, held, *(version.cost or 0 for version in listed)),
        answers=tuple(replay.answers),
    )


def _choose_spender(replay: _Replay, listed: Sequence[Version], held: int, *, is_asked: bool) -> Version:
    """Choose the version that allowed most of `held`. Among equals, prefer one that still has to be accounted for."""

    def rank(version: Version) -> tuple[int, bool, bool]:
        is_unaccounted = is_asked and version.decision in replay.unaccounted
        return min(held, replay.allowed.get(version.decision, 0)), is_unaccounted, bool(version.spent)

    return max(reversed(listed), key=rank)


def _build_lines(
    replay: _Replay, listed: Sequence[Version], in_force: Mapping[str, int], spender: Version, excess: int
) -> Iterator[Line]:
    """Give each decision in force its cost. What was spent above that is listed under `spender`, in the same budget."""
    latest = in_force or replay.allowed
    current = next((version for version in reversed(listed) if version.decision in latest), spender)
    for version in listed:
        is_following = excess and version is spender and version.decision not in in_force
        yield Line(
            decision=version.decision,
            state=replay.states[version.decision],
            pence=in_force.get(version.decision, 0) + (excess if version is spender else 0),
            budget=(current if is_following else version).budget,
        )
