"""A practice vote lets everybody try the buttons, says what it would be worth, and leaves nothing behind."""

import asyncio
from datetime import timedelta

from bot.jobs.periodic import sweep
from bot.rules.facts.record import Choice
from bot.services.bodies.practice import (
    LASTS,
    BeginPractice,
    EndPractice,
    Practised,
    TryVote,
    begin_practice,
    end_practice,
    try_vote,
)
from tests.support.services.planning import planning_group
from tests.support.services.world import ATTENDING, CHANNEL, GUEST, PEOPLE, SEATS, TEAM, refused

LEAD, GP, DENTAL = PEOPLE["lead"], PEOPLE["gp"], PEOPLE["dental"]


async def begins(world, by=LEAD, channel=CHANNEL):
    return await world.do(begin_practice, BeginPractice, by, channel=channel)


async def tries(world, practice, by, choice=Choice.FOR):
    return await world.do(try_vote, TryVote, by, practice=practice, choice=choice)


async def told(world, kind):
    return [one["data"] for one in await world.parcels(kind)]


async def test_everybody_tries_it_and_nothing_is_left_of_it(either):
    before = await either.events(), await either.rows()
    practice = (await begins(either)).practice
    for seat in SEATS:
        await tries(either, practice, PEOPLE[seat])
    await tries(either, practice, GP, Choice.AGAINST)
    await tries(either, practice, GUEST)
    receipts = {one["to"]: one["data"] for one in await either.parcels("practice-receipt")}
    assert receipts[GP] == {"choice": "against", "votes": True}
    assert receipts[GUEST] == {"choice": "for", "votes": False}
    assert [one["count"] for one in await told(either, "practice-card")] == [len(SEATS) + 1]
    assert isinstance(await either.do(end_practice, EndPractice, LEAD, practice=practice), Practised)
    (result,) = await told(either, "practice-result")
    assert (result["count"], result["result"], result["votes"]) == (len(SEATS) + 1, "carried", [11, 1, 0])
    assert (await either.events(), await either.rows()) == before
    assert await either.look(lambda tx: tx.practice_in(either.body)) is None
    opened = await either.open()
    assert opened.ref == "cluster-2026-1"


async def test_it_ends_by_itself_after_an_hour(world):
    practice = (await begins(world)).practice
    await tries(world, practice, GP)
    world.now += LASTS - timedelta(minutes=1)
    await sweep(world.store)
    assert await told(world, "practice-result") == []
    world.now += timedelta(minutes=1)
    refused(await tries(world, practice, DENTAL), "practice-over")
    await sweep(world.store)
    (result,) = await told(world, "practice-result")
    assert (result["count"], result["result"]) == (1, "inquorate")
    assert [one["over"] for one in await told(world, "practice-card")] == [True]
    refused(await tries(world, practice, DENTAL), "practice-over")


async def test_two_at_once_are_both_counted(either):
    practice = (await begins(either)).practice
    taps = [TryVote(act=either.act(PEOPLE[s]), practice=practice, choice=Choice.FOR) for s in SEATS]
    await asyncio.gather(*(either.store.run(try_vote, tap) for tap in taps))
    assert len((await either.look(lambda tx: tx.practice_in(either.body))).answers) == len(SEATS)


async def test_whoever_may_open_a_decision_begins_one_and_only_they_end_it_early(world):
    log = await world.events()
    refused(await begins(world, ATTENDING["finance"]), "not-entitled", "2.2")
    refused(await begins(world, LEAD, "C0ELSEWHERE"), "practice-elsewhere")
    practice = (await begins(world)).practice
    refused(await begins(world, GP), "practice-held")
    refused(await world.do(end_practice, EndPractice, GP, practice=practice), "not-your-practice")
    assert await world.events() == log, "a refusal leaves no line either"


async def test_a_body_that_votes_only_in_meetings_can_practise_too(world):
    await planning_group(world)
    here = await world.look(lambda tx: tx.body(world.body))
    holders = await world.look(lambda tx: tx.holders(world.body))
    practice = (await begins(world, next(filter(None, holders.values())), here.channel)).practice
    for person in filter(None, holders.values()):
        await tries(world, practice, person)
    by = next(filter(None, holders.values()))
    await world.do(end_practice, EndPractice, by, practice=practice)
    (result,) = await told(world, "practice-result")
    assert result["result"] == "carried"
    assert here.team == TEAM
