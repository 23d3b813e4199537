"""Judges thousands of voting patterns with a few calls to the engine.

Most patterns end the same way for the same reason: they are on the same side of every threshold. The list of those
sides is a pattern's *signature*. The engine decides the first pattern with each signature, and the others reuse its
verdict. A signature is computed from a *tally*, the numbers that the rules compare. Tallies add up seat by seat, or
organisation by organisation, so the cost of a pattern depends on the number of groups and not of members.

If the engine's result comes to depend on another fact about the votes, that fact must be added to `_Scale`.
`tests/rules/written/test_verdicts.py` compares these verdicts with the engine's.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterable, Iterator
from functools import cache, cached_property
from itertools import chain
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
from bot.rules.facts.comparing import Count
from bot.rules.facts.conditions import counts
from bot.rules.facts.findings import Result
from bot.rules.facts.record import Record
from bot.rules.facts.sets import HEADS, IN_PERSON, VOTES, VOTING, Sets
from bot.rules.lint.trials import Counts, Stance, State, Trial
from bot.rules.terms.by_class import as_for
from bot.rules.terms.parts import Terms

_ABSENT: Counts = (0, 0, 0)
_BALLOTS = "ballots"
"""Key of an extra set: the seats whose ballot would reopen a decision that the plan had settled."""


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
