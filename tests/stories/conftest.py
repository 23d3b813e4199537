"""Fixtures for stories: a demo for each test, and windows on it."""

from typing import TYPE_CHECKING

import pytest
from playwright.async_api import expect

from bot.delivery import outbox as delivery
from tests.stories.received import listening
from tests.support.browsers import TIMEOUT_SECONDS, WIDE, browser
from tests.support.stories.coverage_map import TOLD
from tests.support.stories.sent_forms import each_sent_twice
from tests.support.stories.text_window import TextWindow, watch_background_tasks
from tests.support.stories.window import Window
from tests.support.stories.workspace import CHANNEL, open_prepared_workspace

if TYPE_CHECKING:
    from tests.support.stories.workspace import Workspace

__all__ = ["browser"]
PASSED = pytest.StashKey[bool]()
WINDOWS = ("text", pytest.param("browser", marks=(pytest.mark.browser, pytest.mark.long)))


def pytest_generate_tests(metafunc):
    """Play a story without a browser, and repeat it in one in the long tier. One marked `browser` always uses one."""
    if "visit" in metafunc.fixturenames and not metafunc.definition.get_closest_marker("browser"):
        metafunc.parametrize("visit", WINDOWS, indirect=True)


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
        assert TOLD.get(request.node.originalname, frozenset()) <= heard, "the story no longer does all that it claims"


@pytest.fixture
def visit(request, demo, claims_checked):
    """Return a function that opens a window as a user: a `Window` or a `TextWindow`."""
    return request.getfixturevalue("visit_page" if request.node.get_closest_marker("browser") else "visit_text")


@pytest.fixture
def visit_text(demo):
    async def go(who: str = "U0LEAD", place: str = CHANNEL) -> TextWindow:
        window = TextWindow(demo, who, place, background_tasks)
        await window.enter()
        return window

    with watch_background_tasks() as background_tasks:
        yield go


@pytest.fixture
async def visit_page(browser, demo):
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
