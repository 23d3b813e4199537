"""The calendar on the page: what comes next, the private address, proposed dates and the form filled in with one."""

import pytest
from playwright.async_api import expect

from tests.support.stories.window import PICTURES

pytestmark = pytest.mark.browser


async def test_a_chair_looks_ahead_makes_an_address_and_calls_a_proposed_date(demo, visit):
    PICTURES.mkdir(exist_ok=True)
    window = await visit("U0DIRECTOROFPUBLICHEALTH", "C0PCPG")
    await window.type("/quorate calendar")
    shown = await window.sees("Agenda items due for", "in your calendar app")
    await window.picture("calendar-list")
    await shown.get_by_role("button", name="Get calendar link").first.click()
    await expect(window.dialog).to_contain_text("This link is shown only once")
    await expect(window.dialog.locator("pre")).to_contain_text("/calendar/")
    await window.picture("calendar-address")
    await window.close()
    await shown.get_by_role("button", name="Suggest dates").click()
    await expect(window.dialog).to_contain_text("The committee must meet every 2 months (clause 5).")
    await window.picture("calendar-dates")
    await window.dialog.get_by_role("button", name="Choose").first.click()
    await expect(window.dialog).to_contain_text("Agenda items")
    await window.picture("calendar-form")
    await window.send()
    await window.sees("Meeting called.")
    await window.picture("calendar-called")
