"""A new user opens the demo and is guided through one decision, from a vote to its ratification."""

from __future__ import annotations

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


async def test_the_first_steps_lead_to_a_decision_that_is_carried_signed_and_ratified(page):
    guide, act = page.locator("#guide"), page.locator("[data-role=guide-act]")
    await expect(guide).to_contain_text("You’re Anita Desai")
    await expect(act).to_have_count(0)
    await page.locator('[data-action-id="vote.for"]').click()
    await act.get_by_text("Let the others vote").click()
    await act.get_by_text("Skip to the close").click()
    await act.get_by_text("Act as Alun Griffiths").click()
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
