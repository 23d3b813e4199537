"""The main job, whole, as people live it on the page: from the opening of a decision to its ratification."""

import pytest
from playwright.async_api import expect

from tests.stories.steps import (
    MESSAGES,
    REF,
    TITLE,
    card,
    declare_and_rule,
    give_a_proxy,
    open_decision,
    send_a_deputy,
    turn_outsiders_away,
    vote_and_change,
)
from tests.support.browsers import NARROW
from tests.support.stories.window import PICTURES
from tests.support.stories.years import YEAR

pytestmark = pytest.mark.browser


async def test_the_whole_story_of_a_remote_financial_decision(demo, visit):
    PICTURES.mkdir(exist_ok=True)
    for old in PICTURES.glob("*.png"):
        old.unlink()
    window = await visit()
    await window.sees(f"cluster-{YEAR}-1", "have voted")
    await window.picture("arrival")
    now = (await demo.move(seconds=1))["now"]
    await open_decision(window, now)
    await vote_and_change(window)
    await declare_and_rule(window)
    await send_a_deputy(window)
    await give_a_proxy(window)
    await turn_outsiders_away(window)
    await _remind(demo, window)
    await _close(window)
    await _sign(window)
    await _ratify(demo, window)
    await _register(window)
    await _small_and_dark(window, visit)


async def _remind(demo, window):
    await window.page.locator('[data-move="later"]').click()
    await window.picture("clock-later")
    await window.page.keyboard.press("Escape")
    first = next(one for one in await demo.moments() if one.endswith(":close"))
    await window.move(first)
    await window.sees(f"cluster-{YEAR}-1", "No decision: not quorate", "The proposal can go to")
    await window.picture("first-result")
    await window.go(MESSAGES)
    requests = window.page.locator("#messages li[data-ts]", has_text=TITLE).filter(has_text="Your vote is needed")
    await window.sees("replaced by a later message")
    await expect(requests).to_have_count(1)
    await window.picture("reminder")
    await window.tap(requests.last, "vote.for")
    await window.sees(TITLE, "You voted For")
    for name in ("Daniel Hargreaves", "Bethan Rowlands"):
        await window.become(name)
        await window.go(MESSAGES)
        await window.sees("replaced by a later message")
        await expect(requests).to_have_count(1)
        await window.tap(requests.last, "vote.for")
        await window.sees(TITLE, "You voted For")
    # These get no reminder. Siân’s deputy and Anita’s proxy have voted, which settled their requests.
    for name in ("Carys Llewellyn", "Huw Bevan", "Siân Maddocks", "Anita Desai"):
        await window.become(name)
        await window.go(MESSAGES)
        await expect(window.message(TITLE)).to_be_visible()
        await expect(requests).to_have_count(0)


async def _close(window):
    await window.become("Carys Llewellyn")
    await window.go("cluster")
    await window.move(":close")
    result = await window.sees(REF, "Carried, not yet final", "Alun Griffiths to sign by")
    await window.picture("result")
    await window.tap(result, "decision.explain")
    await expect(window.dialog).to_contain_text("Majority: met")
    await window.picture("explained")
    await window.tap(window.dialog, "decision.readings")
    await expect(window.dialog).to_contain_text("How the rules were interpreted")
    await window.dialog.get_by_role("button", name="Close").last.click()
    await expect(window.dialog).to_contain_text("Majority: met")
    await window.close()
    await card(window).evaluate("node => node.scrollIntoView({block: 'start'})")
    await window.picture("card-closed")


async def _sign(window):
    await window.become("Alun Griffiths")
    await window.go(MESSAGES)
    request = await window.sees(TITLE, "sign")
    await window.picture("signature-asked")
    await request.locator('[data-action-id="signature.sign"]').click()
    await window.picture("signature-confirmed")
    await window.page.locator("[data-role=confirm]").click()
    await expect(request).to_contain_text("You signed on")
    await window.picture("signed")
    await window.go("cluster")
    await window.sees(TITLE, "Signed by")
    await window.picture("signed-in-channel")


async def _ratify(demo, window):
    await window.become("Carys Llewellyn")
    state = await demo.move(seconds=1)
    meeting = next(one["id"] for one in state["moments"] if one["label"] == "To the next meeting (cluster)")
    await window.picture("before-meeting")
    await window.move(meeting)
    await window.go(MESSAGES)
    await window.sees(TITLE, "is due to start")
    await demo.move(seconds=4 * 24 * 3600)
    prompt = await window.sees(TITLE, "Did the meeting on")
    await window.picture("ratification-asked")
    await window.tap(prompt, "ratification.record")
    await window.dialog.get_by_label("Ratified without a count").check()
    await window.dialog.get_by_role("checkbox").first.check()
    await window.send()
    await expect(window.field("present").first).to_contain_text("6 were needed for a quorum")
    await window.picture("ratification-alone")
    for member in await window.dialog.get_by_role("checkbox").all():
        await member.check()
    await window.picture("ratification-form")
    await window.send()
    await window.go("cluster")
    await window.sees(TITLE, "Carried and final", "Ratified on")
    await window.picture("ratified")
    await card(window).evaluate("node => node.scrollIntoView({block: 'start'})")
    await expect(card(window)).to_contain_text("Carried and final")
    await window.picture("card-ratified")


async def _register(window):
    await window.type("/quorate decisions")
    await window.sees("Decision log", REF)
    await window.picture("register")
    await window.type("/quorate explian")
    suggestion = await window.sees("There’s no command called “explian”.")
    await expect(suggestion.get_by_role("button", name="/quorate explain")).to_be_visible()
    await window.type(f"/quorate explain {REF}")
    await expect(window.dialog).to_contain_text("Carried and final")
    await window.picture("explained-by-command")
    await window.close()
    await window.type("/quorate help")
    await window.picture("help")
    await window.go("Quorate – Home")
    await expect(window.page.locator("#home-blocks")).to_contain_text("To do")
    await window.picture("home")


async def _small_and_dark(window, visit):
    for kind, settings in (("narrow", {"viewport": NARROW}), ("dark", {"color_scheme": "dark"})):
        other = await visit("U0GP", **settings)
        other.number = window.number
        await card(other).evaluate("node => node.scrollIntoView({block: 'start'})")
        await other.picture(f"{kind}-card")
        await other.message(REF, "Carried").evaluate("node => node.scrollIntoView({block: 'start'})")
        await other.picture(f"{kind}-result")
        home = await visit("U0GP", "home", **settings)
        home.number = other.number
        await expect(home.page.locator("#home-blocks")).to_contain_text("To do")
        await home.picture(f"{kind}-home")
        window.number = home.number
