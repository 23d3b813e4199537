"""A member without Slack, from the welcome email to a meeting, on a narrow screen with scripts turned off.

Two instances of Quorate share the database, and answer her requests in turn. The Welsh run uses Socket Mode.
"""

import os
import re
from contextlib import AsyncExitStack
from dataclasses import dataclass, field
from itertools import cycle
from pathlib import Path

import aiohttp
import pytest
from aiohttp import web
from playwright.async_api import Page, expect

from bot.app import Quorate
from bot.delivery import outbox
from bot.demo import app as demo_command
from bot.demo.app import list_demo_routes
from bot.text import Words, words
from bot.web.server import listen
from tests.support.browsers import TIMEOUT_SECONDS, browser
from tests.support.databases import new_database
from tests.support.outside.phone import list_codes
from tests.support.outside.seating import NIA_EMAIL, appoint
from tests.support.stories.browser.accessibility import RUN_AXE
from tests.support.stories.workspace import open_workspace, text_of

__all__ = ["browser"]
pytestmark = pytest.mark.browser
PHONE = {"width": 320, "height": 640}


class Proxy:
    """Passes each request to the next of `servers`."""

    async def start(self, stack: AsyncExitStack) -> None:
        self.session = await stack.enter_async_context(aiohttp.ClientSession(cookie_jar=aiohttp.DummyCookieJar()))
        site = web.Application()
        site.router.add_route("*", "/{path:.*}", self._forward)
        runner, self.url = await listen(site, "127.0.0.1", 0, 1)
        stack.push_async_callback(runner.cleanup)

    async def _forward(self, request: web.Request) -> web.Response:
        url, sent = next(self.servers) + request.path_qs, {"headers": request.headers, "data": await request.read()}
        async with self.session.request(request.method, url, allow_redirects=False, **sent) as response:
            return web.Response(status=response.status, headers=response.headers, body=await response.read())


@dataclass
class Member:
    page: Page
    words: Words
    seen: list[str] = field(default_factory=list)

    async def sees(self, text: str) -> None:
        await expect(self.page.locator("main")).to_contain_text(text)
        assert await self.page.evaluate("document.documentElement.scrollWidth") <= PHONE["width"]
        self.seen.append(await self.page.content())

    async def press(self, key: str, **facts) -> None:
        label = re.compile(f"^{re.escape(self.words.say(key, **facts))}$")
        async with self.page.expect_navigation():
            await self.page.locator("button:visible", has_text=label).first.click()


def get_link(letter) -> str:
    (link,) = re.findall(r"http://\S+", text_of(letter))
    return link


@pytest.mark.parametrize(
    ("database", "language"), [("sqlite", "en"), pytest.param("postgresql", "cy", marks=pytest.mark.postgres)]
)
async def test_a_member_takes_a_full_part_by_email_and_the_page(browser, tmp_path, monkeypatch, database, language):
    async with AsyncExitStack() as stack:
        proxy, build = Proxy(), demo_command.build_settings
        await proxy.start(stack)
        monkeypatch.setattr(demo_command, "build_settings", lambda **values: build(**values, quorate_url=proxy.url))
        monkeypatch.setattr(outbox, "CHANNEL_PACE_SECONDS", 0.0)
        url = new_database(database, tmp_path)
        demo = await stack.enter_async_context(open_workspace(url, socket=language == "cy", with_email=True))
        first = demo.demo.bot
        second = Quorate(first.settings, first.clock, demo_routes=list_demo_routes, mailbox=demo.demo.mailbox)
        await second.start()
        stack.push_async_callback(second.stop)
        proxy.servers = cycle([first.url, second.url])
        context = await stack.enter_async_context(await browser.new_context(viewport=PHONE, java_script_enabled=False))
        context.set_default_timeout(TIMEOUT_SECONDS * 1000)
        nia = Member(await context.new_page(), words(language).away())
        await sign_in(demo, nia)
        await vote_and_declare(demo, nia)
        await name_a_deputy(demo, nia)
        await download_the_agenda(nia)
    await check_accessibility(browser, nia.seen)


async def sign_in(demo, nia):
    page, english = nia.page, Member(nia.page, words(), nia.seen)
    await appoint(demo, place="seat:optometry")
    await demo.said("Nia Puw")
    welcome = await demo.emailed(NIA_EMAIL, "Welcome to Rhydfelin Cluster")
    assert "Croeso" in text_of(welcome)
    await page.goto(get_link(welcome))
    await english.sees("Sign in")
    await page.get_by_label("Email address").fill(NIA_EMAIL)
    await english.press("web-send-code")
    await english.sees("Check your email")
    await page.get_by_label("Yes, no one else uses it").check()
    await page.get_by_label("Code").fill((await demo.until(lambda: list_codes(demo, NIA_EMAIL), "a code"))[0])
    await page.keyboard.press("Enter")
    await english.sees("Welcome")
    await nia.press("web-language")
    await nia.sees(nia.words.say("email-welcome", body="Rhydfelin Cluster"))


async def vote_and_declare(demo, nia):
    page, say = nia.page, nia.words.say
    await demo.emailed(NIA_EMAIL, "Wound-care clinic")
    await demo.move(to=next(moment for label, moment in (await demo.moments("label")).items() if "reminder" in label))
    await page.goto(get_link(await demo.emailed(NIA_EMAIL, "£12,500")))
    await nia.sees("£12,500")
    await nia.press("choice-for")  # The link was the first press, and this is the second.
    await nia.sees(say("button-change-vote"))
    await demo.card_says("6 of 12 have voted")
    receipt = await demo.emailed(NIA_EMAIL, say("receipt-notified"))
    assert not re.search(r"\b(For|O blaid)\b(?! help)", text_of(receipt))
    await nia.press("button-change-vote")
    await nia.press("choice-against")
    await nia.sees(say("choice-against"))
    await nia.press("button-declare-interest")
    await nia.press("web-continue")
    await page.locator("textarea").fill("I own the room.")
    await nia.press("submit-interest")
    await nia.sees(say("web-not-saved"))
    await page.locator("select").select_option(index=1)
    await nia.press("submit-interest")
    await demo.card_says("Nia Puw has declared an interest")
    await demo.told("U0LEAD", "I own the room.")


async def name_a_deputy(demo, nia):
    page, say = nia.page, nia.words.say
    await page.get_by_role("link", name=say("web-home"), exact=True).click()
    await nia.sees(say("home-committees"))
    await nia.press("button-away")
    await page.get_by_role("radio", name=re.compile("17 (Dec|Rhag)")).check()
    await nia.press("web-continue")
    await nia.sees(say("away-cover"))
    await nia.press("web-continue")
    await nia.press("button-by-email")
    await nia.sees(say("person-email.hint"))
    await page.locator("input[type=text]").nth(0).fill("Owain Rees")
    await page.locator("input[type=text]").nth(1).fill("owain@optics.example")
    async with page.expect_navigation():
        await page.keyboard.press("Enter")
    await nia.sees("Owain Rees")
    await demo.emailed("owain@optics.example", "Nia Puw")


async def download_the_agenda(nia):
    page, say = nia.page, nia.words.say
    await page.get_by_role("link", name=say("web-home"), exact=True).click()
    await nia.press("button-agenda")
    await nia.sees(say("button-file"))
    await nia.press("button-file")
    await nia.press("web-continue")
    await nia.sees(say("file-form"))
    async with page.expect_download() as download:
        await page.locator("main button.primary").click()
    assert (await download.value).suggested_filename.endswith(".docx")


async def check_accessibility(browser, pages):
    """Run axe on copies of the pages, because it needs scripts. Without axe, only the story is checked."""
    if not (axe := os.environ.get("QUORATE_AXE")):
        return
    page = await browser.new_page(viewport=PHONE)
    await page.add_script_tag(path=Path(axe))
    for html in pages:
        await page.set_content(html)
        assert await page.evaluate(RUN_AXE) == []
    await page.close()
