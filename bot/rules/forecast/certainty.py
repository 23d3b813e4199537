"""Work out whether an open decision's result is certain, by trying every way in which the remaining votes can go."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import combinations_with_replacement
from math import comb, prod

from bot.rules.decision.franchise import build_roll, build_sets
from bot.rules.decision.money import apply_cost
from bot.rules.decision.quorum import list_comparisons
from bot.rules.engine.decide import judge_votes
from bot.rules.facts.comparing import Count
from bot.rules.facts.findings import Result
from bot.rules.facts.record import Ballot, Capacity, Choice, Record
from bot.rules.forecast.reckoning import Reckoning, is_plain
from bot.rules.terms.by_class import as_for
from bot.rules.terms.editions import in_edition
from bot.rules.terms.parts import Terms

_CORNERS = 4
MAX_COMBINATIONS = 2000
"""The most combinations of votes that are tried. With more, no result is claimed."""

Ways = Mapping[str, tuple[Choice | None, ...]]
"""The choices still open to each seat. None means not voting."""
Values = tuple[int, ...]
ANSWERS = (Choice.FOR, Choice.AGAINST, Choice.ABSTAIN)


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


def _list_totals(options: Sequence[Values], number: int) -> set[Values]:
    """Return every total that `number` seats can contribute if each takes one of these options."""
    *others, last = options
    parts: list[tuple[Values, int]] = [(_scale_values(last, 0), number)]
    for option in others:
        parts = [
            (_add_values(total, _scale_values(option, n)), left - n) for total, left in parts for n in range(left + 1)
        ]
    return {_add_values(total, _scale_values(last, left)) for total, left in parts}


def _add_values(*vectors: Values) -> Values:
    return tuple(map(sum, zip(*vectors, strict=True)))


def _scale_values(values: Values, number: int) -> Values:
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
