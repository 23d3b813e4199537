"""The vote card, Home and the three main forms work by keyboard, and axe finds no fault in them."""

import asyncio
import os
from typing import TYPE_CHECKING

import pytest
from playwright.async_api import expect

from tests.support.browsers import NARROW
from tests.support.stories.browser.accessibility import RUN_AXE
from tests.support.stories.workspace import CHANNEL
from tests.support.stories.years import YEAR

if TYPE_CHECKING:
    from playwright.async_api import Locator

    from tests.support.stories.window import Window

pytestmark = pytest.mark.browser
REF = f"cluster-{YEAR}-1"
MAX_TABS = 60


async def tab_to(window: Window, control: Locator) -> None:
    await expect(control).to_be_visible()
    for _ in range(MAX_TABS):
        if await control.evaluate("node => node === document.activeElement"):
            return
        await window.page.keyboard.press("Tab")
    pytest.fail(f"Tab does not reach {control}")


async def press_button(window: Window, within: Locator, name: str) -> None:
    await tab_to(window, within.get_by_role("button", name=name, exact=True).first)
    await window.page.keyboard.press("Enter")


async def skip_to_content(window: Window) -> None:
    await window.page.keyboard.press("Tab")
    await window.page.keyboard.press("Enter")


@pytest.fixture
async def with_menu(demo) -> str:
    """Start a vote with no cost, whose card has a menu, and return its reference."""
    await demo.slack.command("U0LEAD", CHANNEL, "/quorate open")
    await demo.fill_in("U0LEAD", title="Flu clinics", text="That we open on Saturdays.")
    await demo.said("That we open on Saturdays.")
    return f"cluster-{YEAR}-2"


async def test_the_cards_menu_works_by_keyboard(with_menu, visit):
    window = await visit("U0DENTAL")
    keys, card = window.page.keyboard, window.card(with_menu)
    await skip_to_content(window)
    await press_button(window, card, "Details")
    await expect(window.dialog).to_contain_text("You haven’t voted.")
    await keys.press("Escape")
    await expect(card.get_by_role("button", name="Details")).to_be_focused()
    await press_button(window, card, "More choices")
    await expect(window.page.get_by_role("menuitem", name="This involves spending")).to_be_focused()
    await keys.press("Enter")
    await expect(window.field("reason")).to_be_visible()
    await keys.press("Escape")
    await expect(card.get_by_role("button", name="More choices")).to_be_focused()


async def test_a_menu_choice_is_sent_while_the_previous_one_awaits_its_response(with_menu, visit):
    window = await visit("U0DENTAL")
    more, released = window.card(with_menu).get_by_role("button", name="More choices"), asyncio.Event()

    async def hold_response(route):
        response = await route.fetch()
        await released.wait()
        await route.fulfill(response=response)

    await window.page.route("**/desk/action", hold_response, times=1)
    await more.click()
    await window.page.get_by_role("menuitem", name="This involves spending").click()
    await expect(window.field("reason")).to_be_visible()
    await window.close()
    await expect(more).to_have_attribute("aria-busy", "true")
    await more.click()
    await window.page.get_by_role("menuitem", name="This involves spending").click()
    await expect(window.field("reason")).to_be_visible()
    released.set()
    await window.answered()


async def test_a_member_declares_an_interest_and_sends_views_by_keyboard(demo, visit):
    window = await visit("U0DENTAL")
    keys, card = window.page.keyboard, window.card(REF)
    await skip_to_content(window)
    await press_button(window, card, "Deputy or proxy")
    await tab_to(window, window.field("cover").get_by_role("radio", checked=True))
    await keys.press("ArrowUp")
    await expect(window.dialog.get_by_role("button", name="Send views")).to_be_visible()
    await expect(window.dialog.get_by_role("radio", name="No one")).to_be_focused()
    await tab_to(window, window.dialog.get_by_role("textbox", name="Your views"))
    await keys.type("Mondays suit us.")
    await press_button(window, window.dialog, "Send views")
    await window.sees("Views sent.")
    await expect(card.get_by_role("button", name="Deputy or proxy")).to_be_focused()
    await keys.press("Shift+Tab")
    await keys.press("Enter")
    await tab_to(window, window.dialog.get_by_role("combobox", name="Type of interest"))
    await keys.press("f")
    await tab_to(window, window.dialog.get_by_role("textbox", name="What is your interest?"))
    await keys.type("I own the room.")
    await press_button(window, window.dialog, "Declare")
    await expect(card).to_contain_text("Huw Bevan has declared an interest.")


async def test_home_leads_to_a_new_vote_and_the_decision_log_by_keyboard(demo, visit):
    window = await visit("U0LEAD", "home")
    keys, home = window.page.keyboard, window.page.locator("#home-blocks")
    await skip_to_content(window)
    await press_button(window, home, "New decision")
    await press_button(window, window.dialog, "Start vote")
    await expect(window.field("title")).to_be_visible()
    await keys.press("Escape")
    await expect(window.dialog).to_contain_text("Vote between meetings")
    await keys.press("Escape")
    await expect(window.dialog).to_have_count(0)
    await press_button(window, home, "Search all decisions")
    await expect(window.dialog).to_contain_text("Decision log")


@pytest.mark.skipif(not os.environ.get("QUORATE_AXE"), reason="QUORATE_AXE names no axe.min.js")
@pytest.mark.parametrize("settings", [{}, {"viewport": NARROW, "color_scheme": "dark"}], ids=["wide", "narrow-dark"])
async def test_axe_finds_no_fault_in_the_card_home_or_the_forms(with_menu, visit, settings):
    window = await visit("U0LEAD", bypass_csp=True, **settings)
    page, card, faults = window.page, window.card(REF), {}
    await page.add_script_tag(path=os.environ["QUORATE_AXE"])

    async def check(screen: str, shown: Locator) -> None:
        await expect(shown).to_be_visible()
        if violations := await page.evaluate(RUN_AXE):
            faults[screen] = violations

    await check("card", card)
    await window.card(with_menu).get_by_role("button", name="More choices").click()
    await check("menu", page.get_by_role("menu"))
    await page.keyboard.press("Escape")
    for action, field in (("conflict.declare", "nature"), ("away.open", "miss")):
        await window.tap(card, action)
        await check(action, window.field(field))
        await window.close()
    await window.tap(card, "away.open")
    await window.fill(miss="A longer period")
    await check("away.period", window.field("last"))
    await window.close()
    await page.keyboard.press("Alt+h")
    home = page.locator("#home-blocks")
    await check("home", home.get_by_role("button", name="Settings"))
    await window.tap(home, "decision.new")
    await check("decision.new", window.dialog.get_by_text("Vote between meetings"))
    await window.tap(window.dialog, "decision.open")
    await check("decision.open", window.field("title"))
    assert faults == {}


async def test_the_link_in_a_request_opens_the_card_and_its_thread(demo, visit):
    window = await visit("U0DENTAL")
    await window.page.get_by_role("link", name="Quorate – Messages").click()
    await window.page.get_by_role("link", name="View the card and its thread").first.click()
    await expect(window.page.locator("#thread")).to_contain_text("in favour (")
