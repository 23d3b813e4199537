"""A member says at the last moment that a decision involves spending: it closes by one rule or by the other, never by neither."""

import asyncio
import random
from datetime import timedelta

from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Choice
from bot.services.briefs.explanation import VerifyQuery, verify
from bot.services.decisions.closing import Closed, CloseDecision, close_decision
from bot.services.decisions.spending_flags import MoneySaid, SayMoney, say_money
from bot.services.votes.ballots import BallotCast, CastBallot, cast_ballot
from storage.facts import Act
from tests.faults.helpers.race import Track, track
from tests.support.services.world import DEADLINE, PEOPLE, SEATS, TEAM
from tests.support.waiting import patient

__all__ = ["patient", "track"]
ROUNDS = 30
HIDDEN = {"decision_class": "ordinary", "amount": ""}


async def _race(track: Track, decision: str, number: int, head_start: timedelta) -> list[object]:
    """Two members say so and one votes, in any order, while every replica wants to close it."""

    def act(person: str, what: str) -> Act:
        return Act(team=TEAM, person=person, request=f"{what}{number}-{person}", via="test")

    async def say(n: int, person: str) -> object:
        await asyncio.sleep(0.002 * n)
        command = SayMoney(act=act(person, "m"), decision=decision, reason="It pays rent")
        return await track.store(n).run(say_money, command)

    async def vote(person: str) -> object:
        command = CastBallot(act=act(person, "v"), decision=decision, choice=Choice.FOR)
        return await track.store(number).run(cast_ballot, command)

    async def close(n: int) -> object:
        while True:
            command = CloseDecision(act=Act(team=TEAM, person=""), decision=decision)
            answer = await track.store(n).run(close_decision, command)
            if isinstance(answer, Closed) or answer.state != "open" or answer.closes_at != DEADLINE.isoformat():
                return answer
            await asyncio.sleep(0.0005)

    track.set(DEADLINE - head_start)
    members = (say(n, PEOPLE[seat]) for n, seat in enumerate(("dental", "gp")))
    return list(await asyncio.gather(*members, vote(PEOPLE[SEATS[7]]), *(close(n) for n in range(len(track.worlds)))))


async def test_it_is_said_in_time_and_seven_carry_it_no_more_or_too_late_and_they_do(track):
    world = track.worlds[0]
    chance, longest = random.Random(20261217), 30.0
    said, decisions = [], [await world.opened(**HIDDEN, if_asked="different") for _ in range(ROUNDS)]
    for decision in decisions:
        await world.votes(decision, SEATS[:7])
    for number, decision in enumerate(decisions):
        answers = await _race(track, decision, number, timedelta(milliseconds=chance.uniform(0, longest)))
        in_time = [one for one in answers if isinstance(one, MoneySaid)]
        closed = [one for one in answers if isinstance(one, Closed)]
        assert (len(in_time), len(closed)) in {(1, 0), (0, 1)}, answers
        assert all(one.result == "carried" for one in closed)
        kept = await world.look(lambda tx, of=decision: tx.decision(of))
        assert kept.money_class == ("financial" if in_time else None)
        votes = await world.look(lambda tx, of=decision: tx.ballots(of))
        assert len(votes) == 7 + sum(isinstance(one, BallotCast) for one in answers)
        assert sum(isinstance(one, Refusal) for one in answers[:2]) == 2 - len(in_time)
        longest = longest / 1.5 if in_time else min(longest * 1.5, 20_000.0)
        said += [decision] if in_time else []
    assert 0 < len(said) < ROUNDS, "nobody raced"
    track.set(DEADLINE + timedelta(days=2))
    for decision in said:
        command = CloseDecision(act=Act(team=TEAM, person=""), decision=decision)
        assert (await world.store.run(close_decision, command)).result == "lost"
    assert (await world.ask(verify, VerifyQuery, "")).problems == ()
