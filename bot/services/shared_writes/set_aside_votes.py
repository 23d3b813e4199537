"""Set a vote aside, count it again once the reason has gone, and tell the member and the deputy.

If the terms limit how many deputies act at once, a vote goes back to the member while others fill the places.
"""

from collections.abc import Collection, Iterable
from dataclasses import dataclass, replace
from enum import StrEnum

from bot.rules.conduct.actors import get_deputy_limit
from bot.rules.facts.record import Capacity, Channel
from bot.services.participants.attendance import load_attendance
from bot.services.participants.recusals import find_stopped_deputies
from bot.services.participants.viewers import LIVE_OFFER_STATES
from bot.services.results.facts import DecisionFacts
from bot.services.results.rules_input import load_departed_votes, load_facts
from bot.services.results.voters import (
    MEMBER_RESTORED,
    can_replace_deputy_vote,
    find_instructed_seats,
    find_member_covered,
    find_seats_over_limit,
    get_voter,
    is_only_response,
    is_response_needed,
    list_asked,
    owing,
)
from bot.services.shared_writes.messages import notify, notify_each_time
from storage.facts import CastBallotFact, Decision, DecisionState, OfferState, ProxyVote, Statement
from storage.facts.stating import CONSENSUS_ANSWERS
from storage.message_keys import make_key, name_ballot, name_over_limit
from storage.queries.ballots import parse_action_ts
from storage.transaction import Transaction

RECUSED, HOLDER_RECUSED, OVER_LIMIT, NEVER_THERE = "recused", "holder-recused", "over-limit", "absent"
SET_ASIDE = frozenset({RECUSED, HOLDER_RECUSED, OVER_LIMIT, NEVER_THERE, MEMBER_RESTORED})
"""The reasons for which a vote on an open decision stops counting only for as long as they apply."""

Vote = CastBallotFact | Statement


# Count a vote again once the reason for setting it aside has gone, and tell the people whose vote it is.
# A vote that is set aside keeps its row and its reference. It is not live, so nothing counts it and it blocks no one.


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


def list_last_cast[Cast: (CastBallotFact, ProxyVote)](votes: Iterable[Cast]) -> list[Cast]:
    """Return each person's last ballot, or last vote with each proxy. A click that arrived late is never the last."""
    last: dict[tuple[str, str], Cast] = {}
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


def apply_deputy_limit(tx: Transaction, decision: Decision) -> frozenset[str]:
    """Act on the limit on deputies after a change in who acts. Return the seats whose member has just been asked."""
    if get_deputy_limit(tx.terms_on(decision)) is None:
        return frozenset()
    asked = _ask_members(tx, decision)
    void_displaced_votes(tx, decision)
    ask_freed_deputies(tx, decision)
    return asked


def _ask_members(tx: Transaction, decision: Decision) -> frozenset[str]:
    """Between meetings, ask each member whose deputy has no place to vote themselves. They are asked once."""
    terms, facts = tx.terms_on(decision), load_facts(tx, decision)
    over = find_seats_over_limit(terms, facts) if facts.room is None else frozenset()
    members = {seat: person for seat, person in owing(terms, facts) if seat in over}
    asked = set()
    for offer in facts.nominations:
        member, about = members.get(offer.seat), name_over_limit(offer.id)
        is_covering = offer.state is OfferState.ACCEPTED and facts.alternates.get(offer.seat) == offer.person
        if member and is_covering and tx.message(make_key("alternate-answered", about, member)) is None:
            notify(tx, "alternate-answered", decision, member, about, data={"nomination": offer.id, "accepted": True})
            tx.redraw(decision=decision.id, to=offer.person)
            asked.add(offer.seat)
    return frozenset(asked)


def void_displaced_votes(tx: Transaction, decision: Decision) -> None:
    """Set aside each vote or response that the limit on deputies now excludes, and tell its deputy and their member."""
    terms = tx.terms_on(decision)
    if get_deputy_limit(terms) is None:
        return
    facts = load_facts(tx, decision)
    for seat in sorted(find_seats_over_limit(terms, facts) & facts.responded):
        if facts.consenting:
            response = facts.consensus[seat]
            vote, deputy = response.id, response.person
            tx.update(Statement, vote, ended=OVER_LIMIT)
        else:
            ballot = facts.answered[seat]
            vote, deputy = ballot.id, ballot.cast_by
            tx.void_ballots(decision.id, seat, OVER_LIMIT)
        tx.log(decision.body, "slack:alternate:displaced", {"of_seat": seat, "vote": vote}, decision=decision.id)
        data = {"ballot": vote, "seat": seat, "why": OVER_LIMIT, "deputy": deputy}
        for person in filter(None, (deputy, facts.holders.get(seat))):
            notify_each_time(tx, "ballot-void", decision, person, f"{decision.id}:{vote}", data=data)


def _list_displaced(tx: Transaction, facts: DecisionFacts) -> list[tuple[str, str]]:
    """Return (seat, deputy) for each vote that the limit set aside, or each response while consensus is sought."""
    decision = facts.decision.id
    if facts.consenting:
        return [(s.seat, s.person) for s in tx.statements(decision, standing_only=False) if s.ended == OVER_LIMIT]
    return [(b.seat, b.cast_by) for b in tx.ballots(decision, live_only=False) if b.ended == OVER_LIMIT]


def find_displaced_seats(tx: Transaction, facts: DecisionFacts) -> frozenset[str]:
    """Return the seats in which the limit set aside a deputy's vote, unless that deputy then voted again."""
    if get_deputy_limit(tx.terms_on(facts.decision)) is None:
        return frozenset()
    standing = {(ballot.seat, ballot.cast_by) for ballot in facts.ballots}
    standing |= {(response.seat, response.person) for response in facts.consensus.values() if facts.consenting}
    return frozenset(seat for seat, deputy in _list_displaced(tx, facts) if (seat, deputy) not in standing)


def ask_freed_deputies(tx: Transaction, decision: Decision, *, was_over: Collection[str] = ()) -> None:
    """Restore the vote of each deputy who had no place and now has one, or else ask them for it.

    They had no place if their member was asked instead, their vote was set aside, or their seat is in `was_over`.
    They are asked once, and once more for each vote of theirs that is set aside.
    """
    terms = tx.terms_on(decision)
    if get_deputy_limit(terms) is None or decision.state is not DecisionState.OPEN:
        return
    facts = load_facts(tx, decision)
    asked, displaced = list_asked(terms, facts), _list_displaced(tx, facts)
    for offer in facts.nominations:
        if offer.state is not OfferState.ACCEPTED or (offer.seat, offer.person) not in asked:
            continue
        member, lost = facts.holders.get(offer.seat) or "", displaced.count((offer.seat, offer.person))
        notice = make_key("alternate-answered", name_over_limit(offer.id), member)
        had_no_place = lost or offer.seat in was_over or tx.message(notice)
        about = f"{offer.id}:place-free:{lost}"
        if had_no_place and tx.message(make_key("reminder", about, offer.person)) is None:
            for person in filter(None, (offer.person, member)):
                tx.redraw(decision=decision.id, to=person)
            restore_votes(tx, decision, {offer.seat})
            if offer.seat not in load_facts(tx, decision).responded:
                notify(tx, "reminder", decision, offer.person, about, data={"seat": offer.seat, "place_free": True})


def tell_member_covered(tx: Transaction, decision: Decision, vote: CastBallotFact | Statement) -> None:
    """If a deputy cast this vote, tell their member, and take the buttons off the member's own request."""
    member = find_member_covered(tx, decision, vote)
    if member is not None and not is_only_response(tx, decision, vote):
        data = {"vote": vote.id, "person": get_voter(vote)}
        key = make_key("deputy-voted", name_ballot(decision.id, vote.id))
        tx.post("deputy-voted", body=decision.body, to=member, key=key, decision=decision.id, data=data)
        tx.redraw(decision=decision.id, to=member)
