"""Count the consecutive meetings and votes that each member has missed, and find whom the terms exclude."""

from __future__ import annotations

from datetime import date
from itertools import takewhile
from typing import TYPE_CHECKING, NamedTuple
from zoneinfo import ZoneInfo

from bot.rules.days.local_times import day_of
from bot.rules.decision.missed import NO_LAPSES, Lapses, Missed, find_lapses, find_triggered_rules
from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Channel
from bot.services.people.came import Came, came_by_member, seated_since
from bot.services.people.held_meetings import list_held
from bot.services.people.moves import find_movers, rekey
from bot.services.people.seats import held_on
from storage.facts import DecisionState
from storage.facts.stating import CONSENSUS_ANSWERS

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator
    from datetime import datetime

    from bot.rules.terms.parts import Terms
    from storage.facts import Decision, Meeting
    from storage.transaction import Transaction

_AWAY, _THERE = frozenset({Came.APOLOGIES, Came.NEITHER}), frozenset({Came.MEMBER, Came.ALTERNATE})


def lapsed_by(tx: Transaction, body: str, terms: Terms, until: datetime) -> Lapses:
    """Return the members whom the terms exclude at `until`, for the meetings or votes they had missed by then."""
    return find_lapses(terms, missed_by(tx, body, terms, until)) if terms.meetings.missed else NO_LAPSES


def lapsed_on(tx: Transaction, decision: Decision, terms: Terms) -> Lapses:
    """Return the members excluded from a decision for absence: as at its opening, or as announced at its close."""
    if not terms.meetings.missed:
        return NO_LAPSES
    if decision.outcome is None:
        return lapsed_by(tx, decision.body, terms, decision.opened_at)
    lapsed = [(row.clause, row.facts["seats"]) for row in decision.outcome.findings if row.code == "lapsed"]
    return Lapses(voteless={seat: clause for clause, seats in lapsed if isinstance(seats, tuple) for seat in seats})


def vote_lost(tx: Transaction, decision: Decision, terms: Terms, seat: str) -> Finding | None:
    """Return a finding if a member has lost their vote between meetings through absence, and otherwise None."""
    if decision.channel is Channel.MEETING or seat not in lapsed_on(tx, decision, terms).voteless:
        return None
    missed = missed_by(tx, decision.body, terms, decision.opened_at)[seat]
    rule = next(limit for limit in find_triggered_rules(terms, missed) if limit.then == "no-vote")
    facts = {"number": rule.number, "what": "votes" if rule.votes else "meetings"}
    return Finding(code="vote-lost", clause=rule.clause, met=False, facts=facts, reading=rule.reading)


def missed_by(tx: Transaction, body: str, terms: Terms, until: datetime) -> dict[str, Missed]:
    """Count each seat's consecutive missed meetings and votes at `until`, up to one past the terms' limit."""
    since, zone = seated_since(tx, body, ZoneInfo(terms.time_zone)), ZoneInfo(terms.time_zone)
    rules = terms.meetings.missed
    most = max((rule.number for rule in rules if not rule.votes), default=0)
    over = {row.meeting: row.closed_at for row in tx.sittings(body) if row.closed_at and row.closed_at <= until}
    past = [meeting for meeting in list_held(tx, body) if meeting.id in over]
    met = [(day_of(meeting.held_at, zone), who) for meeting, who in _list_attendance(tx, terms, past, most)]
    votes = _list_recent_votes(tx, body, max((rule.number for rule in rules if rule.votes), default=0), until)
    came_since = _find_last_attended(tx, [(over[meeting.id], meeting) for meeting in past], votes)
    counts = {}
    for seat in terms.seat_by_id:
        first, back = since.get(seat, date.min), came_since.get(seat)
        mine = [how.get(seat) for day, how in met if day >= first and (seat in how or not terms.meetings.missed_kinds)]
        owed = [vote for vote in votes if day_of(vote.opened, zone) >= first and (back is None or vote.closed > back)]
        counts[seat] = Missed(
            meetings=_count_consecutive(how in _AWAY for how in mine),
            without_word=_count_consecutive(how is Came.NEITHER for how in mine),
            votes=_count_consecutive(seat not in vote.heard for vote in owed if seat in vote.asked),
        )
    if movers := find_movers(tx, body):  # The counts are by today's seats, and the caller has those at `until`.
        unmissed = dict.fromkeys(counts, Missed(meetings=0, without_word=0, votes=0))
        return unmissed | rekey(counts, tx.holders(body), held_on(tx, body, terms, until), movers)
    return counts


def _list_attendance(
    tx: Transaction, terms: Terms, past: list[Meeting], most: int
) -> Iterator[tuple[Meeting, dict[str, Came]]]:
    """Yield the last meetings with any attendance, latest first, with how each seat was filled.

    For a type of meeting that doesn't count towards absence, only the seats that attended are included.
    """
    kinds, left = terms.meetings.missed_kinds, most + 1 if most else 0
    for meeting in reversed(past):
        if not left:
            return
        who, counts = came_by_member(tx, meeting), not kinds or meeting.kind in kinds
        left -= counts
        if not _THERE.isdisjoint(who.values()):
            yield meeting, {seat: how for seat, how in who.items() if counts or how in _THERE}


def _count_consecutive(missed: Iterable[bool]) -> int:
    """Count the leading True values, which are the consecutive misses when the latest comes first."""
    return len(list(takewhile(bool, missed)))


class _Vote(NamedTuple):
    """A vote between meetings. `heard` has the seats that did not miss it, and `asked` those that had a vote."""

    opened: datetime
    closed: datetime
    heard: frozenset[str]
    asked: frozenset[str]


def _list_recent_votes(tx: Transaction, body: str, most: int, until: datetime) -> list[_Vote]:
    """Return the last `most + 1` votes between meetings that closed by `until`, latest first."""
    closed = tx.decisions(body, DecisionState.CLOSED) if most else ()
    past = [(vote, vote.closed_at) for vote in closed if vote.channel is Channel.REMOTE and vote.closed_at]
    last = [(vote, at) for vote, at in past if at <= until][: most + 1]
    return [
        _Vote(
            vote.opened_at,
            at,
            _reseat(tx, vote, _find_responders(tx, vote)),
            _reseat(tx, vote, tx.terms_on(vote).voters),
        )
        for vote, at in last
    ]


def _reseat(tx: Transaction, vote: Decision, seats: frozenset[str]) -> frozenset[str]:
    """Return today's seats for these seats in a vote."""
    if not (movers := find_movers(tx, vote.body)):
        return seats
    voters = {elector.seat: elector.person for elector in tx.electorate(vote.id)}
    return frozenset(rekey(dict.fromkeys(seats), voters, tx.holders(vote.body), movers))


def _find_responders(tx: Transaction, decision: Decision) -> frozenset[str]:
    """Return the seats that did not miss a vote: they responded, gave a proxy, declared an interest or were vacant."""
    seats = {row.seat for row in tx.ballots(decision.id)}
    seats |= {row.seat for row in tx.statements(decision.id) if row.kind in CONSENSUS_ANSWERS}
    seats |= {row.grantor for row in tx.proxies(decision.id)} | {row.seat for row in tx.conflicts(decision.id)}
    electorate = tx.electorate(decision.id)
    people = {row.person for row in electorate if row.seat in seats}  # One response does for both of someone's roles.
    return frozenset(seats | {row.seat for row in electorate if row.person is None or row.person in people})


def _find_last_attended(
    tx: Transaction, over: list[tuple[datetime, Meeting]], votes: list[_Vote]
) -> dict[str, datetime]:
    """Return when the last meeting that each seat attended closed, for meetings since the oldest of these votes."""
    since = [(at, meeting) for at, meeting in over if votes and at >= votes[-1].closed]
    since.sort(key=lambda entry: (entry[0], entry[1].id))
    return {seat: at for at, meeting in since for seat, how in came_by_member(tx, meeting).items() if how in _THERE}
