from datetime import timedelta

from bot.services.meetings.chairing import Begin, begin
from tests.support.services.alternates.alternates import nominate
from tests.support.services.conflicts.conflicts import declare
from tests.support.services.conflicts.item_conflicts import declare as declare_on_item
from tests.support.services.meeting_world import HELD, attended, called, matters, put
from tests.support.services.votes.proxies import give
from tests.support.services.world import PEOPLE, SEATS


async def busy(world):
    """A body in which a bit of everything is under way: votes, conflicts, offers, a meeting, a ratification."""
    meeting = await called(world)
    await carried(world)
    world.now = HELD - timedelta(days=1)
    decision = await world.opened(title="Open still", date="2026-12-20", if_asked="different")
    await declare(world, decision)
    await nominate(world, decision)
    await give(world, decision)
    world.now = HELD
    await world.do(begin, Begin, PEOPLE["lead"], meeting=meeting)
    await attended(world, meeting)
    await put(world, meeting)
    await declare_on_item(world, (await matters(world, meeting))[1].id)
    world.now = HELD + timedelta(hours=1)


async def carried(world):
    """A financial decision that waits for its signature and for the next meeting."""
    decision = await world.opened(if_asked="different")
    await world.votes(decision, SEATS[:10])
    await world.close(decision)
    return decision
