"""A show of hands on a ratification: who is listed, and how their answers become the command that records it."""

from __future__ import annotations

from dataclasses import astuple, replace
from hashlib import sha256
from typing import TYPE_CHECKING

from bot.rules.conduct.acting import find_casting_only
from bot.rules.facts.record import Capacity, Choice
from bot.rules.forecast.ratified import count_proxy_votes, find_voteless_in
from bot.services.record.ratification_votes import list_free_proxies
from bot.services.votes.show_of_hands import NO_VOTE, ShowOfHands, Voter, build_hands, resolve_answers

if TYPE_CHECKING:
    from collections.abc import Iterator

    from bot.services.meetings.ratification import Ratify
    from bot.services.record.ratification_votes import MeetingAsked
    from bot.services.votes.show_of_hands import HandsEntered


def list_hands(decision: str, asked: MeetingAsked) -> ShowOfHands:
    """List everyone present who may vote on the ratification, and each free proxy that they hold."""
    voted = [seat for seat, choice in count_proxy_votes(asked.terms, asked.vote).items() if choice is not None]
    hands = build_hands(asked.terms, tuple(_list_voters(asked)), voted)
    listed = {voter.person for hand in hands for voter in hand.voters}
    return ShowOfHands(
        decision=decision,
        terms=asked.terms,
        hands=hands,
        fingerprint=sha256(repr((decision, [astuple(hand) for hand in hands])).encode()).hexdigest()[:16],
        names={person: name for person, name in asked.names.items() if person in listed},
        members={seat: asked.names.get(person, "") for seat, person in asked.holders.items()},
        votes_in=len(voted),
    )


def add_hands(command: Ratify, asked: MeetingAsked, entered: HandsEntered) -> Ratify:
    """Return the command with these answers, which must be complete. Anyone who was not listed did not vote."""
    hands = list_hands(command.decision, asked).hands
    answers = resolve_answers(hands, entered)
    votes = [(voter, answers[hand.key][0]) for hand in hands for voter in hand.voters]
    in_person = {voter.seat: answer for voter, answer in votes if not voter.proxy}
    cast = {voter.seat: Choice(answer) for voter, answer in votes if voter.proxy and answer != NO_VOTE}
    # A chair with no ordinary vote has not withheld one, so the others can still be unanimous.
    seats = [seat for seat in asked.vote.counted if seat != find_casting_only(asked.terms, asked.vote.presiding)]

    def list_seats(answer: str) -> tuple[str, ...]:
        return tuple(seat for seat in seats if in_person.get(seat, NO_VOTE) == answer)

    return replace(
        command,
        voted=True,
        against=list_seats(Choice.AGAINST),
        abstained=list_seats(Choice.ABSTAIN),
        not_voting=list_seats(NO_VOTE),
        proxy_votes=tuple(cast.items()),
        unused_proxies=tuple(proxy.grantor for proxy in asked.vote.proxies if proxy.grantor not in cast),
    )


def _list_voters(asked: MeetingAsked) -> Iterator[Voter]:
    vote, people = asked.vote, asked.people
    voteless = find_voteless_in(asked.terms, vote)
    for seat in vote.counted:
        if seat in people and seat in asked.terms.voters and seat not in voteless:
            capacity = Capacity.ALTERNATE if seat in vote.acting else Capacity.SELF
            yield Voter(seat=seat, person=people[seat], capacity=capacity)
    for proxy in list_free_proxies(asked, vote.present):
        yield Voter(seat=proxy.grantor, person=people[proxy.holder], proxy=proxy.grantor)
