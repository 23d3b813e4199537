"""Apply the statements of members who deny how they were counted at a meeting."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.rules.facts.record import Capacity, Choice
from bot.services.people.unconfirmed_alternates import latest
from bot.services.record.ratification_votes import judged_there
from storage.facts import CastBallotFact
from storage.facts.around_meetings import Denies

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable, Iterator

    from bot.rules.facts.record import MeetingVote
    from bot.services.people.room import Room
    from bot.services.record.facts import DecisionFacts
    from storage.facts import Decision, Ratification
    from storage.facts.around_meetings import Denial
    from storage.transaction import Transaction


def denials(tx: Transaction, decision: str) -> tuple[Denial, ...]:
    """Return a decision's denials, except those withdrawn or made by a deputy whom the member did not send."""
    live = [denial for denial in tx.denials(decision) if denial.said is not Denies.NOTHING]
    return tuple(denial for denial in live if not _is_unsent(tx, denial))


def find_latest_denials(tx: Transaction, meeting: str) -> tuple[Denial, ...]:
    """Return the last thing that each person has said about how they were counted at a meeting."""
    last = {denial.person: denial for denial in tx.denials_at(meeting)}
    return tuple(denial for denial in last.values() if not _is_unsent(tx, denial))


def _is_unsent(tx: Transaction, denial: Denial) -> bool:
    word = latest(tx.sendings(denial.meeting)).get((denial.seat, denial.person))
    return word is not None and word.sent is False


def without(facts: DecisionFacts, said: Iterable[Denial], recorded: Collection[str] = ()) -> DecisionFacts:
    """Return the facts as they would be if these denials were true: each person was absent, or was against.

    `recorded` has the references of the votes that others recorded. Only those are lost by being absent.
    """
    room = facts.room
    said = [denial for denial in said if room is not None and denial.meeting == room.meeting and not denial.of_proxy]
    if room is None or not said:
        return facts
    absent = {denial.person for denial in said if denial.said is Denies.ABSENT}
    objectors = {denial.person for denial in said}
    in_count = frozenset(seat for seat, person in facts.count_voters.items() if person in objectors)
    facts = replace(
        facts,
        unnamed=facts.unnamed and replace(facts.unnamed, set_aside=in_count),
        ballots=tuple(vote for vote in facts.ballots if vote.cast_by not in absent or vote.id not in recorded),
        proxy_votes=tuple(vote for vote in facts.proxy_votes if vote.cast_by not in absent or vote.id not in recorded),
    )
    voters = {ballot.cast_by for ballot in facts.ballots}
    room = _correct_room(facts, room, [denial for denial in said if denial.person not in absent & voters])
    if room.agreed:
        return replace(facts, room=room)
    heard = (
        ballot
        for ballot in facts.ballots
        if ballot.seat not in room.objecting or room.there[ballot.seat] == ballot.cast_by
    )
    left = replace(facts, room=room, ballots=tuple(heard))
    return replace(left, ballots=(*left.ballots, *_list_votes_against(left, room, said)))


def _correct_room(facts: DecisionFacts, room: Room, claims: list[Denial]) -> Room:
    """Return the attendance with those who deny agreeing present in their seats, and the absent removed."""
    absent, against = _find_seats(claims, Denies.ABSENT), _find_seats(claims, Denies.AGREEING)
    there = {**room.there, **{row.seat: row.person for row in claims if row.seat in against}}
    there = {seat: person for seat, person in there.items() if seat not in absent}
    own = {row.seat for row in facts.electorate if row.seat in against and there[row.seat] == row.person}
    return replace(room, there=there, sent=(room.sent | against) - own - absent, objecting=against)


def _list_votes_against(facts: DecisionFacts, room: Room, claims: list[Denial]) -> Iterator[CastBallotFact]:
    """Yield a vote against for each person who denies having agreed and has no ballot."""
    for denial in claims:
        if denial.said is Denies.AGREEING and denial.seat not in facts.answered:
            yield CastBallotFact(
                team=denial.team,
                id=denial.id,
                decision=denial.decision,
                seat=denial.seat,
                cast_by=denial.person,
                capacity=Capacity.ALTERNATE if denial.seat in room.sent else Capacity.SELF,
                choice=Choice.AGAINST,
                cast_at=facts.decision.opened_at,
            )


def fallen(tx: Transaction, decision: Decision, answer: Ratification) -> bool:
    """Return whether a meeting's ratification fails once the members' denials are applied.

    A refusal never falls, because that would let spending start again on one person's word.
    """
    return answer.ratified and is_undermined(tx, decision, answer)


def is_undermined(tx: Transaction, decision: Decision, answer: Ratification) -> bool:
    """Return whether a meeting could have answered differently, or not at all, if the members' denials are true."""
    claims = [denial for denial in denials(tx, decision.id) if denial.meeting == answer.meeting]
    if answer.vote is None or not claims:
        return False
    left = vote_without(answer.vote, claims)
    if not judged_there(tx, decision, left, ratified=answer.ratified).met:
        return True
    if answer.ratified:
        return False
    if any(row.ratified and row.meeting == answer.meeting for row in tx.meeting_answers(decision.id)):
        # The question was put again, and earlier denials were of agreeing to ratify.
        claims = [denial for denial in claims if denial.at > answer.at]
    return judged_there(tx, decision, _count_in_favour(left, claims), ratified=True).met is True


def _count_in_favour(vote: MeetingVote, claims: Collection[Denial]) -> MeetingVote:
    """Return the vote of a meeting that refused to ratify, counting those who deny agreeing as in favour.

    Everyone else counts as against, unless their votes were recorded.
    """
    favour = _find_seats(claims, Denies.AGREEING)
    vote = _change_proxies(vote, claims, Choice.FOR)
    if vote.voted:
        return replace(vote, against=tuple(seat for seat in vote.against if seat not in favour))
    return replace(vote, against=tuple(seat for seat in vote.counted if seat not in favour), abstained=())


def ratified_since(tx: Transaction, decision: Decision) -> Ratification | None:
    """Return the meeting's answer on ratification, or None if there is none or denials have overturned it."""
    answer = tx.ratification(decision.id)
    return None if answer is None or fallen(tx, decision, answer) else answer


def vote_without(vote: MeetingVote, said: Iterable[Denial]) -> MeetingVote:
    """Return a ratification vote as it would be if these denials were true: each was absent, or was against."""
    said = tuple(said)
    vote = _change_proxies(vote, said, Choice.AGAINST)
    absent, against = _find_seats(said, Denies.ABSENT), _find_seats(said, Denies.AGREEING)
    back = sorted(against.difference(vote.present))
    return replace(
        vote,
        present=tuple(seat for seat in (*vote.present, *back) if seat not in absent),
        acting=tuple(seat for seat in vote.acting if seat not in absent),
        against=(*(seat for seat in vote.against if seat not in absent | against), *sorted(against)),
        abstained=tuple(seat for seat in vote.abstained if seat not in absent | against),
        not_voting=tuple(seat for seat in vote.not_voting if seat not in absent | against),
        proxies=tuple(proxy for proxy in vote.proxies if proxy.holder not in absent),
    )


def _change_proxies(vote: MeetingVote, claims: Iterable[Denial], choice: Choice) -> MeetingVote:
    seats = {denial.seat for denial in claims if denial.of_proxy}
    proxies = (replace(proxy, instruction=choice) if proxy.grantor in seats else proxy for proxy in vote.proxies)
    return replace(vote, proxies=tuple(proxies))


def _find_seats(claims: Iterable[Denial], kind: Denies) -> frozenset[str]:
    return frozenset(denial.seat for denial in claims if denial.said is kind and not denial.of_proxy)
