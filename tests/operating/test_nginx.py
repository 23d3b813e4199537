"""Quorate behind a real nginx: a member uses the shipped configuration, and the doctor names mistakes in others."""

import re

import aiohttp
import pytest
from playwright.async_api import expect

from bot.cli.doctor.remarks import Grade
from bot.cli.doctor.site import look_at_site
from bot.demo import app as demo_command
from tests.operating.nginx import SHIPPED, Nginx
from tests.support.browsers import NARROW, TIMEOUT_SECONDS, browser
from tests.support.outside.phone import HUW, list_codes
from tests.support.stories.over_time.calendar import link, summaries
from tests.support.stories.papers.uploaded_papers import SECRETARY, open_form, submit, wait_for
from tests.support.stories.workspace import CHANNEL, open_prepared_workspace, text_of
from tests.support.writers.uploaded import make_pdf

__all__ = ["browser"]


@pytest.fixture
def nginx(tmp_path):
    return Nginx(tmp_path)


@pytest.fixture
async def demo(nginx, tmp_path, monkeypatch):
    build = demo_command.build_settings
    monkeypatch.setattr(demo_command, "build_settings", lambda **values: build(**values, quorate_url=nginx.url))
    async with open_prepared_workspace(tmp_path, with_email=True) as workspace:
        yield workspace


def find_control(page, label):
    named = {"name": re.compile(rf"^(Vote )?{label}(:|$)")}
    return page.get_by_role("button", **named).or_(page.get_by_role("link", **named)).first


async def test_a_member_signs_in_votes_and_fetches_a_paper_and_a_calendar(browser, nginx, demo):
    slack, pdf = demo.slack, make_pdf("The rota")
    await open_form(slack)
    await submit(slack, "rota.pdf", pdf)
    await wait_for(demo, "Paper added")
    options = {"viewport": NARROW, "ignore_https_errors": True, "java_script_enabled": False}
    async with nginx.serve(demo.demo.bot.url), await browser.new_context(**options) as context:
        context.set_default_timeout(TIMEOUT_SECONDS * 1000)
        page = await context.new_page()
        response = await page.goto(re.search(r"https://\S+", text_of(await demo.emailed(HUW, "£12,500")))[0])
        assert await response.header_values("Referrer-Policy") == ["same-origin"]
        await page.get_by_label("Email address").fill(HUW)
        await find_control(page, "Send code").click()
        await expect(page.locator("main")).to_contain_text("Check your email")
        await page.get_by_label("Code").fill((await demo.until(lambda: list_codes(demo), "a code"))[0])
        await find_control(page, "Sign in").click()
        await find_control(page, "For").click()
        await demo.card_says("6 of 12 have voted")
        assert {(cookie["name"][:7], cookie["secure"]) for cookie in await context.cookies()} == {("__Host-", True)}

        await page.goto(f"{nginx.url}/me/{slack.world.team_id}/")
        await find_control(page, "Agenda").click()
        await find_control(page, "Papers").click()
        async with page.expect_download() as download:
            await find_control(page, "Download").click()
        assert (await (await download.value).path()).read_bytes() == pdf

        calendar, file = await ask_for_links(demo)
        assert "Rhydfelin Cluster: Ordinary meeting" in summaries(await (await context.request.get(calendar)).body())
        assert await (await context.request.get(file)).body() == pdf
        for private in ("/readyz", "/rehearsal/mailbox"):
            assert (await context.request.get(nginx.url + private)).status == 404
    assert "/readyz" in nginx.read_logs()
    assert not re.search("/calendar/|/file/", nginx.read_logs())


async def ask_for_links(demo):
    """Return the secretary's calendar link, and the link to a paper that Slack refuses."""
    slack = demo.slack
    slack.weather.add(method="files.getUploadURLExternal", kind="error", code="file_type_not_allowed")
    await slack.command(SECRETARY, CHANNEL, "/quorate agenda")
    await slack.press_view(SECRETARY, "papers.show")
    await slack.press_view(SECRETARY, "papers.get")
    file = re.search(r"https://[^']+/en-original", str(await demo.told(SECRETARY, "private link")))[0]
    await slack.command(SECRETARY, CHANNEL, "/quorate calendar")
    listing = await demo.shown_privately(SECRETARY, "in your calendar app")
    await slack.press(SECRETARY, CHANNEL, listing["ts"], "feed.make", block_id="feed.all")
    return link(demo, SECRETARY), file


MISTAKES = {
    ("|healthz$", ""): "/healthz answers 404",
    ("calendar/|", ""): "start with /calendar/ don't reach",
    ("file/|", ""): "start with /file/ don't reach",
    ("me/|", ""): "does not show Quorate's sign-in page (404)",
    ("location ~", 'location ^~ /me/ { return 200 "<title>Log in</title>"; } location ~'): "sign-in page (200)",
    ('add_header Referrer-Policy "";', ""): "adds Referrer-Policy: no-referrer",
    ("gzip off;", 'proxy_set_header Origin "";'): "refuses its own form (403)",
    ("gzip off;", 'proxy_set_header Cookie "";'): "Cookies don't get through",
    ("gzip off;", "proxy_hide_header Set-Cookie;"): "Cookies don't get through",
    ("gzip off;", "add_header Content-Security-Policy \"default-src 'self'\";"): "adds a Content-Security-Policy",
    ("slack/|", ""): "signed request was refused (404)",
}


async def test_the_doctor_passes_the_shipped_configuration_and_names_each_mistake(nginx, demo, tmp_path, monkeypatch):
    async def list_problems(included):
        async with nginx.serve(demo.demo.bot.url, included):
            remarks = await look_at_site(demo.demo.bot.settings)
        return [remark.said for remark in remarks if remark.grade is not Grade.WELL]

    (problem,) = await list_problems(SHIPPED)
    assert re.search("certificate .* was refused: self.signed", problem)
    monkeypatch.setattr(aiohttp.connector, "_SSL_CONTEXT_VERIFIED", nginx.trust)
    assert await list_problems(SHIPPED) == []
    edited = tmp_path / "edited.conf"
    for (old, new), words in MISTAKES.items():
        edited.write_text(SHIPPED.read_text().replace(old, new))
        (problem,) = await list_problems(edited)
        assert words in problem
