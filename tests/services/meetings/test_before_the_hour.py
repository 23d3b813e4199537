"""A meeting gathers a little before the hour in its notice, and decides nothing until then."""

from datetime import timedelta

import pytest

from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.running import CloseMeeting, SettleItem, close_meeting, settle_item
from bot.services.minutes.minutes import ApproveMinutes, SendMinutes, approve_minutes, send_minutes
from storage.facts import ItemState
from tests.support.services.meeting_world import HELD, LEAD, SEVEN, attended, called, gathered, matters, put
from tests.support.services.world import MEETING, refused

EARLY = "before-its-time"


async def gathered_early(world, early=timedelta(minutes=59)):
    """Half of the members are there, and the hour has not come."""
    meeting = await called(world)
    world.now = HELD - early
    await world.do(begin, Begin, LEAD, meeting=meeting)
    await attended(world, meeting)
    return meeting


async def closes(world, meeting):
    return await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)


@pytest.mark.parametrize("consensus", ["agreed", "vote"])
async def test_those_who_come_early_decide_nothing_before_the_others_can_be_there(either, consensus):
    meeting = await gathered_early(either)
    finding = refused(await put(either, meeting, consensus=consensus), EARLY)
    assert finding.facts["held_at"] == HELD.isoformat()
    either.now = HELD
    assert hasattr(await put(either, meeting, consensus=consensus), "decision")


async def test_a_meeting_is_not_over_nor_an_item_finished_before_its_hour(world):
    meeting = await gathered_early(world, timedelta(minutes=5))
    item = (await matters(world, meeting))[0].id
    for outcome in (ItemState.DONE, ItemState.DEFERRED):
        refused(await world.do(settle_item, SettleItem, LEAD, item=item, outcome=outcome), EARLY)
    refused(await closes(world, meeting), EARLY)
    assert len(await matters(world, meeting)) == 2
    world.now = HELD
    assert hasattr(await world.do(settle_item, SettleItem, LEAD, item=item, outcome=ItemState.DONE), "following")
    assert hasattr(await closes(world, meeting), "meeting")


async def test_minutes_are_approved_by_a_meeting_whose_hour_has_come(world):
    before = await gathered(world)
    await closes(world, before)
    await world.do(send_minutes, SendMinutes, LEAD, meeting=before)
    after = (await world.look(lambda tx: tx.meetings(world.body)))[-1]
    assert after.held_at == MEETING
    world.now = MEETING - timedelta(minutes=30)
    await world.do(begin, Begin, LEAD, meeting=after.id)
    await attended(world, after.id, SEVEN)
    refused(await world.do(approve_minutes, ApproveMinutes, LEAD, meeting=before), EARLY)
    world.now = MEETING
    assert hasattr(await world.do(approve_minutes, ApproveMinutes, LEAD, meeting=before), "meeting")
