"""A meeting that was closed without coming to a ratification has not ratified; the next one is asked."""

from datetime import timedelta

import pytest

from bot.services.meetings.running import CloseMeeting, SettleItem, close_meeting, settle_item
from storage.facts import ItemKind, ItemState
from tests.services.meetings.helpers.everybody_heard import sits
from tests.support.services.meeting_world import LEAD, look
from tests.support.services.meetings.following import carried, prompted, ratifies
from tests.support.services.world import MEETING, refused


async def closed(world, *, taken):
    """The next meeting, begun and closed; whether it dealt with the item."""
    meeting = (await world.look(lambda tx: tx.meetings(world.body)))[0].id
    await sits(world, meeting, at=MEETING)
    item = next(one.item for one in (await look(world, meeting)).items if one.item.kind is ItemKind.RATIFICATION)
    if taken:
        await world.do(settle_item, SettleItem, LEAD, item=item.id, outcome=ItemState.DONE)
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)


@pytest.mark.parametrize("taken", [False, True])
async def test_only_a_meeting_that_dealt_with_it_has_ratified_once_it_is_closed(either, taken):
    world = either
    decision = await carried(world, decision_class="ordinary", amount="")
    await closed(world, taken=taken)
    assert await prompted(world, world.now + timedelta(days=20)) == taken
    answer = await ratifies(world, decision)
    if taken:
        assert answer.ratified
    else:
        refused(answer, "no-meeting-yet", "3.2.6")
