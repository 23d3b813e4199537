"""The open actions that Run meeting shows under the minutes of the last meeting."""

from bot.services.meetings.running import TakeItem, take_item
from tests.services.minutes.stored_world import begin_next_meeting, hold_meeting, send
from tests.support.services.meeting_world import LEAD
from tests.support.views.meetings.consoles import read_screen


async def test_a_confidential_action_is_not_shown_during_part_one(world):
    await send(world, await hold_meeting(world))
    following = await begin_next_meeting(world)
    items = await world.look(lambda tx: tx.items(following))
    minutes = next(item for item in items if item.kind == "minutes")
    await world.do(take_item, TakeItem, LEAD, item=minutes.id)
    shown = str(await read_screen(world, following, LEAD))
    assert "Book the hall" in shown
    assert "Ring the solicitor" not in shown
