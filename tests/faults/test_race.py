"""I2, I6, I7: voters against the deadline. Whoever was told that the vote is recorded is in the count, and nobody else."""

import asyncio
import json
import random
from datetime import timedelta

import psycopg
import pytest

from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Choice
from bot.services.briefs.explanation import VerifyQuery, verify
from bot.services.decisions.closing import Closed, CloseDecision, NotDue, close_decision
from bot.services.votes.ballots import BallotCast, CastBallot, cast_ballot
from storage.facts import Act
from storage.store import Store
from tests.faults.helpers.race import Track, track
from tests.support.databases import postgres_url
from tests.support.services.world import DEADLINE, PEOPLE, TEAM, World
from tests.support.waiting import patient

__all__ = ["patient", "track"]
VOTES = [(person, choice) for choice in (Choice.AGAINST, Choice.FOR) for person in PEOPLE.values()][:20]


async def _race(
    track: Track, decision: str, number: int, head_start: timedelta
) -> tuple[list[Closed], list[BallotCast]]:
    async def vote(n: int, person: str, choice: Choice):
        await asyncio.sleep(0.0008 * n)
        act = Act(team=TEAM, person=person, request=f"v{number}-{n}", via="test", action_ts=f"1764000000.{n:06}")
        return await track.store(n).run(cast_ballot, CastBallot(act=act, decision=decision, choice=choice))

    async def close(store: Store):
        while True:
            answer = await store.run(close_decision, CloseDecision(act=Act(team=TEAM, person=""), decision=decision))
            if isinstance(answer, Closed) or answer.state == "closed":
                return answer
            await asyncio.sleep(0.0005)

    track.set(DEADLINE - head_start)
    closers = [close(world.store) for world in track.worlds]
    answers = await asyncio.gather(*closers, *(vote(n, *who) for n, who in enumerate(VOTES)))
    assert all(isinstance(answer, (Closed, NotDue)) for answer in answers[: len(closers)])
    closed = [answer for answer in answers if isinstance(answer, Closed)]
    return closed, [answer for answer in answers if isinstance(answer, BallotCast)]


@pytest.mark.parametrize("rounds", [25, pytest.param(200, marks=pytest.mark.long)])
async def test_nobody_is_acknowledged_and_not_counted_nor_counted_after_the_close(track, rounds):
    world = track.worlds[0]
    decisions = [await world.opened(if_asked="different") for _ in range(rounds)]
    chance = random.Random(20261122)
    early = late = 0
    longest = 60.0 if len(track.worlds) > 1 else 16.0
    for number, decision in enumerate(decisions):
        head_start = timedelta(milliseconds=chance.uniform(2, longest))
        closed, acknowledged = await _race(track, decision, number, head_start)
        longest = _fairer(longest, len(acknowledged))
        stored = await world.look(lambda tx, of=decision: tx.ballots(of, live_only=False))
        assert len(closed) == 1, "closed not exactly once"
        assert {ballot.id for ballot in stored} == {answer.ballot for answer in acknowledged}
        assert all(ballot.cast_at < DEADLINE for ballot in stored), "a vote after the deadline"
        live = {ballot.seat: ballot.choice for ballot in stored if ballot.live}
        assert len(live) == len({ballot.seat for ballot in stored}), "a seat that voted has no live ballot"
        assert closed[0].votes_for == sum(choice is Choice.FOR for choice in live.values())
        assert closed[0].votes_against == sum(choice is Choice.AGAINST for choice in live.values())
        early, late = early + len(acknowledged), late + len(VOTES) - len(acknowledged)
    assert early > rounds, "hardly any vote came in time: the race was none"
    assert late > rounds, "hardly any vote came too late: the race was none"
    await _the_log_agrees(world, decisions)
    print(f"{rounds} rounds, {early} in time, {late} too late, 0 lost")


async def test_a_vote_that_waited_for_the_decision_until_after_the_deadline_is_too_late(patient):
    track, url = Track(), postgres_url()
    await track.start(url, 1)
    (world,) = track.worlds
    decision = await world.opened()
    vote = CastBallot(act=Act(team=TEAM, person=PEOPLE["gp"], request="v"), decision=decision, choice=Choice.FOR)
    track.set(DEADLINE - timedelta(seconds=1))
    with psycopg.connect(url) as somebody:
        somebody.execute("SELECT 1 FROM decisions FOR UPDATE")
        waiting = asyncio.create_task(world.store.run(cast_ballot, vote))
        await asyncio.sleep(0.5)
        assert not waiting.done()
        track.set(DEADLINE)
    answer = await waiting
    assert isinstance(answer, Refusal)
    assert answer.finding.code == "decision-closed"
    assert await world.look(lambda tx: tx.ballots(decision, live_only=False)) == ()
    await world.store.stop()


def _fairer(longest: float, in_time: int) -> float:
    """How far ahead of the deadline the next race starts at most: further where the machine is slow, less where it is fast."""
    if in_time == 0:
        return min(longest * 1.5, 20_000.0)
    return max(longest / 1.5, 4.0) if in_time == len(VOTES) else longest


async def _the_log_agrees(world: World, decisions: list[str]) -> None:
    """Each decision closes once in the log, and no ballot of it stands behind the close."""
    world.body = (await world.store.bodies())[0].id
    closed: set[str] = set()
    for event in await world.look(lambda tx: tuple(tx.audit(world.body))):
        said = json.loads(event.bytes)["data"]
        if event.type == "slack:ballot:cast":
            assert said["decision"] not in closed, "a ballot behind the close"
        elif event.type.endswith("decision:closed"):
            assert said["decision"] not in closed, "closed twice"
            closed.add(said["decision"])
    assert closed == set(decisions)
    assert (await world.ask(verify, VerifyQuery, "")).problems == ()
