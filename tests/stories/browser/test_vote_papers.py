"""A vote's papers on the page, from the proposal to a restart, and the other routes to Edit proposal."""

import asyncio
from datetime import datetime, timedelta

import pytest
from playwright.async_api import expect

from bot.handlers.decisions import proposals
from tests.stories.steps import MESSAGES
from tests.support.stories.workspace import CHANNEL
from tests.support.stories.years import YEAR
from tests.support.writers.uploaded import make_word

pytestmark = pytest.mark.browser
FIRST, SECOND = (f"cluster-{YEAR}-{number}" for number in (1, 2))


async def propose_slowly(window, monkeypatch):
    """Propose a vote with two files, and send the form again while they are checked."""
    release, read_paper = asyncio.Event(), proposals.read_paper

    async def read_when_released(*arguments):
        await release.wait()
        return await read_paper(*arguments)

    monkeypatch.setattr(proposals, "read_paper", read_when_released)
    monkeypatch.setattr(proposals, "WAIT_SECONDS", 0)
    await window.type("/quorate open")
    await window.fill(title="Flu clinics", text="That we open on Saturdays.")
    file = {"mimeType": "application/octet-stream", "buffer": make_word()}
    await (
        window.field("file").locator("input").set_input_files([{**file, "name": f"{n}.docx"} for n in ("Quote", "Map")])
    )
    await window.send()
    await expect(window.dialog).to_contain_text("checking the file")
    await window.send()
    await expect(window.field("file")).to_contain_text("checking the file")
    release.set()
    await expect(window.dialog).to_contain_text("Saved, with your papers")
    await window.close()


async def test_a_quote_goes_from_a_proposal_to_its_vote_which_is_then_changed(demo, visit, monkeypatch):
    async def press(action, shows, where=None):
        await window.tap(where or window.dialog, action)
        await expect(window.dialog).to_contain_text(shows)

    window = await visit("U0GP")
    await propose_slowly(window, monkeypatch)
    await window.become("Carys Llewellyn")
    await window.go(MESSAGES)
    request = await window.sees("Flu clinics")
    await press("proposal.papers", "Quote", request)
    await window.dialog.locator('[data-action-id="vote-papers.remove"]').last.click()
    await window.page.locator("[data-role=confirm]").click()
    await expect(window.dialog).to_contain_text("Paper removed")
    await window.close()
    await press("proposal.edit", "Papers to keep", request)
    await window.send()
    await window.go("cluster")
    await press("decision.papers", "Quote", window.card(SECOND))
    await press("vote-papers.get", "on its way")
    await window.close()

    await demo.slack.press("U0GP", CHANNEL, (await demo.said("on Saturdays"))["ts"], "vote.for")
    await press("decision.needed", "Vote details", window.card(SECOND))
    await press("decision.change", "Votes are kept.")
    await press("decision.correct", "Votes already cast will not count")
    await window.fill(text="That we open on Sundays.")
    await window.send()
    await window.sees("That we open on Sundays.", "Papers (1)")

    closes = min(datetime.fromisoformat(at) for name, at in (await demo.moments()).items() if ":close" in name)
    await demo.move(to=(closes - timedelta(hours=1)).isoformat())
    await window.go(MESSAGES)
    await press("decision.extend", "You can extend it once", await window.sees(FIRST, "Extend deadline"))
    await window.close()
    await demo.move(to=closes.isoformat())
    await window.go("cluster")
    await press("decision.explain", "Edit title", window.card(FIRST))
    await press("decision.title", "Details will show the earlier title")
    await window.fill(title="Leg ulcer clinic")
    await window.send()
    await window.sees("Leg ulcer clinic")
