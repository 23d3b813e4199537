"""Why nothing was recorded of a tap on a page about a meeting is told once: there, or in a message if it was closed."""

from datetime import datetime

import pytest

from bot.handlers.core.context import HandlerContext
from bot.views.components.blocks import button
from tests.support.simulated import list_dms
from tests.support.stories.forms import read_store
from tests.support.stories.meetings.running import LEAD, begun, console, words
from tests.support.stories.workspace import CHANNEL, open_prepared_workspace

WHY = "You’ve just said the spending rule doesn’t apply"


@pytest.fixture
async def workspace(tmp_path):
    """The Lead has put a decision to a meeting, said that it commits money, and taken that back."""
    async with open_prepared_workspace(tmp_path) as open_one:
        open_one.now = datetime.fromisoformat((await open_one.move(seconds=1))["now"])
        await begun(open_one)
        await console(open_one).next_item()
        hub = {"title": "The hub", "text": "That we take the hub on.", "class": "ordinary", "consensus": "vote"}
        await console(open_one).put_in_full(**hub)
        await open_one.slack.close(LEAD)
        for reason in ({"reason": "It charges rent."}, {}):
            await open_one.slack.command(LEAD, CHANNEL, "/quorate money")
            await open_one.fill_in(LEAD, **reason)
        await open_one.slack.command(LEAD, CHANNEL, "/quorate run")
        yield open_one


async def test_the_page_says_why_and_no_message_says_it_again(workspace):
    await workspace.slack.submit(LEAD, {})
    assert WHY in words(workspace.slack.view(LEAD))
    card = await workspace.until(
        lambda: next((m for m in workspace.cards() if "The hub" in m["text"]), None), "the card"
    )
    await workspace.slack.press(LEAD, CHANNEL, card["ts"], "vote.for")
    await workspace.told(LEAD, "Vote recorded")
    assert not [one for one in list_dms(workspace.slack, LEAD) if WHY in one["text"]]


async def test_a_message_says_why_where_the_page_was_closed_meanwhile(workspace, monkeypatch):
    async def closed(*_given):
        return False

    (vote,) = [d.id for d in await read_store(workspace, lambda tx: tx.decisions(limit=20)) if d.title == "The hub"]
    console(workspace).show_earlier_page(button("meeting.close-vote", "Close vote", vote))
    monkeypatch.setattr(HandlerContext, "update_modal", closed)
    await workspace.slack.press_view(LEAD, "meeting.close-vote")
    await workspace.told(LEAD, WHY)
