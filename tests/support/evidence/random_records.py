"""Generate random decision records for any terms, including irregular and uncertain records."""

import json
from dataclasses import asdict, replace
from datetime import UTC, datetime, timedelta

from bot.rules.facts.record import Alternate, Ballot, Capacity, CastingEnd, Channel, Choice, Entry, Proxy, Record
from storage.canonical import canonical

CLOSES = datetime(2026, 12, 1, 17, 0, tzinfo=UTC)


def some(draw, items, share):
    """Return a random subset of the items, including each with probability `share`."""
    return frozenset(item for item in items if draw.random() < share)


def record(draw, terms):
    """Return a random decision record. Most of its facts are valid, so that every kind of result occurs."""
    seats = [seat.id for seat in terms.seats]
    places = [*seats, *sorted(terms.attendee_ids)]
    channel = draw.choice([Channel.MEETING, Channel.MEETING, Channel.REMOTE, Channel.REMOTE, Channel.URGENT])
    kind = draw.choice([*terms.classes])
    acting = sorted(some(draw, seats, draw.choice([0, 0.1, 0.3])))
    odd = draw.random() < 0.3
    alternates = tuple(
        Alternate(
            seat=seat,
            notified=draw.random() < 0.9,
            cleared=draw.random() < 0.2,
            recused=odd and draw.random() < 0.2,
            attends=odd and draw.random() < 0.2,
        )
        for seat in acting
    )
    leaning = draw.choice([[1, 0, 0], [6, 1, 1], [2, 1, 1], [1, 1, 0], [0, 1, 1]])
    voters = [place for place in places if draw.random() < draw.choice([0.3, 0.6, 0.9, 1])]
    ballots = tuple(
        Ballot(
            seat=seat,
            choice=draw.choices([*Choice], leaning)[0],
            capacity=Capacity.ALTERNATE if seat in acting and draw.random() < 0.9 else Capacity.SELF,
            cast_at=CLOSES - timedelta(microseconds=draw.choice([0, 1, 60, 3600]) if odd else 1),
        )
        for seat in voters
    )
    holders = [place for place in seats if place not in acting] or seats
    proxies = tuple(
        Proxy(
            grantor=seat,
            holder=draw.choice(holders),
            instruction=draw.choice([*Choice, None]),
            recused=odd and draw.random() < 0.1,
        )
        for seat in sorted(some(draw, seats, draw.choice([0, 0, 0.2])))
    )
    return Record(
        decision_class=kind,
        opened_as=draw.choice(["", "", "", *terms.classes]),
        channel=channel,
        attempt=draw.choice([1, 1, 2, 3]),
        decided_by=draw.choice([*seats, terms.chair, terms.chair, None]),
        vacant=some(draw, seats, draw.choice([0, 0.1])),
        present=some(draw, places, draw.choice([0.2, 0.5, 0.9])) if channel is Channel.MEETING else frozenset(),
        alternates=alternates,
        presiding=draw.choice([None, *seats]),
        stands_in=draw.random() < 0.3,
        recused=some(draw, seats, draw.choice([0, 0, 0.1, 0.4])),
        proxies=proxies,
        lacks_authority=some(draw, seats, 0.02),
        unreasoned=some(draw, seats, draw.choice([0, 0.3, 1])),
        had_quorum=draw.random() < 0.5,
        objections=draw.choice([None, None, None, frozenset(), some(draw, seats, 0.1)]),
        ballots=draw.choice([ballots, ballots, ballots, ()]),
        casting=draw.choice([None, None, *Choice]),
        casting_ended=draw.choice([None, None, None, *CastingEnd]),
        signed=draw.choice([None, True, False]),
        ratified=draw.choice([None, True, False]),
        opened_at=CLOSES - timedelta(days=draw.choice([1, 5, 30])),
        closes_at=CLOSES,
        entry=draw.choice([None] * 18 + [*Entry]),
        vote_called=len(ballots) % 4 == 1,
    )


def in_doubt(draw, one):
    """Return a copy of a record with random conflicts awaiting a ruling and alternates unconfirmed."""
    doubts = draw.randint(0, 3)
    unruled = frozenset(draw.sample(sorted({ballot.seat for ballot in one.ballots}), min(doubts, len(one.ballots))))
    sent = draw.sample(range(len(one.alternates)), min(draw.randint(0, 3), len(one.alternates)))
    alternates = tuple(replace(alt, unconfirmed=at in sent) for at, alt in enumerate(one.alternates))
    ballots = tuple(replace(ballot, unruled=doubts == 1 and at == 0) for at, ballot in enumerate(one.ballots))
    return replace(one, unruled=unruled, alternates=alternates, ballots=ballots)


def written(one):
    """Return a record as the JSON data that the audit log stores."""
    return json.loads(canonical(asdict(one)))
