"""A new user opens the demo and is guided through one decision, from a vote to its ratification."""

import asyncio
from datetime import timedelta

import pytest
from playwright.async_api import expect

from tests.support.browsers import TIMEOUT_SECONDS, WIDE

pytestmark = pytest.mark.browser


@pytest.fixture
async def page(browser, demo, claims_checked):
    context = await browser.new_context(viewport=WIDE, reduced_motion="reduce")
    context.set_default_timeout(TIMEOUT_SECONDS * 1000)
    page = await context.new_page()
    await page.goto(demo.slack.url)
    await expect(page.locator("html[data-ready]")).to_be_attached()
    yield page
    await context.close()


async def test_the_first_steps_lead_to_a_decision_that_is_carried_signed_and_ratified(page, demo):
    guide, act = page.locator("#guide"), page.locator("[data-role=guide-act]")
    await expect(guide).to_contain_text("You’re Anita Desai")
    await expect(act).to_have_count(0)
    await page.locator('[data-action-id="vote.for"]').click()
    await act.get_by_text("Let the others vote").click()
    before = demo.demo.clock.now()
    await act.get_by_text("Skip to the close").click()
    await act.get_by_text("Act as Alun Griffiths").click()
    assert demo.demo.clock.now() - before < timedelta(hours=1), "the guide says that voting closes in 5 minutes"
    await page.locator('[data-action-id="signature.sign"]').click()
    await page.locator("[data-role=confirm]").click()
    await act.get_by_text("Act as Carys Llewellyn").click()
    await act.get_by_text("Start the meeting").click()
    await expect(page.locator("dialog .dialog-guide")).to_contain_text("Choose Ratified without a count")
    await page.locator("dialog").get_by_text("Ratified without a count", exact=True).click()
    await page.locator("dialog [data-role=submit]").click()
    await expect(page.locator("dialog .dialog-guide")).to_contain_text("final when the meeting closes")
    await expect(page.locator("dialog")).to_contain_text("Next item")
    await page.locator("dialog [data-role=close]").click()
    await act.get_by_text("Close the meeting").click()
    await expect(guide).to_contain_text("The decision is carried, signed and ratified")
    await expect(page.locator("#messages")).to_contain_text("Carried and final")


async def test_the_first_steps_can_be_put_away_and_brought_back(page):
    await page.get_by_role("button", name="Hide").click()
    await expect(page.locator("#guide")).to_be_hidden()
    await page.reload()
    await expect(page.locator("html[data-ready]")).to_be_attached()
    await expect(page.locator("#guide")).to_be_hidden()
    await page.get_by_role("button", name="Show guide").click()
    await expect(page.locator("#guide")).to_contain_text("Step 1 of 8")


async def press_guide(window, *labels):
    for label in labels:
        await window.page.locator("#guide-next").get_by_text(label).click()


async def reach_signature(window):
    await window.tap(window.message("Wound-care clinic"), "vote.against")
    await press_guide(window, "Let the others vote", "Skip to the close", "Act as Alun Griffiths")


async def reach_meeting(window):
    await reach_signature(window)
    await window.page.locator('[data-action-id="signature.sign"]').click()
    await window.page.locator("[data-role=confirm]").click()
    await press_guide(window, "Act as Carys Llewellyn")


async def lose_the_vote(window, demo):
    await window.tap(window.message("Wound-care clinic"), "vote.for")
    await window.move(":close")


async def decline_to_sign(window, demo):
    await reach_signature(window)
    await window.tap(window.message("Wound-care clinic"), "signature.decline")
    await window.fill(reason="It is not in the budget.")
    await window.send()


async def miss_the_meeting(window, demo):
    await reach_meeting(window)
    await demo.move(to=(await demo.moments("label"))["To the next meeting (cluster)"])
    await window.page.get_by_role("button", name="+1 week").click()


@pytest.mark.parametrize("stray", [lose_the_vote, decline_to_sign, miss_the_meeting])
async def test_the_first_steps_end_when_the_next_cannot_be_done(visit, demo, stray):
    window = await visit("U0PHARMACY")
    await stray(window, demo)
    await expect(window.page.locator("#guide")).to_contain_text("its steps end here. To explore as someone else")


async def test_the_guide_continues_a_meeting_that_the_visitor_started_and_says_how_to_reopen_it(visit, demo):
    window = await visit("U0PHARMACY")
    await reach_meeting(window)
    await demo.move(to=(await demo.moments("label"))["To the next meeting (cluster)"])
    await window.type("/quorate run")
    await window.tap(window.dialog, "console.everyone")
    await window.send()
    await window.close()
    may_answer = asyncio.Event()

    async def hold_answer(route):
        response = await route.fetch()
        await may_answer.wait()
        await route.fulfill(response=response)

    await window.page.route("**/desk/guide", hold_answer)
    await press_guide(window, "Start the meeting")
    await expect(window.dialog.locator(".dialog-guide")).to_contain_text("Wait a moment")
    may_answer.set()
    await expect(window.dialog.locator(".dialog-guide")).to_contain_text("/quorate run reopens the window")
    await window.close()
    await window.type("/quorate run")
    await expect(window.dialog.get_by_text("Ratified without a count", exact=True)).to_be_visible()
    await window.page.unroute_all(behavior="wait")


async def test_a_step_that_fails_says_so_and_can_be_tried_again(visit, demo):
    window = await visit("U0PHARMACY")
    await window.tap(window.message("Wound-care clinic"), "vote.for")
    await press_guide(window, "Let the others vote")
    url, demo.slack.clock_url = demo.slack.clock_url, None
    await press_guide(window, "Skip to the close")
    await expect(window.page.locator("#guide")).to_contain_text("That step didn’t work.")
    demo.slack.clock_url = url
    await press_guide(window, "Skip to the close")
    await expect(window.page.locator("#guide")).to_contain_text("spending needs a signature")
