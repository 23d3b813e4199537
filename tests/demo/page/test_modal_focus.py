"""Where the focus is in a window, and where it is read from."""

from playwright.async_api import expect

from tests.demo.page.conftest import actions, ask, button, plain, section


async def test_the_focus_stays_in_the_window_and_returns_to_its_button(visit, window, card, app):
    await card(actions(button("Open it", "open")))

    async def react(payload):
        if payload["type"] == "block_actions":
            await window(ask("title", "Title", "plain_text_input"))

    app.react = react
    page = await visit()
    opener = page.get_by_role("button", name="Open it")
    await opener.focus()
    await page.keyboard.press("Enter")
    await expect(page.get_by_label("Title")).to_be_focused()
    for _ in range(6):
        await page.keyboard.press("Tab")
        assert await page.evaluate(
            "document.activeElement === document.body || !!document.activeElement.closest('dialog')"
        )
    await page.keyboard.press("Escape")
    await expect(page.get_by_role("dialog")).to_be_hidden()
    await expect(opener).to_be_focused()


async def test_a_window_for_reading_opens_at_its_top(visit, window):
    page = await visit()
    await window(*(section(f"Line {at}") for at in range(60)), actions(button("Go on")))
    await expect(page.get_by_role("heading", name="A window")).to_be_focused()
    await expect(page.get_by_text("Line 0")).to_be_in_viewport()
    await expect(page.get_by_role("button", name="Go on")).not_to_be_in_viewport()


async def test_what_a_form_became_is_read_from_its_heading(visit, window, app):
    page = await visit()
    await window(ask("title", "Title", "plain_text_input"))
    done = {"type": "modal", "title": plain("Done"), "blocks": [section("It is recorded.")]}
    app.answers["view_submission"] = {"response_action": "update", "view": done}
    await page.get_by_label("Title").fill("Spirometers")
    await page.get_by_role("button", name="Send it").click()
    await expect(page.get_by_role("heading", name="Done")).to_be_focused()
