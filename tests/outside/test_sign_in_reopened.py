"""A member can leave the page to read their code, and come back by any link."""

from datetime import timedelta

import pytest
from playwright.async_api import expect

from tests.support.browsers import TIMEOUT_SECONDS, browser
from tests.support.outside.pages import count_rows, demo, frozen, phone, sign_in_as, vote
from tests.support.outside.phone import HUW, Phone, list_codes

__all__ = ["browser", "demo", "frozen", "phone"]
WAITING, WRONG, SIGNED_IN = "Check your email", "That code didn’t work.", "Signed in as Huw Bevan"
AGAIN, MISTYPED = "Get a new code", "huw.bevan@dentl.example"


async def ask_again(phone: Phone) -> str:
    await phone.follow(AGAIN)
    return await phone.ask_code()


async def test_every_link_asks_for_the_code_whether_or_not_the_address_is_known(demo):
    known, unknown = Phone(demo), Phone(demo)
    for device, email in ((unknown, MISTYPED), (known, HUW)):
        await device.open()
        await device.press("Send code", {"Email address": email})
        (cookie,) = device.set_cookies.values()
        assert [cookie[name] for name in ("max-age", "samesite", "httponly")] == ["600", "Lax", True]
    (code,) = await demo.until(lambda: list_codes(demo), "the code")
    before = count_rows(demo)
    for path in ("", "help", "meeting/X", f"decision/{demo.demo.opened}"):
        assert (await known.open(path)).html == (await unknown.open(path)).html
        assert WAITING in known.page.text
    assert count_rows(demo) == before
    assert SIGNED_IN in (await known.type_code(code)).text
    assert WAITING not in known.page.text


async def test_a_mistyped_address_can_be_corrected_and_changing_language_keeps_the_step(demo):
    phone = Phone(demo)
    await phone.open()
    await phone.press("Send code", {"Email address": MISTYPED})
    assert "Gwiriwch eich e-bost" in (await phone.follow("Cymraeg")).text
    await phone.follow("Cael cod newydd")
    await phone.follow("English")
    code = await phone.ask_code()
    assert '<details class="last" open>' in (await phone.follow("Use a code from Slack")).html
    await phone.open()
    assert SIGNED_IN in (await phone.type_code(code)).text


async def test_asking_again_leaves_each_code_its_own_ten_minutes(demo, frozen):
    for which, seconds, works in ((0, 599, True), (0, 600, False), (1, 600, True)):
        phone = Phone(demo)
        await phone.open()
        first = await phone.ask_code()
        frozen.now += timedelta(seconds=seconds)
        codes = first, await ask_again(phone)
        assert (SIGNED_IN in (await phone.type_code(codes[which])).text) is works, (which, seconds)


async def test_a_wrong_guess_counts_against_every_code_and_asking_again_gives_no_tries_back(demo):
    for which, before, after, works in ((0, 2, 2, True), (0, 2, 3, False), (1, 5, 4, True), (1, 0, 5, False)):
        phone, codes = Phone(demo), []
        await phone.open()
        for ask, mistakes in ((Phone.ask_code, before), (ask_again, after)):
            codes.append(await ask(phone))
            for _ in range(mistakes):
                assert WRONG in (await phone.type_code("1234567")).text
        assert (SIGNED_IN in (await phone.type_code(codes[which])).text) is works, (which, before, after)


async def test_an_earlier_copy_of_the_cookie_cannot_use_a_later_code(demo):
    phone = Phone(demo)
    await phone.open()
    await phone.press("Send code", {"Email address": MISTYPED})
    copy = Phone(demo, cookies=dict(phone.cookies))
    await copy.open()
    assert WRONG in (await copy.type_code(await ask_again(phone))).text


async def test_a_browser_remembers_its_last_twenty_requests(demo):
    for later, works in ((19, True), (20, False)):
        phone = Phone(demo)
        form = await phone.open()
        code = await phone.ask_code()
        for _ in range(later):
            await phone.press("Send code", {"Email address": MISTYPED}, form)
        assert (SIGNED_IN in (await phone.type_code(code)).text) is works


async def test_a_fresh_code_for_signing_can_be_typed_after_reopening_the_link(demo, request):
    await vote(demo, ["U0PHARMACY", "U0OPTOMETRY", "U0AHP", "U0THIRDSECTOR", "U0MENTALHEALTH"])
    await demo.advance(timedelta(days=5, hours=9))
    await demo.told("U0SIGNATORY", "Signature needed")
    clock, link = request.getfixturevalue("frozen"), f"decision/{demo.demo.opened}"
    phone = await sign_in_as(demo, "U0SIGNATORY", link)
    clock.now += timedelta(minutes=15)

    async def sign() -> str:
        await phone.press("Sign")
        return (await phone.press("Sign")).text

    await sign()
    code = await phone.ask_code("u0signatory@example.org")
    await phone.open(link)
    assert f"{WAITING} Nothing was recorded yet." in await sign()
    assert count_rows(demo, "signatures") == {"signatures": 0}
    await phone.open(link)
    await phone.type_code(code)
    assert "You signed" in await sign()


async def test_waiting_for_a_fresh_code_does_not_block_a_vote_and_ends_on_signing_out(demo, phone):
    await phone.open("?sign-in=en")
    await phone.ask_code()
    assert WAITING in (await phone.open(f"decision/{demo.demo.opened}")).text
    assert "You voted For." in (await phone.press("For")).text
    await phone.press("Sign out")
    assert "Send code" in (await phone.open()).text


@pytest.mark.browser
async def test_a_member_votes_although_the_mail_app_closes_its_browser(browser, demo):
    link = f"{demo.demo.bot.url}{Phone(demo).home}decision/{demo.demo.opened}"
    options = {"viewport": {"width": 320, "height": 640}, "java_script_enabled": False}

    async def open_from_email(context):
        """Click the link on a page of another origin, so that the browser applies `SameSite`."""
        context.set_default_timeout(TIMEOUT_SECONDS * 1000)
        page = await context.new_page()
        await page.goto(f'data:text/html,<a href="{link}">Vote</a>')
        await page.get_by_role("link").click()
        return page

    async with await browser.new_context(**options) as context:
        page = await open_from_email(context)
        await page.get_by_label("Email address").fill(HUW)
        await page.get_by_role("button", name="Send code").click()
        await expect(page.locator("h1")).to_have_text(WAITING)
        persistent = [cookie for cookie in await context.cookies() if cookie["expires"] > 0]
    (code,) = await demo.until(lambda: list_codes(demo), "the code")
    async with await browser.new_context(**options) as context:
        await context.add_cookies(persistent)
        page = await open_from_email(context)
        await expect(page.locator("h1")).to_have_text(WAITING)
        await page.get_by_label("Code", exact=True).fill(code)
        await page.get_by_role("button", name="Sign in").click()
        await page.get_by_role("button", name="Vote For").click()
        await expect(page.locator("main")).to_contain_text("You voted For.")
