"""Measure how long the rules engine takes to decide a vote with 12, 1,000 and 100,000 seats."""

import statistics
import time
from dataclasses import replace
from typing import TYPE_CHECKING

from bot.rules.engine.decide import decide
from bot.rules.facts.record import Ballot, Channel, Choice, Record
from bot.terms.reading import load_terms

if TYPE_CHECKING:
    from bot.rules.terms.parts import Terms

GOAL = 150
ROUNDS = 9
SIZES = ((12, 1000), (1_000, 20), (100_000, 1))
"""Pairs of the number of seats and the number of repetitions in each round."""


def show() -> None:
    cluster = load_terms("cluster")
    took: dict[int, float] = {}
    for seats, times in SIZES:
        terms = cluster if seats == len(cluster.seats) else grown(cluster, seats)
        took[seats] = measured(terms, times)
        goal = f"; goal: under {GOAL}" if seats == len(cluster.seats) else ""
        per_seat = took[seats] / seats
        print(f"  decide, {seats:>7,} seats: {took[seats]:>12,.1f} microseconds ({per_seat:.2f} a seat{goal})")
    ratio = took[100_000] / took[1_000] / 100
    print(f"  a hundred times the seats take {ratio:.2f} times a hundred times as long (1 is linear)")


def measured(terms: Terms, times: int) -> float:
    """Return the median CPU time, in microseconds, to decide a financial vote in which everyone votes."""
    choices = (Choice.FOR, Choice.FOR, Choice.FOR, Choice.FOR, Choice.AGAINST, Choice.ABSTAIN)
    ballots = tuple(Ballot(seat=seat.id, choice=choices[n % 6]) for n, seat in enumerate(terms.seats))
    record = Record(decision_class="financial", channel=Channel.REMOTE, ballots=ballots)
    rounds = []
    for _ in range(ROUNDS):
        start = time.process_time()
        for _ in range(times):
            decide(terms, record)
        rounds.append((time.process_time() - start) * 1_000_000 / times)
    return statistics.median(rounds)


def grown(terms: Terms, size: int) -> Terms:
    """Return a copy of the terms with `size` seats, which may be more than a terms file is allowed to list."""
    last = terms.seats[-1]
    extra = tuple(replace(last, id=f"{last.id}-{n}") for n in range(size - len(terms.seats)))
    seats = (*terms.seats, *extra)
    by_id = {seat.id: seat for seat in seats}
    return replace(
        terms,
        seats=seats,
        seat_by_id=by_id,
        places=frozenset(by_id) | terms.attendee_ids,
        voters=frozenset(by_id),
        units=tuple(sorted(by_id)),
    )
