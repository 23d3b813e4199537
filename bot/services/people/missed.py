"""How many meetings and votes running each member has missed, and whom the terms leave out for it."""

from __future__ import annotations

from datetime import date
from itertools import takewhile
from typing import TYPE_CHECKING, NamedTuple
from zoneinfo import ZoneInfo

from bot.rules.days.local_times import day_of
from bot.rules.decision.missed import NO_LAPSES, Lapses, Missed, find_lapses, find_triggered_rules
from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Channel
from bot.services.people.came import Came, came, held, seated_since
from storage.facts import DecisionState, Said

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator, Mapping
    from datetime import datetime

    from bot.rules.terms.parts import Terms
    from storage.facts import Decision, Meeting
    from storage.transaction import Transaction

_AWAY, _THERE = frozenset({Came.APOLOGIES, Came.NEITHER}), frozenset({Came.MEMBER, Came.ALTERNATE})
_ANSWERS = frozenset({Said.AGREE, Said.CONCERN, Said.BLOCK})


def lapsed_by(tx: Transaction, body: str, terms: Terms, until: datetime) -> Lapses:
    """Whom the terms leave out at a moment, for what they had missed by then."""
    return find_lapses(terms, missed_by(tx, body, terms, until)) if terms.meetings.missed else NO_LAPSES


def lapsed_on(tx: Transaction, decision: Decision, terms: Terms) -> Lapses:
    """Whom the terms leave out on a decision: as it was when it opened, and once it has closed, as was announced."""
    if not terms.meetings.missed:
        return NO_LAPSES
    if decision.outcome is None:
        return lapsed_by(tx, decision.body, terms, decision.opened_at)
    said = [(one.clause, one.facts["seats"]) for one in decision.outcome.findings if one.code == "lapsed"]
    return Lapses(voteless={seat: clause for clause, seats in said if isinstance(seats, tuple) for seat in seats})


def vote_lost(tx: Transaction, decision: Decision, terms: Terms, seat: str) -> Finding | None:
    """Why a member has no vote between meetings until they come to one again; None for everybody else."""
    if decision.channel is Channel.MEETING or seat not in lapsed_on(tx, decision, terms).voteless:
        return None
    missed = missed_by(tx, decision.body, terms, decision.opened_at)[seat]
    rule = next(one for one in find_triggered_rules(terms, missed) if one.then == "no-vote")
    facts = {"number": rule.number, "what": "votes" if rule.votes else "meetings"}
    return Finding(code="vote-lost", clause=rule.clause, met=False, facts=facts, reading=rule.reading)


def missed_by(tx: Transaction, body: str, terms: Terms, until: datetime) -> dict[str, Missed]:
    """By seat, what its member had missed by a moment, as far back as the terms ask, and one more."""
    since, zone = seated_since(tx, body, ZoneInfo(terms.time_zone)), ZoneInfo(terms.time_zone)
    rules = terms.meetings.missed
    most = max((one.number for one in rules if not one.votes), default=0)
    over = {one.meeting: one.closed_at for one in tx.sittings(body) if one.closed_at and one.closed_at <= until}
    past = [one for one in held(tx, body) if one.id in over]
    met = [(day_of(one.held_at, zone), who) for one, who in _meetings(tx, terms, past, most)]
    votes = _votes(tx, body, max((one.number for one in rules if one.votes), default=0), until)
    came_since = _came_since(tx, {one.id: over[one.id] for one in past}, votes)
    found = {}
    for seat in terms.seat_by_id:
        first, back = since.get(seat, date.min), came_since.get(seat)
        mine = [one.get(seat) for day, one in met if day >= first and (seat in one or not terms.meetings.missed_kinds)]
        owed = [one for one in votes if day_of(one.opened, zone) >= first and (back is None or one.closed > back)]
        found[seat] = Missed(
            meetings=_running(one in _AWAY for one in mine),
            without_word=_running(one is Came.NEITHER for one in mine),
            votes=_running(seat not in one.heard for one in owed if seat in one.asked),
        )
    return found


def _meetings(
    tx: Transaction, terms: Terms, past: list[Meeting], most: int
) -> Iterator[tuple[Meeting, dict[str, Came]]]:
    """The last meetings at which anybody was noted, the latest first; of a kind that none can miss, only who came."""
    kinds, left = terms.meetings.missed_kinds, most + 1 if most else 0
    for one in reversed(past):
        if not left:
            return
        who, counts = came(tx, one.id), not kinds or one.kind in kinds
        left -= counts
        if not _THERE.isdisjoint(who.values()):
            yield one, {seat: how for seat, how in who.items() if counts or how in _THERE}


def _running(missed: Iterable[bool]) -> int:
    """How many of these were missed one after another, the last first."""
    return len(list(takewhile(bool, missed)))


class _Vote(NamedTuple):
    """A vote between meetings. `heard`: seats that did not miss it; `asked`: those that had a vote on it."""

    opened: datetime
    closed: datetime
    heard: frozenset[str]
    asked: frozenset[str]


def _votes(tx: Transaction, body: str, most: int, until: datetime) -> list[_Vote]:
    """The last votes between meetings, the latest first."""
    closed = tx.decisions(body, DecisionState.CLOSED) if most else ()
    past = [(one, one.closed_at) for one in closed if one.channel is Channel.REMOTE and one.closed_at]
    last = [(one, at) for one, at in past if at <= until][: most + 1]
    return [_Vote(one.opened_at, at, _heard(tx, one), tx.terms_on(one).voters) for one, at in last]


def _heard(tx: Transaction, decision: Decision) -> frozenset[str]:
    """Who answered, or was seen to: whoever gave a proxy has voted, and whoever declared an interest has answered."""
    said = {one.seat for one in tx.ballots(decision.id)}
    said |= {one.seat for one in tx.statements(decision.id) if one.kind in _ANSWERS}
    said |= {one.grantor for one in tx.proxies(decision.id)} | {one.seat for one in tx.conflicts(decision.id)}
    return frozenset(said | {one.seat for one in tx.electorate(decision.id) if one.person is None})


def _came_since(tx: Transaction, over: Mapping[str, datetime], votes: list[_Vote]) -> dict[str, datetime]:
    """By seat, when the last meeting ended to which somebody came in it, since the first of these votes closed."""
    since = [(at, one) for one, at in over.items() if votes and at >= votes[-1].closed]
    return {seat: at for at, one in sorted(since) for seat, how in came(tx, one).items() if how in _THERE}
