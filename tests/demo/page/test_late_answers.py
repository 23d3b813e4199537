"""An answer that comes after something newer was shown takes nothing back."""

import asyncio

from playwright.async_api import expect

from tests.demo.page.conftest import ask, plain, section
from tests.support.browsers import TIMEOUT_SECONDS


async def test_the_home_that_was_published_meanwhile_stays(visit, slack, withheld):
    page = await visit()
    asked, late = await withheld(page, "**/desk/home")
    await page.get_by_role("link", name="Quorate – Home").click()
    await asked.get()
    await slack.views_publish(user_id="U0LEAD", view={"type": "home", "blocks": [section("Two votes wait for you.")]})
    home = page.locator("#home-blocks")
    await expect(home).to_contain_text("Two votes wait for you.")
    async with page.expect_request_finished():
        late.put_nowait("the answer from before")
    await page.wait_for_timeout(50)
    await expect(home).to_contain_text("Two votes wait for you.")


async def test_what_is_switched_while_the_weather_changes_stays_switched(visit, room):
    page = await visit()
    await page.get_by_role("button", name="Simulated faults: none").click()
    panel = page.locator("#weather-body")
    await expect(panel.get_by_role("checkbox").first).to_be_visible()
    changed = []

    async def the_first_is_slow(route):
        if route.request.method != "POST":
            await route.continue_()
            return
        if not changed:
            changed.append("asked")
            await asyncio.sleep(0.3)
        await route.fulfill(response=await route.fetch())
        changed.append("answered")

    await page.route("**/desk/weather", the_first_is_slow)
    await panel.get_by_role("checkbox", name="Slack is slow").check()
    await panel.get_by_role("checkbox", name="Every click reaches the bot twice").check()
    async with asyncio.timeout(TIMEOUT_SECONDS):
        while len(changed) < 3:  # noqa: ASYNC110  the browser answers when it answers
            await asyncio.sleep(0.01)
    await expect(page.locator("#weather-body[aria-busy]")).to_have_count(0)
    assert {rule.kind for rule in room.weather.rules} == {"latency", "duplicate"}
    await expect(panel.get_by_role("checkbox", name="Slack is slow")).to_be_checked()
    await expect(panel.get_by_role("checkbox", name="Every click reaches the bot twice")).to_be_checked()


async def test_a_window_that_changed_while_its_form_was_on_its_way_is_shown_as_it_is_now(
    visit, window, app, slack, withheld
):
    app.answers["view_submission"] = {"response_action": "errors", "errors": {"title": "Already taken."}}
    page = await visit()
    shown = await window(ask("title", "Title", "plain_text_input"))
    await page.get_by_label("Title").fill("Spirometers")
    asked, late = await withheld(page, "**/desk/submit")
    await page.get_by_role("button", name="Send it").click()
    await asked.get()
    blocks = [ask("title", "Title", "plain_text_input"), section("Two others have this title.")]
    view = {"type": "modal", "title": plain("A window"), "submit": plain("Send it"), "blocks": blocks}
    async with page.expect_response("**/desk/view?*"):
        await slack.views_update(view_id=shown["id"], view=view)
    late.put_nowait("the errors")
    await expect(page.get_by_role("dialog")).to_contain_text("Two others have this title.")
    await expect(page.get_by_role("dialog")).to_contain_text("Already taken.")


async def test_a_window_stays_until_its_form_was_answered(visit, window, app, withheld):
    page = await visit()
    await window(ask("title", "Title", "plain_text_input"))
    await page.get_by_label("Title").fill("Spirometers")
    asked, late = await withheld(page, "**/desk/submit")
    await page.get_by_role("button", name="Send it").click()
    await asked.get()
    await page.keyboard.press("Escape")
    await page.get_by_role("button", name="Cancel").click()
    assert await page.get_by_role("dialog").count() == 1
    late.put_nowait("it was taken")
    await expect(page.get_by_role("dialog")).to_have_count(0)
    assert app.of("view_closed") == []


async def test_lines_written_before_the_last_one_was_answered_go_in_their_order(visit, room, withheld):
    page = await visit()
    asked, late = await withheld(page, "**/desk/say")
    for line in ("one", "/nosuch two", "three"):
        await page.get_by_label("Message #cluster").fill(line)
        await page.keyboard.press("Enter")
    await asked.get()
    await page.get_by_label("Message #cluster").fill("four")
    for _ in range(3):
        late.put_nowait("go on")
    await expect(page.locator(".composer [aria-busy]")).to_have_count(0)
    assert [one["text"] for one in room.messages("C0CLUSTER", "U0LEAD")] == ["one", "three"]
    await expect(page.get_by_label("Message #cluster")).to_have_value("/nosuch two\nfour")
