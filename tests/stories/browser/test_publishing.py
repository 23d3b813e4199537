"""Whether what a body decides is published, on the page: said by one tap, after a question, and taken back by another."""

from __future__ import annotations

import pytest
from playwright.async_api import expect

from tests.stories.window import PICTURES

pytestmark = pytest.mark.browser


async def test_the_secretary_has_decisions_published_and_stops_it(demo, visit):
    PICTURES.mkdir(exist_ok=True)
    window = await visit("U0SECRETARY")
    await window.type("/quorate publish")
    await expect(window.dialog).to_contain_text("Publishing is off")
    await window.picture("publishing")
    await window.dialog.locator('[data-action-id="publish.start"]').first.click()
    await window.page.locator("[data-role=confirm]").click()
    await expect(window.dialog).to_contain_text("Publishing is on")
    await window.dialog.locator('[data-action-id="publish.stop"]').first.click()
    await expect(window.dialog).not_to_contain_text("Publishing is on")
