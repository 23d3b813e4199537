"""The minutes of an interest that came from an earlier meeting with a deferred item."""

import pytest

from bot.documents.model.kept import said_in
from bot.services.conflicts.declaring_and_ruling import DeclareOnItem, declare_on_item
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.running import CloseMeeting, SettleItem, close_meeting, settle_item
from bot.text import words
from bot.views.papers.minutes import minutes
from storage.facts import ItemState
from tests.services.conflicts.helpers.recorded_interests import DENTIST, NATURE, OTHERS, record, start
from tests.support.services.meeting_world import LEAD, attended, look
from tests.support.services.world import MEETING, SEATS


async def read_minutes(world, meeting):
    return said_in(minutes(await look(world, meeting, LEAD), words()))


@pytest.mark.parametrize("is_present", [True, False])
async def test_a_member_is_not_minuted_as_declaring_again(world, is_present):
    meeting, item = await start(world)
    await record(world, item)
    await world.do(settle_item, SettleItem, LEAD, item=item, outcome=ItemState.DEFERRED)
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    (later,) = await world.look(lambda tx: tx.meetings(world.body, after=world.now))
    world.now = MEETING
    await world.do(begin, Begin, LEAD, meeting=later.id)
    await attended(world, later.id, SEATS if is_present else OTHERS)
    text = await read_minutes(world, later.id)
    assert "had previously declared a financial interest" in text


async def test_an_absent_member_can_declare_for_this_meeting(world):
    meeting, item = await start(world, OTHERS)
    await world.do(declare_on_item, DeclareOnItem, DENTIST, item=item, kind="financial", nature=NATURE)
    text = await read_minutes(world, meeting)
    assert "declared a financial interest" in text
    assert "previously" not in text
