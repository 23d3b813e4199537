"""Whatever is unsigned, malformed, too large or cut off is a plain no; nothing of it reaches a handler or the log."""

import asyncio
import hashlib
import hmac
import json
import logging
import re
import time
from urllib.parse import quote

import aiohttp
import pytest
from aiohttp import web
from slack_bolt.response import BoltResponse
from slack_sdk.web.async_client import AsyncWebClient

from bot.handlers.core.context import HandlerContext
from bot.handlers.listeners import ParseInteraction, create_bolt_app
from bot.web import slack_http as front_door
from bot.web.server import listen, log_incidents
from bot.web.slack_http import MAX_BYTES, SlackRoutes
from tests.support.waiting import TIMEOUT_SECONDS

SECRET = "a-signing-secret-for-tests"
CANARY = "canary-7Q3F"


class Inside:
    """The real Bolt app, which stops at the first middleware after its check of the signature."""

    def __init__(self, monkeypatch):
        self.bodies, self.timed = [], []

        async def record(_self, *, req, resp, next):  # noqa: A002  Bolt passes it by name
            if req.body.get("type") == "url_verification":
                return await next()
            self.bodies.append(req.body)
            return BoltResponse(status=200, body="")

        monkeypatch.setattr(ParseInteraction, "async_process", record)
        app = create_bolt_app(HandlerContext(store=None, client=AsyncWebClient(token="xoxb-test")), SECRET)
        self.routes = SlackRoutes(app.async_dispatch, lambda _transport, _seconds, taken: self.timed.append(taken))


def _signed(raw: bytes, *, stamp: str | None = None, secret: str = SECRET) -> dict[str, str]:
    stamp = stamp or str(int(time.time()))
    digest = hmac.new(secret.encode(), b"v0:" + stamp.encode() + b":" + raw, hashlib.sha256).hexdigest()
    return {
        "X-Slack-Request-Timestamp": stamp,
        "X-Slack-Signature": f"v0={digest}",
        "Content-Type": "application/x-www-form-urlencoded",
    }


def _form(payload: object) -> bytes:
    return b"payload=" + quote(json.dumps(payload)).encode()


class Door:
    """The door on a site as the bot serves it, and somebody who knocks."""

    def __init__(self, url, inside, session):
        self.port = int(url.rpartition(":")[2])
        self.inside = inside
        self._url, self._session = url, session

    async def post(self, raw, headers):
        async with self._session.post(f"{self._url}/slack/events", data=raw, headers=headers) as answer:
            return answer.status, await answer.text()

    async def write(self, sent: bytes) -> bytes:
        """Bytes as they are, and the first line of the answer."""
        reader, writer = await asyncio.open_connection("127.0.0.1", self.port)
        try:
            writer.write(sent)
            async with asyncio.timeout(TIMEOUT_SECONDS):
                return await reader.readline()
        finally:
            writer.close()


@pytest.fixture
async def door(monkeypatch):
    inside = Inside(monkeypatch)
    site = web.Application(client_max_size=MAX_BYTES * 2, middlewares=[log_incidents])
    site.add_routes(inside.routes.routes())
    runner, url = await listen(site, "127.0.0.1", 0, 1.0)
    async with aiohttp.ClientSession() as session:
        yield Door(url, inside, session)
    await runner.cleanup()


async def _post(door, raw, headers):
    status, _ = await door.post(raw, headers)
    return status


async def test_what_slack_signed_is_let_in_and_parsed(door):
    raw = _form({"type": "block_actions", "name": "Siân & co"})
    assert await _post(door, raw, _signed(raw)) == 200
    assert door.inside.bodies == [{"type": "block_actions", "name": "Siân & co"}]
    assert door.inside.timed == [True]


async def test_a_command_comes_as_a_form(door):
    raw = b"command=%2Fquorate&text=decisions+all&user_id=U0GP"
    assert await _post(door, raw, _signed(raw)) == 200
    assert door.inside.bodies[0]["text"] == "decisions all"


async def test_an_event_comes_as_json(door):
    event = {"type": "event_callback", "text": "Siân’s link: ?a=1&ssl_check=1&b=2"}
    raw = json.dumps(event, ensure_ascii=False).encode()
    assert await _post(door, raw, _signed(raw) | {"Content-Type": "application/json"}) == 200
    assert door.inside.bodies == [event]


async def test_the_challenge_is_answered(door):
    raw = json.dumps({"type": "url_verification", "challenge": "abc"}).encode()
    status, text = await door.post(raw, _signed(raw) | {"Content-Type": "application/json"})
    assert (status, json.loads(text)) == (200, {"challenge": "abc"})
    assert await _post(door, raw, _signed(raw, secret="another-secret-altogether")) == 401
    assert door.inside.bodies == []


RAW = _form({"note": CANARY})
WRONG = {
    "no headers": {},
    "no signature": {"X-Slack-Request-Timestamp": str(int(time.time()))},
    "another secret": _signed(RAW, secret="another-secret-altogether"),
    "another body": _signed(RAW + b"x"),
    "a timestamp that is no number": _signed(RAW) | {"X-Slack-Request-Timestamp": "now"},
    "a timestamp of 400 digits": _signed(RAW, stamp="1" * 400),
    "a negative timestamp": _signed(RAW, stamp="-123456789"),
    "a signature in capitals": {k: v.upper() if k.endswith("Signature") else v for k, v in _signed(RAW).items()},
    "a signature that is not ASCII": _signed(RAW) | {"X-Slack-Signature": "v0=" + "é" * 64},
    "a signature of another length": _signed(RAW) | {"X-Slack-Signature": "v0=abc"},
    "digits of another script": _signed(RAW) | {"X-Slack-Request-Timestamp": "١٢٣٤٥٦٧٨٩٠"},
}


@pytest.mark.parametrize("headers", WRONG.values(), ids=WRONG.keys())
async def test_what_is_not_signed_is_401_and_leaves_no_word_in_the_log(door, headers, caplog, capfd):
    caplog.set_level(logging.DEBUG)
    assert await _post(door, RAW, headers) == 401
    assert door.inside.bodies == door.inside.timed == []
    assert CANARY not in caplog.text + "".join(capfd.readouterr())


@pytest.mark.parametrize("seconds", [-301, 310])
async def test_what_was_signed_more_than_five_minutes_ago_or_ahead_is_401(door, seconds):
    assert await _post(door, RAW, _signed(RAW, stamp=str(int(time.time()) + seconds))) == 401
    assert door.inside.bodies == []


async def test_just_within_five_minutes_is_let_in(door):
    assert await _post(door, RAW, _signed(RAW, stamp=str(int(time.time()) - 290))) == 200


@pytest.mark.parametrize(
    "raw", [b"payload=%7Bnot-json", b"payload=%ff%fe", b"payload=" + b"%5B" * 50_000, b"payload=3"]
)
@pytest.mark.provokes("incident")
async def test_what_is_signed_but_unreadable_is_401(door, raw, caplog):
    caplog.set_level(logging.DEBUG)
    assert await _post(door, raw, _signed(raw)) == 401
    assert door.inside.bodies == []


async def test_a_body_that_is_not_text_is_401(door):
    assert await _post(door, b"\xff\xfe\x00", _signed(b"\xff\xfe\x00")) == 401
    assert door.inside.bodies == []


@pytest.mark.parametrize(("size", "status"), [(MAX_BYTES - 1, 200), (MAX_BYTES, 200), (MAX_BYTES + 1, 413)])
async def test_a_body_may_have_256_kibibytes_and_no_more(door, size, status):
    raw = b"text=" + b"a" * (size - 5)
    assert await _post(door, raw, _signed(raw)) == status


async def test_a_body_that_does_not_say_its_size_is_measured_while_it_comes(door):
    async def pieces():
        for _ in range(MAX_BYTES // 4096 + 2):
            yield b"a" * 4096

    assert await _post(door, pieces(), _signed(b"")) == 413


async def test_a_request_cut_off_in_the_middle_is_no_fault_of_ours(door, caplog):
    caplog.set_level(logging.DEBUG)
    _, writer = await asyncio.open_connection("127.0.0.1", door.port)
    head = "".join(f"{name}: {value}\r\n" for name, value in _signed(RAW).items())
    writer.write(f"POST /slack/events HTTP/1.1\r\nHost: x\r\nContent-Length: 5000\r\n{head}\r\n".encode() + RAW)
    await writer.drain()
    writer.close()
    await writer.wait_closed()
    assert await _post(door, RAW, _signed(RAW)) == 200
    assert len(door.inside.bodies) == 1
    assert "Traceback" not in caplog.text
    assert CANARY not in caplog.text


POST = b"POST /slack/events HTTP/1.1\r\nHost: x\r\n"
MALFORMED = {
    "no size of a piece": POST + b"Transfer-Encoding: chunked\r\n\r\n" + CANARY.encode() + b"\r\n\r\n",
    "no number of bytes": POST + b"Content-Length: " + CANARY.encode() + b"\r\n\r\n",
    "an endless header": POST + b"X-Long: " + CANARY.encode() * 2_000 + b"\r\n\r\n",
    "an address that is none": b"POST http://[" + CANARY.encode() + b" HTTP/1.1\r\nHost: x\r\n\r\n",
    "no HTTP at all": CANARY.encode() + b"\r\n\r\n",
    "packed, and it is not": POST + b"Content-Encoding: gzip\r\nContent-Length: 11\r\n\r\n" + CANARY.encode(),
}


@pytest.mark.parametrize("sent", MALFORMED.values(), ids=MALFORMED.keys())
async def test_what_is_malformed_is_a_plain_no_and_leaves_no_word_in_the_log(door, sent, caplog, capfd):
    caplog.set_level(logging.DEBUG)
    assert re.match(rb"HTTP/1\.[01] 4\d\d ", await door.write(sent))
    assert door.inside.bodies == []
    assert CANARY not in caplog.text + "".join(capfd.readouterr())
    assert await _post(door, RAW, _signed(RAW)) == 200


async def test_who_begins_a_body_and_never_ends_it_is_not_waited_for(door, monkeypatch):
    monkeypatch.setattr(front_door, "BODY_SECONDS", 0.05)
    assert b" 401 " in await door.write(POST + b"Content-Length: 5000\r\n\r\nabc")


async def test_whoever_looks_at_the_certificate_signs_nothing_and_is_answered(door):
    plain = {"Content-Type": "application/x-www-form-urlencoded"}
    assert (await door.post(b"token=x&ssl_check=1", plain))[0] == 200
    assert (await door.post(b"token=x&ssl_check=10", plain))[0] == 401
    assert (await door.post(b"text=%26ssl_check%3D1", plain))[0] == 401
    assert door.inside.bodies == []
