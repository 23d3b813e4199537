"""Fixtures for stories: a demo for each test, and browser windows on it."""

from typing import TYPE_CHECKING

import pytest
from playwright.async_api import expect

from bot.delivery import outbox as delivery
from tests.stories.received import listening
from tests.support.browsers import TIMEOUT_SECONDS, WIDE, browser
from tests.support.databases import skip_disk_flushes
from tests.support.stories.coverage_map import TOLD
from tests.support.stories.sent_forms import each_sent_twice
from tests.support.stories.window import Window
from tests.support.stories.workspace import CHANNEL, open_prepared_workspace

if TYPE_CHECKING:
    from tests.support.stories.workspace import Workspace

__all__ = ["browser", "skip_disk_flushes"]
PASSED = pytest.StashKey[bool]()


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item, call):
    """Record whether the test passed, for the check at the end of the `claims_checked` fixture."""
    report = yield
    if report.when == "call":
        item.stash[PASSED] = report.passed
    return report


@pytest.fixture
async def demo(tmp_path) -> Workspace:
    """The demo with everyone in Slack, once its card and greeting are in the channel.

    Every form that the story submits is submitted twice, as if the first response had come too late.
    """
    async with open_prepared_workspace(tmp_path) as workspace:
        with each_sent_twice(workspace.slack):
            yield workspace


@pytest.fixture(autouse=True)
def swift(request, monkeypatch):
    """Lift the limits on how often a channel is posted to and a message updated, unless a story is marked `paced`."""
    if not request.node.get_closest_marker("paced"):
        monkeypatch.setattr(delivery, "CHANNEL_PACE_SECONDS", 0.0)


@pytest.fixture
def claims_checked(request):
    """Fail a story that passes without doing everything that `coverage_map.py` lists for it."""
    with listening() as heard:
        yield
    if request.node.stash.get(PASSED, False):
        assert TOLD.get(request.node.name, frozenset()) <= heard, "the story no longer does all that it claims"


@pytest.fixture
async def visit(browser, demo, claims_checked):
    """Open a browser window as a user. Any error in its console fails the test.

    Animations are off, because they take half of the browser's processor time.
    """
    contexts, troubles = [], []

    async def go(who: str = "U0LEAD", place: str = CHANNEL, **settings) -> Window:
        context = await browser.new_context(
            **{"viewport": WIDE, "locale": "en-GB", "timezone_id": "Europe/London", "reduced_motion": "reduce"}
            | settings
        )
        context.set_default_timeout(TIMEOUT_SECONDS * 1000)
        contexts.append(context)
        page = await context.new_page()
        page.on("pageerror", lambda error: troubles.append(str(error)))
        page.on(
            "console", lambda message: troubles.append(message.text) if message.type in {"error", "warning"} else None
        )
        await page.goto(f"{demo.slack.url}/?as={who}#{place}")
        await expect(page.locator("html[data-ready]")).to_be_attached()
        return Window(page)

    yield go
    for context in contexts:
        await context.close()
    assert not troubles
