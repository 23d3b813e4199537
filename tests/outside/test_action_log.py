"""Earlier actions are ticked off on the web page too, where a tick is sent only with the next press."""

from tests.support.outside.pages import demo, sign_in_as
from tests.support.stories.meetings.earlier_actions import count_closed, reach_matters_arising, start_with_actions
from tests.support.stories.meetings.running import LEAD

__all__ = ["demo"]

TASKS = ["Book the hall", "Order grit", "Ring the bank"]
BOXES = "Earlier actions closed"


async def test_a_tick_during_the_meeting_is_saved_by_any_press(demo):
    await reach_matters_arising(demo, TASKS)
    phone = await sign_in_as(demo, LEAD)
    await phone.press("Run meeting")
    await phone.press("Add action", {BOXES: ["Order grit"]})
    assert await count_closed(demo) == 1


async def test_a_write_up_offers_the_ticks_on_its_agenda(demo):
    await start_with_actions(demo, TASKS, days_later=2)
    phone = await sign_in_as(demo, LEAD)
    await phone.press("Run meeting")
    await phone.press("Earlier actions")
    await phone.press("Tick all")
    assert "Earlier actions saved." in (await phone.press("Save")).text
    assert await count_closed(demo) == 3
