"""The secretary takes a sub-item out of its heading in Edit item."""

from tests.stories.meetings.helpers.agenda_check import paste
from tests.support.stories.meetings.running import called, workspace

__all__ = ["workspace"]


async def test_ticking_the_box_makes_a_sub_item_a_main_item(workspace):
    await called(workspace)
    screen = await paste(workspace, "7. Hall\n7.1 Roof\n7.2 Doors")
    await screen.submit()
    row = next(block for block in screen.view["blocks"] if "7.1 Roof" in str(block.get("text")))
    menu = row["accessory"]
    await screen.slack.press_view(screen.user, menu["action_id"], menu["options"][0]["value"], block_id=row["block_id"])
    await screen.submit(leaves_heading=["No longer part"])
    assert screen.text.index("7.2 Doors") < screen.text.index("\nRoof")
    assert "part of" not in screen.text
