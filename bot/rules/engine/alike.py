"""Seats that no rule tells apart: of doubts about such seats it matters how many go which way, and not which."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Hashable, Iterator, Sequence
from itertools import product
from typing import TypeVar

from bot.rules.decision.quorum import list_comparisons
from bot.rules.facts.comparing import Count, Measure
from bot.rules.facts.record import Ballot, Channel, Record
from bot.rules.terms.parts import Terms

T = TypeVar("T")


def enumerate_distinct_subsets(items: Sequence[T], mark: Callable[[T], Hashable]) -> Iterator[tuple[T, ...]]:
    """Every selection of these but for the exchange of those with the same mark: first none, then all."""
    groups: dict[Hashable, list[T]] = {}
    for one in items:
        groups.setdefault(mark(one), []).append(one)
    yield ()
    if items:
        yield tuple(items)
    for numbers in product(*(range(len(group) + 1) for group in groups.values())):
        if 0 < sum(numbers) < len(items):
            chosen = zip(groups.values(), numbers, strict=True)
            yield tuple(one for group, number in chosen for one in group[:number])


def _groups(terms: Terms, record: Record) -> Iterator[frozenset[str]]:
    """Those who alone have a vote on it, and those among whom alone a casting vote counts."""
    kinds = [terms.decision_class(name) for name in (record.decision_class, record.opened_as) if name]
    yield from (kind.voters for kind in kinds if kind.voters is not None)
    yield terms.casting_among or frozenset()


def make_seat_key(terms: Terms, record: Record) -> Callable[[str], Hashable]:
    """What the rules and the record say of a seat: exchanging two seats of the same mark changes no result."""
    compared = () if record.channel is Channel.URGENT else tuple(list_comparisons(terms, record))
    sharing = Counter(name for seat in terms.seats for name in seat.organisations)
    alone = {record.presiding or terms.chair, record.decided_by}
    alone |= {seat for proxy in record.proxies for seat in (proxy.grantor, proxy.holder)}
    if terms.alternates is not None and terms.alternates.at_most is not None:
        alone |= {one.seat for one in record.alternates}
    said = [
        *_groups(terms, record),
        record.unreasoned,
        record.vacant,
        record.doubled,
        record.seconds,
        record.present,
        record.vouched,
        record.recused,
        record.unsure,
    ]
    said += [record.unruled, record.lacks_authority, record.objections or frozenset()]

    def late(one: Ballot) -> bool:
        return record.closes_at is not None and one.cast_at is not None and one.cast_at >= record.closes_at

    def home(seat: str) -> Hashable:
        """The organisation of a seat; where nobody else sits for that one, only what the rules say of it."""
        own = terms.seat_by_id[seat].organisations
        if len(own) != 1 or sharing[own[0]] > 1 or own[0] in record.positions:
            return tuple(own)
        return terms.leads.get(own[0]) == seat, terms.weights.get(own[0]), *(_told(one, own[0]) for one in compared)

    def mark(seat: str) -> Hashable:
        if seat in alone or seat not in terms.seat_by_id:
            return seat
        acting = tuple(
            (one.notified, one.cleared, one.unruled, one.recused, one.unconfirmed, one.attends)
            for one in record.alternates
            if one.seat == seat
        )
        voted = tuple((one.choice, one.capacity, late(one)) for one in record.ballots if one.seat == seat)
        votes = (terms.seat_by_id[seat].votes, terms.weights.get(seat), home(seat))
        return votes, acting, voted, *(seat in one for one in said), *(_told(one, seat) for one in compared)

    return mark


def _told(one: Count, name: str) -> Hashable:
    """What a comparison makes of a seat or an organisation: whether it looks at it, and how it measures it."""
    measured = tuple(_measured(by, name) for by in (one.measure, one.base_measure) if by is not None)
    groups = tuple(key if len(seats) > 1 else "" for key, seats in (one.groups or {}).items() if name in seats)
    return one.among is None or name in one.among, one.base_among is None or name in one.base_among, measured, groups


def _measured(by: Measure, name: str) -> Hashable:
    """The weight of a seat, or its organisation where others count there too."""
    if by.weights is not None:
        return by.weights.get(name)
    home = by.organisations.get(name)
    return home if sum(one == home for one in by.organisations.values()) > 1 else None
