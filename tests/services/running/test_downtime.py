"""A result says if Quorate was unavailable for much of the vote."""

from datetime import timedelta

import pytest

from bot import jobs
from tests.services.inbox import Inbox
from tests.services.meetings.test_roll import assert_verifies
from tests.services.world import CHANNEL, DEADLINE, PEOPLE, SEATS, START

QUARTER, MINUTE = timedelta(days=1), timedelta(minutes=1)


async def beat(world, *moments):
    """Store a heartbeat at each moment, with the database's own clock following the test's."""
    world.store._engine.clock = lambda _link: world.now
    for world.now in moments:
        await jobs.record_heartbeat(world.store)


async def close(world, at=DEADLINE):
    world.now = at
    await jobs.close_due_votes(world.store)
    return Inbox(world, "result", "result-notice")


async def test_the_result_counts_only_the_downtime_within_the_vote(either):
    await either.opened()
    await beat(either, START + MINUTE)
    inbox = await close(either, DEADLINE + timedelta(days=5))
    assert "No one could vote for at least 7 days, because Quorate was unavailable." in (await inbox.texts(CHANNEL))[0]
    assert "decision.again" in await inbox.actions(PEOPLE["lead"])
    assert "decision.again" not in await inbox.actions(PEOPLE["gp"])
    await assert_verifies(either)


@pytest.mark.parametrize(("down", "is_said"), [(QUARTER - MINUTE, False), (QUARTER, True), (QUARTER + MINUTE, True)])
async def test_outages_that_add_up_to_a_quarter_are_reported_even_if_it_carried(world, down, is_said):
    world.now = DEADLINE - 4 * QUARTER - timedelta.resolution  # Each act moves the clock on by a microsecond.
    await world.votes(await world.opened(), SEATS[:9])
    await beat(world, DEADLINE - down, DEADLINE - down / 2)
    inbox = await close(world)
    assert ("unavailable" in (await inbox.texts(CHANNEL))[0]) is is_said
    assert ("decision.again" in await inbox.actions(PEOPLE["lead"])) is is_said


async def test_a_restart_is_not_downtime(world):
    decision = await world.opened()
    await beat(world, START + MINUTE)
    for gap, total in ((299, None), (300, 300), (301, 601)):
        await beat(world, world.now + timedelta(seconds=gap))
        assert (await world.look(lambda tx: tx.decision(decision))).downtime_seconds == total
