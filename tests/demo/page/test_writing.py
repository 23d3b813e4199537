"""What people write in a conversation: messages, commands and drafts."""

import re

from playwright.async_api import expect


async def test_a_message_is_written_with_lines_and_kept_when_it_cannot_be_sent(visit, room):
    page = await visit()
    field = page.get_by_label("Message #cluster")
    await field.focus()
    await page.keyboard.type("one")
    await page.keyboard.press("Shift+Enter")
    await page.keyboard.type("two")
    await page.keyboard.press("Enter")
    await expect(page.locator("#messages .message")).to_have_count(1)
    assert room.messages("C0CLUSTER", "U0LEAD")[0]["text"] == "one\ntwo"
    await expect(field).to_have_value("")
    await field.fill("/nosuch thing")
    await page.keyboard.press("Enter")
    await expect(page.get_by_text("/nosuch is not a valid command.")).to_be_visible()
    await expect(field).to_have_value("/nosuch thing")


async def test_a_command_is_delivered_and_its_answer_is_private(visit, app):
    app.answers[None] = {"text": "nothing is open"}
    page = await visit()
    await page.get_by_label("Message #cluster").fill("/quorate decisions")
    await page.keyboard.press("Enter")
    await expect(page.locator(".ephemeral")).to_contain_text("nothing is open")
    assert [one["text"] for one in app.heard if "command" in one] == [["decisions"]]


async def test_a_draft_waits_in_its_conversation(visit):
    page = await visit()
    await page.get_by_label("Message #cluster").fill("half a thought")
    await page.get_by_role("link", name="pcpg").click()
    await expect(page.get_by_label("Message #pcpg")).to_have_value("")
    await page.get_by_role("link", name="cluster").click()
    await expect(page.get_by_label("Message #cluster")).to_have_value("half a thought")


async def test_a_thread_opens_beside_and_takes_a_reply(visit, room):
    root = await room.say("U0GP", "C0CLUSTER", "Does it include training?")
    page = await visit()
    await page.locator(f'[data-ts="{root}"]').hover()
    await page.get_by_role("button", name="Reply in thread").click()
    reply = page.get_by_label("Reply in thread").last
    await expect(reply).to_be_focused()
    await page.keyboard.type("It does.")
    await page.keyboard.press("Enter")
    await expect(page.locator("#thread-messages")).to_contain_text("It does.")
    await expect(page.get_by_role("button", name="1 reply")).to_be_visible()
    assert room.messages("C0CLUSTER", "U0GP")[0]["replies"][0]["text"] == "It does."
    await expect(page).to_have_url(re.compile(f"#C0CLUSTER/{root}$"))
    await page.keyboard.press("Escape")
    await expect(page.locator("#thread")).to_be_hidden()
