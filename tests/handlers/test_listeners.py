"""Every request reaches its handler through a stock Bolt app, and is acknowledged only when the handler has finished."""

import ast
import asyncio
from types import SimpleNamespace
from unittest.mock import AsyncMock
from urllib.parse import urlencode

import aiohttp
import pytest
from aiohttp import web
from slack_bolt.async_app import AsyncApp, AsyncBoltRequest
from slack_sdk.signature import SignatureVerifier
from slack_sdk.web.async_client import AsyncWebClient

from bot import handlers
from bot.handlers.core.context import HandlerContext
from bot.handlers.listeners import create_bolt_app
from bot.runtime.tenant import TEAM
from bot.web.server import listen
from bot.web.slack_http import SlackRoutes
from storage.linked_accounts import LinkedAccounts
from tests import bench
from tests.support.commands import ROOT
from tests.support.faults.slack_requests import form, signed, tap

COMMAND = {"command": "/quorate", "text": "probe", "user_id": "U0GP", "team_id": bench.TEAM, "trigger_id": "1"}
EVENT = {"type": "event_callback", "team_id": bench.TEAM, "event_id": "Ev1", "event": {"type": "probe"}}
PAYLOADS = {
    "ACTIONS": tap("U0GP", "probe", "D1", at=1),
    "VIEWS": form("U0GP", "probe", "D1", at=1),
    "VERBS": COMMAND,
    "EVENTS": EVENT,
}


@pytest.fixture(autouse=True)
def no_slack(monkeypatch):
    """Routing must not depend on Slack being reachable. Bolt's default authorization would call `auth.test`."""

    async def refuse(_client, method, **_options):
        pytest.fail(f"Slack was called: {method}")

    monkeypatch.setattr(AsyncWebClient, "api_call", refuse)


@pytest.fixture
def desk():
    accounts = LinkedAccounts(AsyncMock(return_value={}))
    store = SimpleNamespace(linked_accounts=accounts, has_hold=AsyncMock(return_value=False))
    return HandlerContext(store=store, client=AsyncWebClient(token="xoxb-test"))


@pytest.fixture
def seen(monkeypatch):
    """What reached a handler called `probe`, in any of the four tables."""
    calls = []
    for table in PAYLOADS:

        async def probe(_context, interaction, table=table):
            calls.append((table, TEAM.get(), interaction.text))

        monkeypatch.setitem(getattr(handlers, table), "probe", probe)
    return calls


def dispatch(app, payload):
    raw, headers = signed(payload)
    return asyncio.create_task(app.async_dispatch(AsyncBoltRequest(body=raw.decode(), headers=headers)))


@pytest.mark.parametrize("table", PAYLOADS)
async def test_each_kind_of_request_passes_bolts_middleware_and_reaches_its_own_table(desk, seen, table):
    app = create_bolt_app(desk, bench.SECRET)

    @app.middleware
    async def note(next_):
        seen.append("middleware")
        await next_()

    assert type(app) is AsyncApp
    assert (await dispatch(app, PAYLOADS[table])).status == 200
    assert seen == ["middleware", (table, bench.TEAM, "")]


@pytest.mark.parametrize("table", PAYLOADS)
async def test_nothing_is_acknowledged_before_its_handler_has_finished(desk, monkeypatch, table):
    entered, committed = asyncio.Event(), asyncio.Event()

    async def commit(_context, _interaction):
        entered.set()
        await committed.wait()

    monkeypatch.setitem(getattr(handlers, table), "probe", commit)
    response = dispatch(create_bolt_app(desk, bench.SECRET), PAYLOADS[table])
    await entered.wait()
    await asyncio.sleep(0.05)
    assert not response.done()
    committed.set()
    assert (await response).status == 200


@pytest.mark.parametrize(
    "payload", [EVENT, tap("U0GP", "open-home", "home", at=1), tap("U0GP", "open-web", "web", at=1)]
)
async def test_an_unknown_event_or_a_link_is_only_acknowledged(desk, payload):
    assert (await dispatch(create_bolt_app(desk, bench.SECRET), payload)).status == 200


@pytest.mark.parametrize(
    "payload",
    [{"type": "shortcut"}, {"type": "dialog_submission", "callback_id": "probe"}, COMMAND | {"command": "/other"}],
)
async def test_a_kind_of_request_that_quorate_does_not_offer_is_not_found(desk, seen, payload):
    assert ((await dispatch(create_bolt_app(desk, bench.SECRET), payload)).status, seen) == (404, [])


async def post(routes, raw, headers):
    site = web.Application()
    site.router.add_post("/slack/events", routes.handle)
    runner, url = await listen(site, "127.0.0.1", 0, 1.0)
    try:
        async with (
            aiohttp.ClientSession() as session,
            session.post(f"{url}/slack/events", data=raw, headers=headers) as response,
        ):
            return response.status
    finally:
        await runner.cleanup()


async def test_a_command_may_contain_the_word_payload(desk, seen):
    raw = urlencode(COMMAND | {"text": "probe the payload of the van"}).encode()
    _, headers = signed({})
    timestamp = headers["X-Slack-Request-Timestamp"]
    headers["X-Slack-Signature"] = SignatureVerifier(bench.SECRET).generate_signature(timestamp=timestamp, body=raw)
    assert await post(SlackRoutes(create_bolt_app(desk, bench.SECRET).async_dispatch), raw, headers) == 200
    assert seen == [("VERBS", bench.TEAM, "the payload of the van")]


async def test_an_unsigned_header_cannot_make_bolt_skip_the_listener(desk, seen):
    raw, headers = signed(PAYLOADS["ACTIONS"])
    routes = SlackRoutes(create_bolt_app(desk, bench.SECRET).async_dispatch)
    assert await post(routes, raw, headers | {"X-Slack-Bolt-Lazy-Only": "1"}) == 200
    assert len(seen) == 1


def test_no_private_part_of_bolt_is_imported_or_overridden():
    private = {name for name in dir(AsyncApp) if name.startswith("_") and not name.startswith("__")}
    for path in ROOT.glob("bot/**/*.py"):
        source = path.read_text("utf-8")
        for node in ast.walk(ast.parse(source)) if "slack_bolt" in source else ():
            if isinstance(node, ast.ImportFrom) and node.module.startswith("slack_"):
                assert "internals" not in node.module, path
                assert not [alias.name for alias in node.names if alias.name.startswith("_")], path
            assert getattr(node, "name", None) not in private, path
            assert getattr(node, "attr", None) not in private, path
