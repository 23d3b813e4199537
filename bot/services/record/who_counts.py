"""Find one person's changes to who counts on a motion, and what its facts would be without them. Read-only."""

from __future__ import annotations

import json
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.rules.facts.record import Capacity
from bot.services.matters.interests import get_interest_id
from bot.services.people.seats import list_backdated, map_departures
from bot.services.record.rules_input import load_facts_with
from storage.facts import PlaceKind

if TYPE_CHECKING:
    from collections.abc import Iterator

    from bot.rules.terms.parts import Terms
    from bot.services.record.facts import DecisionFacts
    from storage.facts import CastBallotFact, Conflict, Meeting
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class Change:
    """`without` is None if the facts can't be told without the change, because the votes have no names."""

    why: str
    author: str
    without: DecisionFacts | None


def map_newcomers(tx: Transaction, meeting: Meeting, terms: Terms) -> dict[str, str]:
    """Return the members who joined by an appointment that was backdated to a meeting, each with who entered it."""
    posts = list_backdated(tx, meeting, terms, tx.now())
    earlier = (post for post in tx.appointments(meeting.body) if post.entered_at <= meeting.held_at) if posts else ()
    seated = (post for post in earlier if post.kind is PlaceKind.SEAT)
    members = {post.person for post in seated if post.ended_at is None or post.ended_at > meeting.held_at}
    return {post.person: post.entered_by for post in posts if post.person not in members}


def list_changes(tx: Transaction, facts: DecisionFacts) -> list[Change]:
    """List the backdated appointments and departures, and the interests that set aside a member's own vote.

    Each change's `without` also undoes those before it, because several together can decide a result.
    """
    room = facts.room
    meeting = tx.meeting(room.meeting) if room else None
    if room is None or meeting is None:
        return []
    changes, undone = [], facts
    for ballot, author in _list_set_aside(tx, facts):
        undone = _restore(undone, ballot)
        changes.append(Change(why="interest-entered", author=author, without=undone))
    newcomers = map_newcomers(tx, meeting, tx.terms_on(facts.decision))
    for seat, person in room.there.items():
        if person in newcomers:
            undone = _vacate(undone, seat)
            changes.append(Change(why="appointment", author=newcomers[person], without=undone))
    for seat, post in map_departures(tx, meeting, tx.terms_on(facts.decision), tx.now()).items():
        undone = _reinstate(undone, seat, post.person)
        changes.append(Change(why="appointment", author=post.ended_by or "", without=undone))
    changes += list_departure_changes(tx, facts)
    return changes if facts.unnamed is None else [replace(change, without=None) for change in changes]


def list_departure_changes(tx: Transaction, facts: DecisionFacts) -> list[Change]:
    """List the departures that were entered during a vote: each by itself, and then all of them together."""
    departures = facts.departures
    trials = [(row, tuple(other for other in departures if other is not row)) for row in departures]
    trials += [(departures[-1], ())] if len(departures) > 1 else []
    return [
        Change(why="appointment", author=row.entered_by[0], without=load_facts_with(tx, facts.decision, others))
        for row, others in trials
    ]


def _list_set_aside(tx: Transaction, facts: DecisionFacts) -> Iterator[tuple[CastBallotFact, str]]:
    """Yield each vote that a member cast and that an interest set aside, if someone else entered it, with who did.

    An absence sets aside no such vote: it still counts, and only a correction that its member agrees to can remove it.
    """
    decision = facts.decision
    if not facts.ruled.people:
        return
    recorded = {vote.ballot for vote in tx.recorded_votes(decision.id) if vote.recorded_by != vote.person}
    cast = sorted(tx.ballots(decision.id, live_only=False), key=lambda ballot: (ballot.live, ballot.cast_at))
    for ballot in {ballot.seat: ballot for ballot in cast}.values():
        if ballot.ended == "recused" and ballot.id not in recorded:
            interests = (row for row in facts.conflicts if _is_about(row, ballot) and row.ruling and row.ruling.recuses)
            authors = [_find_author(tx, decision.body, interest) for interest in interests]
            if authors and all(authors):
                yield ballot, authors[-1]


def _is_about(interest: Conflict, ballot: CastBallotFact) -> bool:
    return interest.declared_by == ballot.cast_by or interest.seat == ballot.seat


def _find_author(tx: Transaction, body: str, interest: Conflict) -> str:
    """Return who entered an interest for a member, or "" if the member did. Only the audit log keeps that."""
    if interest.raised_by is not None:
        return interest.raised_by
    events = (json.loads(event.bytes) for event in tx.entries_of(body, "slack:item-conflict:declared"))
    authors = {event["data"]["conflict"]: event["actor"]["user"] for event in events if event["data"].get("aloud")}
    return str(authors.get(get_interest_id(interest), ""))


def _restore(facts: DecisionFacts, ballot: CastBallotFact) -> DecisionFacts:
    room = facts.room
    if room is not None:
        sent = room.sent | {ballot.seat} if ballot.capacity is Capacity.ALTERNATE else room.sent - {ballot.seat}
        room = replace(room, there={**room.there, ballot.seat: ballot.cast_by}, sent=sent)
    ballots = (*(other for other in facts.ballots if other.seat != ballot.seat), replace(ballot, live=True, ended=""))
    conflicts = tuple(row for row in facts.conflicts if not _is_about(row, ballot))
    return replace(facts, room=room, ballots=ballots, conflicts=conflicts)


def _reinstate(facts: DecisionFacts, seat: str, person: str) -> DecisionFacts:
    """Return the facts with a leaver as an absent member, unless someone has their seat."""
    electorate = (replace(row, person=row.person or person) if row.seat == seat else row for row in facts.electorate)
    return replace(facts, electorate=tuple(electorate))


def _vacate(facts: DecisionFacts, seat: str) -> DecisionFacts:
    room = facts.room and replace(facts.room, there={key: who for key, who in facts.room.there.items() if key != seat})
    return replace(
        facts,
        room=room,
        electorate=tuple(replace(row, person=None) if row.seat == seat else row for row in facts.electorate),
        ballots=tuple(ballot for ballot in facts.ballots if ballot.seat != seat),
        proxies=tuple(
            proxy for proxy in facts.proxies if proxy.grantor != seat and (proxy.is_binding or proxy.holder != seat)
        ),
    )
