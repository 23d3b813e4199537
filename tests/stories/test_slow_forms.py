"""A form that opens after Quorate has had to answer Slack is a fault only if it never opens."""

import asyncio

import pytest

from bot.handlers.core import context
from tests.support.stories.workspace import CHANNEL

MEMBER = "U0GP"


@pytest.fixture
async def release(demo, monkeypatch):
    """Hold `views.open` until the returned event is set."""
    await demo.slack.home(MEMBER)
    event, client = asyncio.Event(), demo.demo.bot.client
    usual = client.views_open

    async def open_late(**arguments):
        await event.wait()
        return await usual(**arguments)

    monkeypatch.setattr(client, "views_open", open_late)
    monkeypatch.setattr(context, "ANSWER_SECONDS", 0.05)
    return event


async def test_a_slow_form_opens_with_no_talk_of_a_fault(demo, release):
    answer = await demo.slack.command(MEMBER, CHANNEL, "/quorate declare")
    release.set()
    await demo.until(lambda: demo.slack.view(MEMBER), "the form")
    assert "fault" not in f"{answer.body} {demo.slack.messages(CHANNEL, MEMBER)}"


@pytest.mark.provokes("incident", only="internal_error")
async def test_a_slow_form_that_slack_then_refuses_is_reported(demo, release):
    demo.slack.weather.add(method="views.open", kind="error", code="internal_error")
    await demo.slack.command(MEMBER, CHANNEL, "/quorate declare")
    release.set()
    await demo.shown_privately(MEMBER, "Nothing was recorded because of a fault")


async def test_a_page_from_home_that_never_opens_is_reported_by_direct_message(demo, release):
    demo.slack.weather.add(method="views.open", kind="error", code="expired_trigger_id")
    await demo.slack.press_view(MEMBER, "home.go", home=True)
    release.set()
    await demo.told(MEMBER, "The window took too long to open, and nothing was recorded. Try again.")


async def test_an_expired_trigger_is_not_called_a_fault(demo):
    demo.slack.weather.add(method="views.open", kind="error", code="expired_trigger_id")
    await demo.slack.command(MEMBER, CHANNEL, "/quorate declare")
    await demo.shown_privately(MEMBER, "The window took too long to open")
