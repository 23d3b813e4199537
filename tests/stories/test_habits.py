"""What people also do on the page: click twice, use keys alone, open two windows, vote on a bad day."""

import re

import pytest
from playwright.async_api import expect

from tests.stories.acts import MESSAGES
from tests.support.simulated import list_dms
from tests.support.stories.workspace import CHANNEL, delete_messages
from tests.support.stories.years import YEAR

pytestmark = pytest.mark.browser
REF = f"cluster-{YEAR}-1"
NOTICE = "#toasts .toast"


def receipts(demo, person):
    return [m for m in list_dms(demo.slack, person) if "Vote recorded" in m["text"]]


async def test_a_tap_is_confirmed_at_once_beside_the_card(demo, visit):
    window = await visit("U0DENTAL", reduced_motion="no-preference")
    await demo.told("U0DENTAL", "Vote by")
    delete_messages(demo.slack, "U0DENTAL")
    await window.tap(window.card(REF), "vote.for")
    await window.sees("Wound-care clinic", "You voted For")
    notice = window.page.locator(NOTICE, has_text="Vote recorded")
    await expect(notice).to_contain_text(re.compile("Vote recorded: Wound-care clinic"))
    await notice.get_by_role("button", name="Open").click()
    await window.sees("Wound-care clinic", "You voted For")
    await expect(notice).to_have_count(0)


async def test_a_double_click_is_one_vote(demo, visit):
    window = await visit("U0DENTAL")
    await window.card(REF).locator('[data-action-id="vote.for"]').dblclick()
    await demo.card_says("6 of 12 have voted")
    await demo.told("U0DENTAL", "Vote recorded")
    await demo.slack.settled()
    await demo.until(lambda: len(receipts(demo, "U0DENTAL")) == 1, "one receipt that counts")


async def test_a_vote_is_cast_and_changed_with_the_keyboard_alone(demo, visit):
    window = await visit("U0DENTAL")
    keys = window.page.keyboard
    await keys.press("Tab")
    await keys.press("Enter")
    for action in ("vote.for", "vote.against"):
        for _ in range(60):
            if await window.page.evaluate("document.activeElement.dataset.actionId") == action:
                break
            await keys.press("Tab")
        await keys.press("Enter")
        await expect(window.page.locator('#main [aria-busy="true"]')).to_have_count(0)
    await demo.told("U0DENTAL", "You voted Against")
    await demo.card_says("6 of 12")


async def test_a_screen_reader_hears_the_question_before_the_choices_and_which_decision_each_is_of(demo, visit):
    window = await visit("U0DENTAL")
    heard = await window.card(REF).aria_snapshot()
    order = ["Wound-care clinic", "Vote by", "have voted", "in favour", '"For"', '"Against"', '"Abstain"']
    places = [heard.index(words) for words in order]
    assert places == sorted(places)
    choice = window.card(REF).get_by_role("button", name="For", exact=True)
    await expect(choice).to_have_accessible_description(re.compile("Wound-care clinic"))


async def test_two_windows_of_one_person_say_the_same(demo, visit):
    one, other = await visit("U0DENTAL"), await visit("U0DENTAL")
    for window in (one, other):
        await expect(window.page.locator("#apps")).to_contain_text("1 unread")  # The vote request.
    await one.tap(one.card(REF), "vote.for")
    for window in (one, other):
        await expect(window.card(REF)).to_contain_text("6 of 12")
    await demo.told("U0DENTAL", "Vote recorded")
    await one.go(MESSAGES)
    await expect(other.page.locator("#apps")).not_to_contain_text("unread")
    await other.tap(other.card(REF), "vote.against")
    await demo.told("U0DENTAL", "You voted Against")


async def test_on_a_stormy_day_a_vote_that_was_confirmed_is_recorded_once(demo, visit):
    window = await visit("U0DENTAL", reduced_motion="no-preference")
    await window.page.locator("#weather-button").click()
    await window.page.get_by_role("radio", name=re.compile("^All at once")).check()
    await expect(window.page.locator("#weather-words")).to_have_text("Simulated faults: all at once")
    await window.page.keyboard.press("Escape")
    await window.tap(window.card(REF), "vote.for")
    await demo.told("U0DENTAL", "Vote recorded")
    await demo.card_says("6 of 12 have voted")
    assert len(receipts(demo, "U0DENTAL")) == 1


async def test_one_votes_from_the_home_page_which_then_asks_no_more(demo, visit):
    window = await visit("U0DENTAL", "home")
    home = window.page.locator("#home-blocks")
    await expect(home).to_contain_text("Vote by")
    await home.locator('[data-action-id="vote.abstain"]').click()
    await expect(home).not_to_contain_text("Vote by")
    await demo.told("U0DENTAL", "You abstained.")


async def test_a_ruling_tapped_by_mistake_is_put_right_in_the_same_message(demo, visit):
    await demo.tap("U0DENTAL", "conflict.declare")
    await demo.fill_in("U0DENTAL", kind="financial", nature="My practice would rent the room out.")
    window = await visit("U0LEAD", CHANNEL)
    await window.go("Quorate – Messages")
    asked = await window.sees("My practice would rent")
    await window.tap(asked, "conflict.rule.take-part")
    await expect(asked).to_contain_text("can vote.")
    await window.tap(asked, "conflict.rule.speak")
    await expect(asked).to_contain_text("can speak but not vote")
    await demo.told("U0DENTAL", "You can speak but not vote")
    await window.tap(asked, "conflict.rule.withdraw")
    await expect(asked).to_contain_text("must withdraw")
    await demo.told("U0DENTAL", "You must withdraw")
