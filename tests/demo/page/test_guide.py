"""The first steps, by keyboard and beside what pops up."""

import pytest
from playwright.async_api import expect

from bot.demo.simulator.frontend.guide import Step
from tests.demo.page.conftest import NARROW, ask

REFUSED = "You have no vote here. " + "People in attendance may speak, but not vote. " * 4 + "\nAsk for a deputy."


@pytest.fixture
def guided(room):
    """Two steps: the Lead's, which a button does, and then one of somebody else."""
    done = {"user": "U0LEAD", "place": "C0CLUSTER", "says": "It is done"}
    by_button = {"button": "Let it be done", "deeds": ({"by": ("U0LEAD",), "place": "C0CLUSTER", "command": "/done"},)}
    room.guide.steps = (
        Step(words="Let it be done.", who="U0LEAD", place="C0CLUSTER", until=done, **by_button),
        Step(words="Now read it.", who="U0GP", place="C0PCPG"),
    )


async def test_the_focus_goes_on_from_the_button_that_takes_another_persons_part(visit, guided):
    page = await visit("U0GP")
    await page.get_by_role("button", name="Act as Carys Llewellyn").focus()
    await page.keyboard.press("Enter")
    await expect(page.locator("#act-as")).to_contain_text("Carys Llewellyn")
    await expect(page.get_by_role("button", name="Let it be done")).to_be_focused()


async def test_where_the_next_step_has_no_button_the_focus_is_on_its_words(visit, guided, room):
    await room.say("U0GP", "C0CLUSTER", "It is done")
    page = await visit("U0LEAD")
    await page.get_by_role("button", name="Act as Dr Rhodri Pugh").focus()
    await page.keyboard.press("Enter")
    await expect(page.locator("#guide-words")).to_be_focused()
    await page.keyboard.press("Tab")
    await expect(page.get_by_role("button", name="Hide")).to_be_focused()


async def test_whoever_chose_from_the_list_goes_on_from_there(visit):
    page = await visit()
    await page.locator("#act-as").focus()
    await page.keyboard.press("Enter")
    await page.keyboard.type("Rhodri")
    await page.keyboard.press("Enter")
    await expect(page.locator("#act-as")).to_contain_text("Dr Rhodri Pugh")
    await expect(page.locator("html[data-ready]")).to_be_attached()
    await expect(page.locator("#act-as")).to_be_focused()


async def test_on_a_phone_the_focus_is_kept_when_the_steps_are_put_away(visit, guided):
    page = await visit(size=NARROW)
    await page.get_by_role("button", name="Hide").focus()
    await page.keyboard.press("Enter")
    await expect(page.get_by_role("button", name="Conversations")).to_be_focused()


@pytest.mark.parametrize("size", [None, NARROW])
async def test_a_refusal_that_pops_up_is_whole_and_leaves_the_steps_in_reach(visit, guided, slack, size):
    page = await visit("U0GP", size=size)
    await slack.chat_postMessage(channel="U0GP", text=REFUSED)
    notice = page.locator("#toasts .toast")
    await expect(notice).to_contain_text("Ask for a deputy.")
    await page.get_by_role("button", name="Act as Carys Llewellyn").click()
    await expect(page.locator("#act-as")).to_contain_text("Carys Llewellyn")


@pytest.mark.parametrize("size", [None, NARROW])
async def test_a_long_refusal_pops_up_whole_and_its_end_can_be_reached(visit, slack, size):
    page = await visit("U0GP", size=size)
    await slack.chat_postMessage(channel="U0GP", text=f"{'Your seat has no vote on this. ' * 60}Ask for a deputy.")
    words = page.locator("#toasts .toast p")
    await expect(words).to_contain_text("Ask for a deputy.")
    await words.hover()
    await page.mouse.wheel(0, 5000)
    await page.wait_for_function(
        "p => p.scrollTop > 0 && p.scrollTop + p.clientHeight >= p.scrollHeight - 1", arg=await words.element_handle()
    )
    await expect(page.locator("#toasts").get_by_role("button", name="Open")).to_be_in_viewport()


@pytest.mark.parametrize(("size", "count"), [(None, 1), (NARROW, 0)])
async def test_no_message_pops_up_over_a_form_that_fills_the_screen(visit, window, slack, size, count):
    page = await visit(size=size)
    await window(ask("title", "Title", "plain_text_input"))
    await expect(page.get_by_label("Title")).to_be_visible()
    async with page.expect_response(lambda response: "state" in response.url):
        await slack.chat_postMessage(channel="U0LEAD", text="Ask for a deputy.")
    await expect(page.locator(".toast")).to_have_count(count)
