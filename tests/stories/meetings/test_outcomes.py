"""The shortest ways through "Run meeting": apologies at the start, Record as agreed, and actions for everyone."""

from tests.support.stories.meetings.running import GP, SECRETARY, begun, called, console, day, workspace
from tests.support.stories.sent_forms import each_sent_twice

__all__ = ["workspace"]


async def test_apologies_at_the_start_are_left_out_of_everyone_and_cannot_also_be_present(workspace):
    await called(workspace)
    await workspace.move(to=f"{day(workspace, 10)}T14:00:00+00:00")
    screen = console(workspace, SECRETARY)
    await screen.open()
    await screen.press("console.everyone")
    assert "Choose either Present or Apologies for Huw Bevan" in await screen.try_submit(apologies=["dental"])
    await screen.press("console.everyone")
    assert "Quorate, 11 present" in await screen.submit()


async def test_agreed_records_one_motion_unless_its_step_has_more_to_ask(workspace):
    await begun(workspace)
    screen = console(workspace, SECRETARY)
    await screen.open()
    await screen.open_business()
    await screen.go_to("Winter pressures")
    with each_sent_twice(workspace.slack):
        assert "Agreed by consensus" in await screen.submit(next="agreed", text="That we open more beds.")
    await screen.press("console.discuss")
    asked = await screen.submit(next="agreed", text="That we spend £900 on beds.")
    assert "Does this involve spending?" in asked
    assert asked.count("Carried") == 1  # The earlier motion is listed.
    assert screen.field("how")["element"]["initial_option"]["value"] == "agreed"
    await screen.press("meeting.action")
    assert "either a person or the whole" in await screen.try_submit(words="Count beds", owner=GP, everyone=["yes"])
    assert "added for everyone" in await screen.submit(owner=None)
