"""What stands before its reader is drawn anew on a later day as on its own: only what is settled loses its button."""

import asyncio
from types import SimpleNamespace

import pytest

from bot.delivery.outbox import Delivery
from bot.jobs.periodic import sweep
from tests.services.duties.helpers.digests_redrawn import GP, MINUTE, MORNING
from tests.support.services.reminded import A_DAY, digests, done, give, goes_to
from tests.support.waiting import until


class Screen:
    """Slack as the GP sees it: each message by its time stamp, as it stands now."""

    def __init__(self):
        self.shown, self.drawn = {}, 0

    async def chat_postMessage(self, *, channel, blocks, **_):  # noqa: N802  Slack's own name
        self.shown[ts := f"{len(self.shown) + 1}.0"] = (channel, blocks)
        return {"channel": channel, "ts": ts}

    async def chat_update(self, *, channel, ts, blocks, **_):
        self.shown[ts], self.drawn = (channel, blocks), self.drawn + 1

    def buttons(self):
        """The actions that the GP can say are done."""
        said = [str(blocks) for channel, blocks in self.shown.values() if channel == GP]
        return {action for action in ("A1", "A2") if any(f"'value': '{action}'" in one for one in said)}


async def delivered(world, screen, found):
    """The outbox at work until `found`."""
    delivery = Delivery(world.store, screen, SimpleNamespace(now=lambda: world.now))
    carrier = asyncio.create_task(delivery.run())
    try:
        await until(found, "the digest on the screen")
    finally:
        await delivery.stop(carrier, 5)


@pytest.mark.parametrize("days", [0, 1, 5])
async def test_when_one_duty_is_settled_the_others_stay_in_the_message_that_told_them(world, days):
    screen = Screen()
    for ident in ("A1", "A2"):
        await give(world, GP, ident=ident, due=(MORNING + A_DAY).date())
    await goes_to(world, MORNING + MINUTE)
    await delivered(world, screen, lambda: screen.buttons() == {"A1", "A2"})
    world.now += days * A_DAY + MINUTE
    await done(world)
    await sweep(world.store)
    owed = await digests(world, GP)
    await delivered(world, screen, lambda: "A1" not in screen.buttons())
    assert screen.buttons() == {"A2"}
    assert await digests(world, GP) == owed, "nothing is told again"
