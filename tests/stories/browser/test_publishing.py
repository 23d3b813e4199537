"""The secretary previews the site and starts publishing, and a member withholds the details of an interest."""

import pytest
from playwright.async_api import expect

from tests.support.stories.window import PICTURES

pytestmark = pytest.mark.browser


async def test_the_secretary_has_decisions_published_and_stops_it(demo, visit):
    PICTURES.mkdir(exist_ok=True)
    window = await visit("U0DENTAL")
    await window.type("/quorate declare")
    await window.fill(kind="Financial", nature="My practice would rent a room to the clinic.")
    await window.send()
    await window.become("Mair Hopkin")
    await window.type("/quorate publish")
    await expect(window.dialog).to_contain_text("Publishing is off")
    await window.picture("publishing")
    await expect(window.dialog.locator('[data-action-id="publish.start"]')).to_have_count(0)
    await window.dialog.locator('[data-action-id="publish.preview"]').first.click()
    await expect(window.dialog).to_contain_text("Interests to be published")
    await window.picture("publishing-preview")
    await window.dialog.locator("select").select_option(label="About this committee")
    await expect(window.dialog).to_contain_text("Carys Llewellyn")
    await window.dialog.locator('[data-action-id="publish.start"]').click()
    await window.page.locator("[data-role=confirm]").click()
    await expect(window.dialog).to_contain_text("Publishing is on")
    await window.close()

    await window.become("Huw Bevan")
    await window.go("Messages")
    await window.tap(await window.sees("will be published 7 days after"), "interests.publication")
    await window.dialog.locator('[data-action-id="interest.withhold"]').first.click()
    await expect(window.dialog).to_contain_text("Details withheld")
    await window.picture("withhold-details")
    await window.dialog.locator('[data-action-id="interest.allow"]').click()
    await expect(window.dialog).not_to_contain_text("Details withheld")
    await window.close()

    await window.become("Mair Hopkin")
    await window.type("/quorate publish")
    await window.dialog.locator('[data-action-id="publish.stop"]').first.click()
    await expect(window.dialog).not_to_contain_text("Publishing is on")
