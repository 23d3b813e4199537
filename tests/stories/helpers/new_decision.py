from datetime import datetime

import pytest

from tests.support.stories.forms import read_store
from tests.support.stories.workspace import CHANNEL, open_prepared_workspace
from tests.support.views.reading import buttons

LEAD, MEMBER = "U0LEAD", "U0GP"


@pytest.fixture
async def workspace(tmp_path):
    async with open_prepared_workspace(tmp_path) as opened:
        opened.now = datetime.fromisoformat((await opened.move(seconds=1))["now"])
        yield opened


async def follow(workspace, route, user=LEAD, channel=CHANNEL):
    """Type a command or open Home, then press each of the route's buttons."""
    start, *presses = route.split(" > ")
    if start == "home":
        await workspace.slack.home(user)
        await workspace.slack.press_view(user, presses.pop(0), home=True)
    else:
        await workspace.slack.command(user, channel, f"/quorate {start}")
    for action in presses:
        await workspace.slack.press_view(user, action)


async def find_decision(workspace, title):
    decisions = await read_store(workspace, lambda tx: tx.decisions(limit=20))
    return next((decision for decision in decisions if decision.title == title), None)


def list_buttons(workspace, user):
    return [button["text"]["text"] for button in buttons(workspace.slack.view(user)["blocks"]) if "text" in button]
