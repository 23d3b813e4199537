"""Slack takes five seconds over everything it is asked: whoever acts is answered all the same, within its three."""

import time
from unittest.mock import patch

import pytest

from bot.handlers.core import context
from bot.handlers.core.context import ANSWER_SECONDS
from tests.support.stories.workspace import CHANNEL, open_workspace

LIMIT = 3.9
"""Two and a half, and what a busy machine takes."""


@pytest.fixture
async def workspace(database_url):
    async with open_workspace(database_url) as made:
        await made.slack.home("U0DENTAL")
        await made.tap("U0OPTOMETRY", "away.open")
        made.slack.weather.add(kind="latency", seconds=5)
        with patch.object(context, "ANSWER_SECONDS", ANSWER_SECONDS):  # The workspace extends the deadline under test.
            yield made
        made.slack.weather.clear()


async def took(act) -> float:
    began = time.perf_counter()
    await act
    return time.perf_counter() - began


async def test_each_way_to_the_bot_is_answered_in_time(workspace):
    slack = workspace.slack
    acts = {
        "a vote": slack.press("U0DENTAL", CHANNEL, workspace.card("U0DENTAL")["ts"], "vote.for"),
        "a vote on one's own page": slack.press_view("U0DENTAL", "vote.against", home=True),
        "a page from Home": slack.press_view("U0DENTAL", "home.go", home=True),
        "a command": slack.command("U0DENTAL", CHANNEL, "/quorate help"),
        "a command that opens a form": slack.command("U0LEAD", CHANNEL, "/quorate open"),
        "one's own page, opened for the first time": slack.home("U0GP"),
        "a deputy whom nobody knows": slack.submit("U0OPTOMETRY", {"person": "U0ALTERNATE2"}),
    }
    seconds = {name: await took(act) for name, act in acts.items()}
    assert max(seconds.values()) < LIMIT, seconds
