"""A ruling is announced again only once its item is known to be coming back."""

from datetime import timedelta

import pytest

from bot.services.agenda.automatic_items import update_agendas
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.rescheduling import StandDown, stand_down
from bot.services.meetings.running import CloseMeeting, close_meeting
from tests.support.services.conflicts.item_conflicts import declare, rule
from tests.support.services.meeting_world import HELD, LEAD, attended, called, matters
from tests.support.services.meetings.proxy_world import write
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE


@pytest.mark.parametrize("was_held", [False, True])
async def test_a_ruling_is_not_repeated_while_its_meeting_awaits_a_write_up(world, was_held):
    meeting = await called(world)
    item, *_ = await matters(world, meeting)
    await rule(world, await declare(world, item.id))
    world.now = HELD + timedelta(days=1)
    await write(world, lambda tx: update_agendas(tx, world.body) and None)
    assert len(await world.look(lambda tx: tx.matter_items(item.matter))) == 2
    assert await world.parcels("earlier-ruling") == []
    if was_held:
        accepted(await world.do(begin, Begin, LEAD, meeting=meeting))
        await attended(world, meeting)
        accepted(await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True))
    else:
        accepted(await world.do(stand_down, StandDown, LEAD, meeting=meeting, reason="Snow"))
    assert sorted(message["to"] for message in await world.parcels("earlier-ruling")) == [LEAD, PEOPLE["pharmacy"]]
