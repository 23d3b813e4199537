import asyncio
import re

from playwright.async_api import expect

from tests.demo.page.conftest import actions, button, section


async def test_a_message_appears_without_reloading(visit, room, slack):
    page = await visit()
    await page.evaluate("window.sameDocument = true")
    await room.say("U0GP", "C0CLUSTER", "Figures sent.")
    await expect(page.locator("#messages")).to_contain_text("Figures sent.")
    await expect(page.get_by_role("log", name="New messages")).to_have_text("Dr Rhodri Pugh: Figures sent.")
    posted = await slack.chat_postMessage(channel="C0CLUSTER", text="5 of 11")
    await expect(page.locator("#messages")).to_contain_text("5 of 11")
    await slack.chat_update(channel="C0CLUSTER", ts=posted["ts"], text="6 of 11")
    await expect(page.locator(f'[data-ts="{posted["ts"]}"]')).to_contain_text("6 of 11 (edited)")
    await slack.chat_postEphemeral(channel="C0CLUSTER", user="U0LEAD", text="psst")
    await expect(page.locator(".ephemeral")).to_contain_text("Only visible to you")
    await slack.chat_delete(channel="C0CLUSTER", ts=posted["ts"])
    await expect(page.locator(f'[data-ts="{posted["ts"]}"]')).to_have_count(0)
    assert await page.evaluate("window.sameDocument")


async def test_what_happens_before_the_page_hears_of_events_is_shown_nevertheless(visit, room):
    page = await visit()
    said = asyncio.Event()

    async def late(route):
        await said.wait()
        await route.continue_()

    await page.route("**/desk/events?*", late)
    async with page.expect_response("**/desk/messages?*"):
        await page.reload()
    await room.say("U0GP", "C0CLUSTER", "Figures sent.")
    said.set()
    await expect(page.locator("#messages")).to_contain_text("Figures sent.")


async def test_messages_of_one_author_stand_together_and_each_card_alone(visit, room, card):
    await room.say("U0GP", "C0CLUSTER", "one")
    await room.say("U0GP", "C0CLUSTER", "two")
    await room.say("U0LEAD", "C0CLUSTER", "three")
    await card(section("first card"))
    await card(section("second card"))
    page = await visit()
    await expect(page.locator("#messages .message")).to_have_count(5)
    await expect(page.locator("#messages .message.first .author")).to_have_text(
        ["Dr Rhodri Pugh", "Carys Llewellyn", "Quorate", "Quorate"]
    )
    await expect(page.locator("#messages .avatar")).to_have_text(["RP", "CL", "Q", "Q"])


async def test_a_reader_at_the_bottom_stays_there_and_one_further_up_is_left_in_peace(visit, room):
    for number in range(40):
        await room.say("U0GP", "C0CLUSTER", f"line {number}\nand more")
    page = await visit()
    scroller = page.locator("#scroller")
    from_bottom = "node => node.scrollHeight - node.scrollTop - node.clientHeight"
    assert await scroller.evaluate(from_bottom) < 2
    await room.say("U0GP", "C0CLUSTER", "the newest")
    await expect(page.get_by_text("the newest").first).to_be_in_viewport()
    await scroller.evaluate("node => { node.scrollTop = 100; }")
    await expect(page.get_by_text("line 2", exact=False).first).to_be_in_viewport()
    await room.say("U0GP", "C0CLUSTER", "newer still")
    await expect(page.get_by_role("button", name="New messages")).to_be_visible()
    assert await scroller.evaluate("node => node.scrollTop") == 100
    await page.get_by_role("button", name="New messages").click()
    await expect(page.get_by_text("newer still").first).to_be_in_viewport()


async def test_what_is_longer_than_the_window_is_read_from_its_beginning(visit, room):
    await room.say("U0GP", "C0CLUSTER", "a word")
    page = await visit()
    await room.say("U0GP", "C0CLUSTER", "\n".join(["The first line", *["more"] * 80, "the last line"]))
    await expect(page.locator("#messages").get_by_text("The first line")).to_be_in_viewport(ratio=0.01)
    assert await page.locator("#scroller").evaluate(
        "node => node.scrollHeight - node.scrollTop > 2 * node.clientHeight"
    )


async def test_the_way_to_new_messages_is_a_button_and_no_bar(visit, room):
    for number in range(40):
        await room.say("U0GP", "C0CLUSTER", f"line {number}\nand more")
    page = await visit()
    await page.locator("#scroller").evaluate("node => { node.scrollTop = 100; }")
    await room.say("U0GP", "C0CLUSTER", "newer still")
    there = page.get_by_role("button", name="New messages")
    await expect(there).to_be_visible()
    assert (await there.bounding_box())["width"] < 250


async def test_unread_messages_are_counted_in_words_and_marked_when_opened(visit, room):
    page = await visit()
    await room.say("U0GP", "C0PCPG", "one")
    await room.say("U0GP", "C0PCPG", "two")
    link = page.get_by_role("link", name="pcpg 2 unread")
    await expect(link).to_be_visible()
    await expect(page).to_have_title(re.compile(r"^\(2\) cluster"))
    await link.click()
    await expect(page.locator(".new-line + .message")).to_contain_text("one")
    await expect(page.get_by_role("link", name="pcpg", exact=True)).to_have_attribute("aria-current", "page")
    await expect(page).to_have_url(re.compile("as=U0LEAD#C0PCPG$"))
    await page.go_back()
    await expect(page.get_by_role("heading", name="#cluster")).to_be_visible()


async def test_acting_as_somebody_else_shows_what_they_see(visit, room, slack):
    await slack.chat_postEphemeral(channel="C0CLUSTER", user="U0LEAD", text="for the lead alone")
    page = await visit()
    await page.evaluate("window.sameDocument = true")
    await expect(page.get_by_text("for the lead alone").first).to_be_visible()
    await expect(page.get_by_role("link", name="private")).to_be_visible()
    await page.get_by_role("button", name="Acting as Carys Llewellyn").click()
    await page.keyboard.type("in att")
    await expect(page.get_by_role("option")).to_have_text(["Paule Roux"])
    await page.keyboard.press("Enter")
    await expect(page.get_by_role("button", name="Acting as Paule Roux")).to_be_visible()
    await expect(page).to_have_url(re.compile("as=U0PARIS#C0CLUSTER$"))
    await expect(page.get_by_text("for the lead alone")).to_have_count(0)
    await expect(page.get_by_role("link", name="private")).to_have_count(0)
    await page.get_by_label("Message #cluster").fill("Bonjour")
    await page.keyboard.press("Enter")
    await expect(page.locator("#messages .message").last).to_contain_text("Paule Roux")
    assert room.messages("C0CLUSTER", "U0GP")[-1]["user"] == "U0PARIS"
    assert await page.evaluate("window.sameDocument")


async def test_a_channel_one_is_not_in_can_be_read_only(visit, room):
    await room.say("U0GP", "C0PCPG", "for members")
    page = await visit("U0GUEST", "C0PCPG")
    await expect(page.get_by_role("heading", name="#cluster")).to_be_visible()
    page = await visit("U0PARIS", "C0PCPG")
    await expect(page.get_by_text("for members").first).to_be_visible()
    await expect(page.get_by_label("Message #pcpg")).to_be_disabled()


async def test_the_home_shows_what_the_app_publishes_and_follows_it(visit, slack, app):
    async def publish(words):
        blocks = [section(words), actions(button("Open a decision", "open"))]
        await slack.views_publish(user_id="U0LEAD", view={"type": "home", "blocks": blocks})

    async def react(payload):
        if payload.get("event", {}).get("type") == "app_home_opened":
            await publish("You owe *one* vote.")

    app.react = react
    page = await visit()
    await page.get_by_role("link", name="Quorate – Home").click()
    await expect(page.get_by_text("You owe one vote.")).to_be_visible()
    await publish("You owe nothing.")
    await expect(page.get_by_text("You owe nothing.")).to_be_visible()
    await page.get_by_role("button", name="Open a decision").click()
    await expect(page.get_by_role("button", name="Open a decision")).not_to_have_attribute("aria-busy", "true")
    assert app.of("block_actions")[0]["view"]["type"] == "home"


async def test_a_notice_is_shown_for_a_while(visit, room):
    page = await visit()
    await expect(page.locator("#lost")).to_be_hidden()
    room.hub.notice("U0LEAD", "Quorate did not answer in three seconds.")
    await expect(page.get_by_text("Quorate did not answer in three seconds.")).to_be_visible()
    await page.get_by_role("button", name="Dismiss").click()
    await expect(page.get_by_text("Quorate did not answer in three seconds.")).to_have_count(0)


async def test_what_happened_while_the_line_was_cut_is_fetched(visit, room):
    page = await visit()
    await expect(page.locator("#no-messages")).to_be_visible()
    await page.context.set_offline(True)
    room.hub.close()
    await expect(page.locator("#lost")).to_be_visible()
    room.world.post(room.world.channels["C0CLUSTER"], "U0GP", "said meanwhile")
    await page.context.set_offline(False)
    await expect(page.locator("#messages")).to_contain_text("said meanwhile")
    await expect(page.locator("#lost")).to_be_hidden()
