"""Count a vote again once the reason for setting it aside has gone, and tell the people whose vote it is.

A vote that is set aside keeps its row and its reference. It is not live, so nothing counts it and it blocks no one.
"""

from __future__ import annotations

from dataclasses import dataclass, replace
from enum import StrEnum
from typing import TYPE_CHECKING, TypeVar

from bot.rules.facts.record import Capacity, Channel
from bot.services.common.looking import LIVE_OFFER_STATES
from bot.services.common.messages import notify_each_time
from bot.services.people.recusals import find_stopped_deputies
from bot.services.people.stays import load_attendance
from bot.services.record.deputy_votes import MEMBER_RESTORED, can_replace_deputy_vote, find_member_covered, get_voter
from bot.services.record.rules_input import load_departed_votes, load_facts
from bot.services.record.voteless import find_instructed_seats, find_seats_over_limit, is_response_needed
from storage.facts import CastBallotFact, ProxyVote, Statement
from storage.facts.stating import CONSENSUS_ANSWERS
from storage.queries.ballots import parse_action_ts

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable

    from bot.services.record.facts import DecisionFacts
    from storage.facts import Decision
    from storage.transaction import Transaction

RECUSED, HOLDER_RECUSED, OVER_LIMIT, NEVER_THERE = "recused", "holder-recused", "over-limit", "absent"
SET_ASIDE = frozenset({RECUSED, HOLDER_RECUSED, OVER_LIMIT, NEVER_THERE, MEMBER_RESTORED})
"""The reasons for which a vote on an open decision stops counting only for as long as they apply."""

Vote = CastBallotFact | Statement
_Cast = TypeVar("_Cast", CastBallotFact, ProxyVote)


class Counting(StrEnum):
    """What a vote that counts is to the person who is told of it."""

    VOTE = "vote"
    RESPONSE = "response"
    DEPUTY = "deputy"
    PROXY = "proxy"
    HELD = "held"


@dataclass(frozen=True, slots=True, order=True)
class Stake:
    """A person's part in the ballot, response or proxy whose ID is `source`."""

    person: str
    source: str
    what: Counting


def is_ruled_out(facts: DecisionFacts, vote: Vote) -> bool:
    """Return whether the rulings bar a vote. One on a successor does not reach back to a former member's."""
    voter, acting, ruled = get_voter(vote), vote.capacity is Capacity.ALTERNATE, facts.ruled
    holder = facts.holders.get(vote.seat)
    if not acting and holder != voter and holder in ruled.people:
        return voter in ruled.people
    nominations = facts.nominations if acting and facts.decision.channel is Channel.REMOTE else ()
    is_stopped = (vote.seat, voter) in find_stopped_deputies(facts.conflicts, nominations)
    return is_stopped or vote.seat in ruled.barred({vote.seat: voter}, acting=acting)


def list_set_aside(tx: Transaction, facts: DecisionFacts) -> list[Vote]:
    """Return each person's last ballot, or response while consensus is sought, if it is set aside. Latest first."""
    decision = facts.decision.id
    votes: list[Vote] = []
    if facts.consenting:
        answers = (row for row in tx.statements(decision, standing_only=False) if row.kind in CONSENSUS_ANSWERS)
        votes += {answer.person: answer for answer in answers}.values()
    else:
        votes += list_last_cast(tx.ballots(decision, live_only=False))
    return [vote for vote in reversed(votes) if vote.ended in SET_ASIDE]


def list_last_cast(votes: Iterable[_Cast]) -> list[_Cast]:
    """Return each person's last ballot, or last vote with each proxy. A click that arrived late is never the last."""
    last: dict[tuple[str, str], _Cast] = {}
    for vote in votes:
        key = vote.cast_by, vote.proxy if isinstance(vote, ProxyVote) else ""
        clicks = (vote.action_ts, last[key].action_ts if key in last else "")
        if vote.ended != "superseded" or not all(clicks) or parse_action_ts(clicks[0]) >= parse_action_ts(clicks[1]):
            last[key] = vote
    return list(last.values())


def mark_vote(tx: Transaction, vote: Vote | ProxyVote, ended: str) -> None:
    """Store why a vote does not count or, with "", that it does."""
    if isinstance(vote, Statement):
        tx.update(Statement, vote.id, ended=ended)
    elif isinstance(vote, ProxyVote):
        tx.mark_proxy_vote(vote, ended)
    else:
        tx.mark_ballot(vote, ended)


def restore_vote(tx: Transaction, decision: Decision, vote: Vote | ProxyVote) -> None:
    mark_vote(tx, vote, "")
    data = {"vote": vote.id, "of_seat": vote.seat}
    tx.log(decision.body, "slack:vote:restored", data, decision=decision.id)


def restore_votes(tx: Transaction, decision: Decision, seats: Collection[str]) -> None:
    """Count again what was set aside in these seats of an open decision, if it now can be, and tell those concerned."""
    before = list_stakes(tx, decision)
    restore_own_votes(tx, decision, seats)
    restore_cover_votes(tx, decision, seats)
    tell_restored(tx, decision, list_stakes(tx, decision) - before)


def restore_members_vote(tx: Transaction, decision: Decision, seat: str) -> None:
    """Count a member's earlier vote again, now that the deputy's vote which stood in its way has gone."""
    before = list_stakes(tx, decision)
    restore_own_votes(tx, decision, {seat})
    tell_restored(tx, decision, list_stakes(tx, decision) - before)


def restore_own_votes(tx: Transaction, decision: Decision, seats: Collection[str]) -> None:
    """Restore members' own votes. Each takes the place of a deputy's only where a new vote of theirs would."""
    for vote in list_set_aside(tx, load_facts(tx, decision)):
        if vote.seat in seats and vote.capacity is Capacity.SELF and _can_count(tx, decision, vote):
            facts = load_facts(tx, decision)
            standing = (facts.consensus if facts.consenting else facts.answered).get(vote.seat)
            if standing is None or displace_deputy(tx, decision, standing, get_voter(vote)):
                restore_vote(tx, decision, vote)


def displace_deputy(tx: Transaction, decision: Decision, vote: Vote, member: str) -> bool:
    """Set a deputy's vote aside for their member's, and tell them. Return False if the vote has to stand."""
    if not can_replace_deputy_vote(tx, decision, tx.terms_on(decision), vote, member):
        return False
    mark_vote(tx, vote, MEMBER_RESTORED)
    tell_overruled(tx, decision, vote)
    return True


def tell_overruled(tx: Transaction, decision: Decision, vote: Vote) -> None:
    data = {"ballot": vote.id, "seat": vote.seat, "why": "member-voted"}
    notify_each_time(tx, "ballot-void", decision, get_voter(vote), f"{decision.id}:{vote.id}", data=data)


def restore_cover_votes(tx: Transaction, decision: Decision, seats: Collection[str]) -> None:
    """Restore the votes of deputies, and those that holders chose for free proxies which are in force."""
    facts = load_facts(tx, decision)
    for vote in list_set_aside(tx, facts):
        is_deputys = vote.seat in seats and vote.capacity is Capacity.ALTERNATE
        if is_deputys and _can_count(tx, decision, vote) and _has_place(tx, load_facts(tx, decision), vote):
            restore_vote(tx, decision, vote)
    free = {proxy.id for proxy in facts.proxies_in_force if proxy.instruction is None and proxy.grantor in seats}
    for choice in list_last_cast(tx.proxy_votes_ever(decision.id)) if free else ():
        if choice.proxy in free and choice.ended in SET_ASIDE and not _was_never_there(tx, facts, choice):
            restore_vote(tx, decision, choice)


def _was_never_there(tx: Transaction, facts: DecisionFacts, vote: Vote | ProxyVote) -> bool:
    """Return whether the attendance still says that a voter was not there. Arriving afterwards changes nothing."""
    if vote.ended != NEVER_THERE or facts.room is None or isinstance(vote, Statement):
        return False
    stays = load_attendance(tx, facts.room.meeting).stays
    return not any(stay.person == vote.cast_by and stay.covers(vote.cast_at) for stay in stays)


def _can_count(tx: Transaction, decision: Decision, vote: Vote) -> bool:
    """Return whether a vote's voter is free to count, and no one else has since lodged a proxy for its seat."""
    facts, voter = load_facts(tx, decision), get_voter(vote)
    if is_ruled_out(facts, vote) or _was_never_there(tx, facts, vote) or voter in facts.responders.values():
        return False
    cast_at = vote.at if isinstance(vote, Statement) else vote.cast_at
    if load_departed_votes(tx, decision, facts.departures).has_left(vote.seat, voter, vote.capacity, cast_at):
        return False
    proxies = (proxy for proxy in facts.proxies_in_force if proxy.grantor == vote.seat)
    return not any(proxy.lodged_by != voter and proxy.lodged_at > cast_at for proxy in proxies)


def _has_place(tx: Transaction, facts: DecisionFacts, vote: Vote) -> bool:
    """Return whether a deputy's vote would be the only one of their seat and their own, and within the limit."""
    is_instructed = any(proxy.grantor == vote.seat and proxy.instruction for proxy in facts.proxies_in_force)
    if vote.seat in find_instructed_seats(terms := tx.terms_on(facts.decision), facts):
        is_instructed = not is_response_needed(terms, facts.decision)
    is_needed_elsewhere = any(
        offer.person == get_voter(vote) and offer.seat != vote.seat and offer.state in LIVE_OFFER_STATES
        for offer in facts.nominations
    )
    if vote.seat in facts.responded or is_instructed or is_needed_elsewhere:
        return False
    if isinstance(vote, Statement):
        facts = replace(facts, statements=(*facts.statements, vote))
    else:
        facts = replace(facts, ballots=(*facts.ballots, vote))
    return vote.seat not in find_seats_over_limit(terms, facts)


def end_set_aside(tx: Transaction, decision: Decision, votes: Collection[str], why: str) -> None:
    """Give those of these votes that are already set aside a new reason, so that they outlast the first."""
    cast: tuple[Vote | ProxyVote, ...] = (*tx.ballots(decision.id, live_only=False), *tx.proxy_votes_ever(decision.id))
    for vote in cast:
        if vote.id in votes and vote.ended in SET_ASIDE - {why}:
            mark_vote(tx, vote, why)


def list_stakes(tx: Transaction, decision: Decision) -> frozenset[Stake]:
    """Return each person's part in the votes and proxies that count. What a change adds to them has been restored."""
    facts, stakes = load_facts(tx, decision), set()
    votes: Iterable[Vote] = facts.consensus.values() if facts.consenting else facts.ballots
    instructed = find_instructed_seats(tx.terms_on(decision), facts)
    for vote in (vote for vote in votes if not is_ruled_out(facts, vote) and vote.seat not in instructed):
        stakes.add(Stake(get_voter(vote), vote.id, Counting.RESPONSE if facts.consenting else Counting.VOTE))
        if (member := find_member_covered(tx, decision, vote)) is not None:
            stakes.add(Stake(member, vote.id, Counting.DEPUTY))
    for proxy in (proxy for proxy in facts.proxies_in_force if proxy.grantor not in facts.answered.keys() - instructed):
        stakes.add(Stake(proxy.lodged_by, proxy.id, Counting.PROXY))
    for choice in facts.proxy_votes:
        if choice.seat not in facts.answered:
            stakes.add(Stake(choice.cast_by, choice.id, Counting.HELD))
    return frozenset(stakes)


def tell_restored(tx: Transaction, decision: Decision, stakes: Iterable[Stake]) -> None:
    """Send each person one message, with everything of theirs that counts again."""
    by_person: dict[str, list[str]] = {}
    for stake in sorted(stakes):
        by_person.setdefault(stake.person, []).append(stake.what.value)
    for person, restored in by_person.items():
        notify_each_time(tx, "vote-restored", decision, person, decision.id, data={"restored": sorted({*restored})})
