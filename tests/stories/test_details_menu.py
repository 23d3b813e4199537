"""The menu in a vote's Details, and the forms that it opens."""

import pytest

from bot.views.components.blocks import button, more_menu
from tests.support.stories.forms import list_fields
from tests.support.stories.workspace import open_prepared_workspace
from tests.support.views.reading import read

LEAD = "U0LEAD"


@pytest.fixture
async def workspace(tmp_path):
    async with open_prepared_workspace(tmp_path) as opened:
        yield opened


def find_tools(workspace, user):
    return next(block for block in workspace.slack.view(user)["blocks"] if block["block_id"].startswith("acts"))


@pytest.mark.parametrize(("count", "kind"), [(1, "overflow"), (5, "overflow"), (6, "static_select")])
def test_five_commands_fit_in_an_overflow_menu(count, kind):
    menu = more_menu("More", None, *(button("go", "Go", str(number)) for number in range(count)))
    assert (menu["type"], len(menu["options"])) == (kind, count)


async def test_a_long_menu_is_cleared_each_time_so_that_a_cancelled_form_can_be_reopened(workspace):
    await workspace.tap(LEAD, "decision.needed")
    assert find_tools(workspace, LEAD)["elements"][-1]["type"] == "static_select"
    page, used = read(workspace.slack.view(LEAD)["blocks"]), set()
    for _ in range(2):
        used.add(find_tools(workspace, LEAD)["block_id"])
        await workspace.slack.press_view(LEAD, "abstain.ask")
        assert workspace.slack.view(LEAD)["callback_id"] == "abstain.ask"
        await workspace.slack.close(LEAD)
        await workspace.until(lambda: find_tools(workspace, LEAD)["block_id"] not in used, "a cleared menu")
        assert read(workspace.slack.view(LEAD)["blocks"]) == page


@pytest.mark.parametrize(("user", "action"), [(LEAD, "abstain.ask"), ("U0SECRETARY", "vote.record")])
async def test_members_are_listed_by_name_and_role(workspace, user, action):
    await workspace.tap(user, "decision.needed")
    await workspace.slack.press_view(user, action)
    options = list_fields(workspace, user)["seat"]["element"]["options"]
    label = next(option["text"]["text"] for option in options if option["value"] == "dental")
    assert "Huw Bevan" in label
    assert "Dental" in label
