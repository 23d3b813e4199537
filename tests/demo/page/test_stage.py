import re
from datetime import timedelta
from zoneinfo import ZoneInfo

from playwright.async_api import expect

from bot.demo.simulator.fault_injection import CALL_KINDS, DELIVERY_KINDS, FORM_KINDS
from tests.demo.page.conftest import BEGINS, NARROW, section


def told(zone, **ahead):
    """A day as the clock's face tells it."""
    at = (BEGINS + timedelta(**ahead)).astimezone(ZoneInfo(zone))
    return f"{at:%a} {at.day} {at:%b %Y}"


async def test_without_a_clock_there_are_no_buttons_for_it(visit):
    page = await visit()
    await expect(page.locator("#clock")).to_be_hidden()


async def test_the_clock_is_moved_and_tells_the_time_of_the_acting_person(visit, room, app, card):
    room.clock_url = f"{app.url}/clock"
    tomorrow = int((BEGINS + timedelta(days=1)).timestamp())
    await card(section(f"closes <!date^{tomorrow}^{{date_pretty}}|then>"))
    page = await visit("U0PARIS")
    face = page.locator(".clock-face")
    await expect(face).to_contain_text(told("Europe/Paris"))
    await expect(face).to_contain_text("Europe/Paris")
    await expect(page.get_by_text("closes tomorrow")).to_be_visible()
    await page.get_by_role("button", name="+1 day").click()
    await expect(face).to_contain_text(told("Europe/Paris", days=1))
    await expect(page.get_by_text("closes today")).to_be_visible()
    assert app.shift == 86400


async def test_the_clock_goes_to_a_moment_which_then_is_past(visit, room, app):
    room.clock_url = f"{app.url}/clock"
    page = await visit()
    await expect(page.get_by_role("button", name="To the meeting")).to_have_count(0)
    await page.get_by_role("button", name="To the deadline").click()
    await expect(page.locator(".clock-face")).to_contain_text(told("Europe/London", days=3))
    await expect(page.get_by_role("button", name="To the deadline")).to_have_count(0)
    await expect(page.locator("#clock-said")).to_contain_text("The clock now says")
    await expect(page.get_by_role("button", name="To the meeting")).to_be_visible()


async def test_what_somebody_just_opened_is_a_moment_to_go_to(visit, room, app):
    room.clock_url = f"{app.url}/clock"
    page = await visit()
    await expect(page.get_by_role("button", name="To the deadline")).to_be_visible()
    app.days_to = {"vote": 1}
    await room.say("U0GP", "C0CLUSTER", "Opened a decision.")
    await expect(page.get_by_role("button", name="To the vote")).to_be_visible()
    await expect(page.get_by_role("button", name="To the deadline")).to_have_count(0)


async def test_the_second_half_of_a_double_click_moves_nothing_else(visit, room, app):
    room.clock_url = f"{app.url}/clock"
    page = await visit()
    await page.get_by_role("button", name="To the deadline").click()
    await expect(page.get_by_role("button", name="To the deadline")).to_have_count(0)
    await page.get_by_role("button", name="+1 hour").hover()
    await page.mouse.down(click_count=2)
    await page.mouse.up(click_count=2)
    await page.get_by_role("button", name="+1 day").click()
    await expect(page.locator(".clock-face")).to_contain_text(told("Europe/London", days=4))
    assert app.shift == 4 * 86400


async def test_moments_further_ahead_are_in_a_menu_with_their_days(visit, room, app):
    room.clock_url = f"{app.url}/clock"
    page = await visit()
    await page.get_by_role("button", name="Later").click()
    await expect(page.get_by_role("menuitem", name="To the meeting")).to_be_focused()
    await expect(page.get_by_role("menuitem")).to_contain_text(str((BEGINS + timedelta(days=10)).year))
    await page.keyboard.press("Enter")
    await expect(page.locator(".clock-face")).to_contain_text(told("Europe/London", days=10))


async def test_a_clock_that_refuses_says_why(visit, room, app):
    room.clock_url = f"{app.url}/clock"
    page = await visit()
    room.clock_url = "http://127.0.0.1:9/closed"
    await page.get_by_role("button", name="+1 hour").click()
    await expect(page.locator("#toasts")).to_contain_text("Quorate isn’t responding. Check that it’s running.")


async def test_whoever_leaps_over_days_reads_that_their_reminders_were_skipped(visit, room, app):
    room.clock_url = f"{app.url}/clock"
    page = await visit()
    await page.get_by_role("button", name="+1 day").click()
    await expect(page.locator(".clock-face")).to_contain_text(told("Europe/London", days=1))
    await expect(page.locator(".toast")).to_have_count(0)
    await page.get_by_role("button", name="+1 week").click()
    await expect(page.locator("#toasts")).to_contain_text("Reminders for those 7 days were skipped.")
    await page.locator("#toasts").get_by_role("button", name="Open").click()
    await expect(page.get_by_role("heading", name="Message log")).to_be_visible()


async def test_on_a_phone_the_clock_unfolds(visit, room, app):
    room.clock_url = f"{app.url}/clock"
    page = await visit(size=NARROW)
    await expect(page.get_by_role("button", name="+1 week")).to_be_hidden()
    await page.get_by_role("button", name="Move the clock").click()
    await page.get_by_role("button", name="+1 week").click()
    await expect(page.locator(".clock-face")).to_contain_text(told("Europe/London", days=7))


async def test_the_weather_is_made_bad_and_fair_again(visit, room):
    page = await visit()
    await page.get_by_role("button", name="Simulated faults: none").click()
    await page.get_by_role("checkbox", name="Slack is slow").check()
    await page.get_by_label("by").fill("250")
    await page.keyboard.press("Tab")
    await expect(page.get_by_role("button", name="Simulated faults: mixed")).to_be_visible()
    await page.get_by_role("checkbox", name="Every click reaches the bot twice").check()
    await expect(page.get_by_role("checkbox", name="Every click reaches the bot twice")).to_be_focused()
    await expect(page.locator("#weather-body[aria-busy]")).to_have_count(0)
    assert [(rule.kind, rule.seconds) for rule in room.weather.rules if rule.kind == "latency"] == [("latency", 0.25)]
    assert {rule.kind for rule in room.weather.rules} == {"latency", "duplicate"}
    await page.get_by_role("radio", name=re.compile("^All at once")).check()
    await expect(page.locator("#weather-words")).to_have_text("Simulated faults: all at once")
    await page.get_by_role("button", name="No faults").click()
    await expect(page.locator("#weather-words")).to_have_text("Simulated faults: none")
    assert room.weather.rules == []


async def test_the_bots_own_side_is_broken_and_mended(visit, room, app):
    page = await visit()
    weather = page.get_by_role("button", name="Simulated faults: none")
    await weather.click()
    await expect(page.locator("#weather-body")).to_contain_text("What goes wrong")
    await expect(page.locator("#faults")).to_be_hidden()
    await weather.click()
    room.clock_url = f"{app.url}/clock"
    await weather.click()
    await page.get_by_role("radio", name=re.compile("^The database doesn’t respond")).check()
    await expect(page.locator("#faults[aria-busy]")).to_have_count(0)
    assert app.fault == "silent"
    await page.get_by_role("radio", name=re.compile("^No fault")).check()
    await expect(page.locator("#faults[aria-busy]")).to_have_count(0)
    assert app.fault == ""


async def test_any_weather_is_put_together_by_method_and_stopped_again(visit, room):
    page = await visit()
    await page.get_by_role("button", name="Simulated faults: none").click()
    await page.get_by_text("More faults").click()
    await page.get_by_label("What happens").select_option(label="Slack's response is cut short")
    await page.get_by_label("To which").select_option("views.open")
    await page.get_by_label("How often").select_option(label="once")
    await page.get_by_role("button", name="Add it").click()
    stop = page.get_by_role("button", name="Stop: Slack's response is cut short: views.open, happened 0 times")
    await expect(stop).to_be_visible()
    assert [(rule.kind, rule.method, rule.count) for rule in room.weather.rules] == [("cut_off", "views.open", 1)]
    await page.get_by_label("What happens").select_option(label="Out of order: the next one arrives first")
    await page.get_by_label("To which").select_option("interactive")
    await page.get_by_role("button", name="Add it").click()
    await page.get_by_role("checkbox", name="Slack is slow").check()
    await expect(page.get_by_role("list", name="In force").get_by_role("listitem")).to_have_count(3)
    await stop.click()
    await expect(stop).to_be_hidden()
    await expect(page.locator("#weather-body[aria-busy]")).to_have_count(0)
    assert {(rule.on, rule.kind) for rule in room.weather.rules} == {("delivery", "reorder"), ("call", "latency")}


async def test_every_rule_of_the_weather_can_be_chosen(visit):
    page = await visit()
    await page.get_by_role("button", name="Simulated faults: none").click()
    await page.get_by_text("More faults").click()
    offered = await page.get_by_label("What happens").locator("option").evaluate_all("all => all.map((o) => o.value)")
    wanted = {f"call {kind}" for kind in CALL_KINDS} | {f"delivery {kind}" for kind in DELIVERY_KINDS}
    assert set(offered) == wanted | {f"form {kind}" for kind in FORM_KINDS}


async def test_slack_says_no_in_any_word_and_a_channel_is_shared_archived_and_restored(visit, room):
    page = await visit()
    await page.get_by_role("button", name="Simulated faults: none").click()
    await page.get_by_text("More faults").click()
    await page.get_by_label("What happens").select_option("call error")
    await page.get_by_label("Error code").fill("message_limit_exceeded")
    await page.get_by_role("button", name="Add it").click()
    await expect(page.get_by_role("button", name="Stop: Slack says message_limit_exceeded")).to_be_visible()
    (place, *_) = [one for one in room.world.channels.values() if not one.is_im]
    await page.get_by_label("Which channel").select_option(place.id)
    await page.get_by_role("button", name="Share it with another organisation").click()
    await expect(page.get_by_role("option", name=f"#{place.name}, shared")).to_have_count(1)
    await page.get_by_role("button", name="Archive it").click()
    await expect(page.get_by_role("option", name=f"#{place.name}, archived, shared")).to_have_count(1)
    assert room.world.app.bot_user not in place.members
    await page.get_by_role("button", name="Restore it").click()
    await expect(page.get_by_role("option", name=f"#{place.name}, shared")).to_have_count(1)
