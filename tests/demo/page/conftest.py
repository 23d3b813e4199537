"""Fixtures that open the simulator's page in a browser, with a small app behind it."""

import asyncio

import pytest
from aiohttp import web
from playwright.async_api import Page, expect
from slack_sdk.web.async_client import AsyncWebClient

from bot.demo.simulator import SlackSimulator
from tests.demo.page.app import BEGINS, App
from tests.support.browsers import NARROW, TIMEOUT_SECONDS, WIDE, browser

__all__ = ["BEGINS", "NARROW", "browser"]

TOKEN = "xoxb-page"
PEOPLE = [
    {"id": "U0LEAD", "name": "carys", "real_name": "Carys Llewellyn", "title": "Lead", "group": "Cluster members"},
    {"id": "U0GP", "name": "rhodri", "real_name": "Dr Rhodri Pugh", "title": "GP Lead", "group": "Cluster members"},
    {"id": "U0PARIS", "name": "paule", "real_name": "Paule Roux", "group": "In attendance", "tz": "Europe/Paris"},
    {"id": "U0GUEST", "name": "jo", "real_name": "Jo Fenwick", "group": "Guests", "kind": "guest"},
    {"id": "U0GONE", "name": "ken", "real_name": "Ken Barlow", "group": "Guests", "kind": "deactivated"},
]
WORKSPACE = {
    "team": {"id": "T0PAGE", "name": "Rhydfelin", "domain": "rhydfelin"},
    "app": {
        "id": "A0Q",
        "name": "Quorate",
        "bot_user": "U0Q",
        "bot_id": "B0Q",
        "bot_token": TOKEN,
        "command": "/quorate",
    },
    "people": PEOPLE,
    "channels": [
        {
            "id": "C0CLUSTER",
            "name": "cluster",
            "topic": "Between meetings",
            "members": ["U0LEAD", "U0GP", "U0PARIS", "U0GUEST", "bot"],
        },
        {"id": "C0PCPG", "name": "pcpg", "members": ["U0LEAD", "U0GP", "bot"]},
        {"id": "C0PRIVATE", "name": "private", "private": True, "members": ["U0LEAD", "bot"]},
    ],
}


@pytest.fixture
async def app():
    app = App()
    site = web.Application()
    site.add_routes(
        [
            web.post("/slack/events", app.serve),
            web.route("*", "/clock", app.clock),
            web.route("*", "/faults", app.faults),
        ]
    )
    runner = web.AppRunner(site, shutdown_timeout=0.1)
    await runner.setup()
    await web.TCPSite(runner, "127.0.0.1", 0).start()
    app.url = f"http://127.0.0.1:{runner.addresses[0][1]}"
    yield app
    await runner.cleanup()


@pytest.fixture
async def room(app):
    events_url = f"{app.url}/slack/events"
    simulator = SlackSimulator(
        workspace=WORKSPACE, retry_scale=0.0, events_url=events_url, deadline_seconds=TIMEOUT_SECONDS
    )
    async with simulator:
        yield simulator


@pytest.fixture
def slack(room):
    return AsyncWebClient(token=TOKEN, base_url=room.api_url, retry_handlers=[])


@pytest.fixture
async def visit(browser, room):
    """Open the page as a user. Any error in its console fails the test.

    Animations take half of the browser's processor time, so they are on only when the test sets a `size`.
    """
    contexts, troubles = [], []

    async def go(who="U0LEAD", place="C0CLUSTER", size=None, **settings) -> Page:
        still = {} if size else {"reduced_motion": "reduce"}
        settings = {"viewport": size or WIDE, "locale": "en-GB"} | still | settings
        context = await browser.new_context(**settings)
        context.set_default_timeout(TIMEOUT_SECONDS * 1000)
        contexts.append(context)
        page = await context.new_page()
        page.on("pageerror", lambda error: troubles.append(str(error)))
        page.on(
            "console", lambda message: troubles.append(message.text) if message.type in {"error", "warning"} else None
        )
        await page.goto(f"{room.url}/?as={who}#{place}")
        await expect(page.locator("html[data-ready]")).to_be_attached()
        return page

    yield go
    for context in contexts:
        for page in context.pages:
            await page.unroute_all(behavior="wait")  # a leftover route would break another test
        await context.close()
    assert not troubles


@pytest.fixture
async def withheld(visit):
    """Hold back the simulator's responses. `asked` receives each one, and each item put in `late` releases one."""
    gates = []

    async def hold(page, pattern) -> tuple[asyncio.Queue, asyncio.Queue]:
        asked, late = asyncio.Queue(), asyncio.Queue()
        gates.append(late)

        async def held(route):
            answer = await route.fetch()
            asked.put_nowait(answer)
            await late.get()
            await route.fulfill(response=answer)

        await page.route(pattern, held)
        return asked, late

    yield hold
    for late in gates:
        for _ in range(9):
            late.put_nowait("the test is over")


@pytest.fixture
def card(slack):
    """Post blocks as the app and return the message's timestamp."""

    async def post(*blocks, text="a card", channel="C0CLUSTER", **more):
        return (await slack.chat_postMessage(channel=channel, text=text, blocks=list(blocks), **more))["ts"]

    return post


@pytest.fixture
def window(room, slack):
    """Open a modal for a user, as the app does after a tap."""

    async def show(*blocks, who="U0LEAD", **more):
        view = {"type": "modal", "title": plain("A window"), "submit": plain("Send it"), "blocks": list(blocks), **more}
        return (await slack.views_open(trigger_id=room.stage.passes.trigger(who), view=view))["view"]

    return show


def plain(text):
    return {"type": "plain_text", "text": text}


def mrkdwn(text):
    return {"type": "mrkdwn", "text": text}


def section(text, **more):
    return {"type": "section", "text": mrkdwn(text), **more}


def button(text, action="go", **more):
    return {"type": "button", "action_id": action, "text": plain(text), **more}


def actions(*elements, block_id="acts"):
    return {"type": "actions", "block_id": block_id, "elements": list(elements)}


def option(value):
    return {"text": plain(value), "value": value.lower().replace(" ", "_")}


def ask(block_id, label, kind, **element):
    settings = {key: element.pop(key) for key in ("optional", "hint", "dispatch_action") if key in element}
    return {
        "type": "input",
        "block_id": block_id,
        "label": plain(label),
        "element": {"type": kind, "action_id": "value", **element},
        **settings,
    }
