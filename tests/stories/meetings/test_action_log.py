"""A secretary ticks off and corrects a long action log, without leaving the meeting."""

from tests.support.stories.forms import read_store
from tests.support.stories.meetings.earlier_actions import count_closed, reach_matters_arising
from tests.support.stories.meetings.running import SECRETARY, workspace

__all__ = ["workspace"]

TASKS = [f"Task {number} " + "ŵ<&>" * 122 for number in range(201)]


def list_boxes(screen):
    fields = (block["element"] for block in screen.view["blocks"] if block["block_id"].startswith("arising."))
    return [option["value"] for field in fields for option in field["options"]]


async def test_every_one_of_many_long_actions_can_be_reached_and_ticked_off(workspace):
    screen = await reach_matters_arising(workspace, TASKS)
    assert len(list_boxes(screen)) == 20
    await screen.choose("arising.0", list_boxes(screen)[:2])
    assert await count_closed(workspace) == 2
    await screen.choose("arising.0", list_boxes(screen)[:1])
    assert await count_closed(workspace) == 1

    assert "1 to 20 of 200" in await screen.press("action.log")
    for _ in range(9):
        await screen.press("action.log~next")
    assert "181 to 200 of 200" in screen.text
    assert "action.log~next" not in str(screen.view)
    await screen.press("action.arising")
    for shown, closed in (("101 to 200 of 201", 100), ("201 to 201 of 201", 200)):
        await screen.press("action.tick-all")
        assert shown in await screen.press("action.turn~next")
        assert await count_closed(workspace) == closed
    assert "Earlier actions saved." in await screen.submit()
    assert screen.view["callback_id"] == "page.actions"
    await workspace.slack.close(SECRETARY)
    assert len(screen.field("arising.1")["element"]["initial_options"]) == 10


async def test_a_button_can_name_the_item_that_an_action_belongs_to(workspace):
    screen = await reach_matters_arising(workspace, TASKS[:1])
    meeting = screen.view["private_metadata"]
    last = (await read_store(workspace, lambda tx: tx.items(meeting)))[-1]
    button = {"type": "button", "action_id": "meeting.action", "text": {"type": "plain_text", "text": "Add action"}}
    screen.show_earlier_page({**button, "value": f"{meeting} {last.id}"})
    assert "Action added." in await screen.fill_in("meeting.action", words="Ann and the Clerk to see the bank")
    actions = await read_store(workspace, lambda tx: tx.actions(last.body))
    assert [(action.item, action.owner) for action in actions if not action.earlier] == [(last.id, "")]
