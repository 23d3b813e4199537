"""The HTTP endpoint for Slack. It verifies a request, then passes it to Bolt.

Bolt's own verification runs after it has parsed the body, so the check is made here instead. An unsigned request is
refused and not logged.
"""

import asyncio
import hashlib
import re
import time
from collections.abc import Awaitable, Callable
from typing import Any, Protocol

from aiohttp import StreamReader, web
from aiohttp.http_exceptions import HttpProcessingError
from pydantic_core import from_json
from slack_bolt.request.async_request import AsyncBoltRequest
from slack_bolt.response import BoltResponse
from slack_sdk.signature import SignatureVerifier
from yarl import URL

from bot.handlers.core.incidents import reject_malformed
from bot.handlers.core.interactions import PARSE_ERRORS

MAX_BYTES = 256 * 1024
MAX_AGE_SECONDS = 300
BODY_SECONDS = 5.0
"""The timeout for reading a body. Slack waits only three seconds for the answer, so a slower sender is not Slack."""
_TIMESTAMP = re.compile(r"[0-9]{10}")
_SIGNATURE = re.compile(r"v0=[0-9a-f]{64}")
_SSL_CHECK = re.compile(rb"(?:^|&)ssl_check=1(?:&|$)")
"""Slack's periodic check of the TLS certificate, which is not signed."""
MIN_ERROR_STATUS = 400

Dispatch = Callable[[AsyncBoltRequest], Awaitable[BoltResponse]]


class Answered(Protocol):
    """Receives how long a request took, and whether it was accepted."""

    def __call__(self, transport: str, seconds: float, *, taken: bool) -> None: ...


def ignore_timing(transport: str, seconds: float, *, taken: bool) -> None:
    """An `Answered` that records nothing."""


class SlackRoutes:
    """`POST /slack/events`. `dispatch` is the Bolt app's `async_dispatch`."""

    def __init__(self, signing_secret: str, dispatch: Dispatch, answered: Answered = ignore_timing) -> None:
        self._verifier = SignatureVerifier(signing_secret)
        self._answered = answered
        self._dispatch = dispatch

    def routes(self) -> list[web.RouteDef]:
        return [web.post("/slack/events", self.handle)]

    async def handle(self, request: web.Request) -> web.StreamResponse:
        """Answer 413 if the body is too large, and 401 if it is unsigned, stale or unreadable."""
        started = time.perf_counter()
        if (request.content_length or 0) > MAX_BYTES:
            return _refuse_and_close(413)
        try:
            raw = await _read_body(request.content)
        except web.RequestPayloadError, web.HTTPException, HttpProcessingError, OSError, ValueError:
            return _refuse_and_close(401)
        if len(raw) > MAX_BYTES:
            return _refuse_and_close(413)
        if not self._is_signed(request, raw):
            if _SSL_CHECK.search(raw):
                return web.Response()
            return web.Response(status=401, text="not signed")
        body = _parse(raw, request.headers.get("Content-Type", ""))
        if body is None:
            return web.Response(status=401, text="not readable")
        if body.get("type") == "url_verification":
            return web.Response(text=str(body.get("challenge", "")))
        if body.get("ssl_check"):
            return web.Response()
        response = await self._pass_to_bolt(body, hashlib.sha256(raw).hexdigest())
        self._answered("http", time.perf_counter() - started, taken=response.status < MIN_ERROR_STATUS)
        return _to_aiohttp(response)

    async def _pass_to_bolt(self, body: dict[str, Any], digest: str) -> BoltResponse:
        # Bolt's form parser drops a command that contains the word "payload", so it gets the parsed body. It accepts
        # that only under the name of Socket Mode, which otherwise just turns off its own check of the signature.
        try:
            request = AsyncBoltRequest(body=body, mode="socket_mode", context={"payload_sha": digest})
        except PARSE_ERRORS as error:
            return reject_malformed(error)
        return await self._dispatch(request)

    def _is_signed(self, request: web.Request, raw: bytes) -> bool:
        timestamp = request.headers.get("X-Slack-Request-Timestamp", "")
        signature = request.headers.get("X-Slack-Signature", "")
        # The SDK's verifier raises on a malformed header, and on a body that is not UTF-8.
        if not (_TIMESTAMP.fullmatch(timestamp) and _SIGNATURE.fullmatch(signature)):
            return False
        if abs(time.time() - int(timestamp)) > MAX_AGE_SECONDS:
            return False
        try:
            return self._verifier.is_valid(raw, timestamp, signature)
        except UnicodeDecodeError:
            return False


async def _read_body(content: StreamReader) -> bytes:
    """Read the whole body, or one byte more than the limit. Raise TimeoutError if it does not arrive in time."""
    raw = content.read_nowait(MAX_BYTES + 1)
    if content.at_eof():
        return raw
    async with asyncio.timeout(BODY_SECONDS):
        while not content.at_eof() and len(raw) <= MAX_BYTES:
            raw += await content.read(MAX_BYTES + 1 - len(raw))
    return raw


def _refuse_and_close(status: int) -> web.Response:
    response = web.Response(status=status, text="not accepted")
    response.force_close()
    return response


def _parse(raw: bytes, content_type: str) -> dict[str, Any] | None:
    """Return the payload of a JSON or form body, or None if it is not something that Slack sends."""
    try:
        if content_type.startswith("application/json"):
            body = from_json(raw)
        else:
            # yarl decodes a form in C, ten times as fast as the standard library for a 4 KB button press.
            form = URL.build(query_string=raw.decode("ascii"), encoded=True).query
            body = from_json(form["payload"]) if "payload" in form else dict(form)
    except ValueError:
        return None
    return body if isinstance(body, dict) else None


def _to_aiohttp(response: BoltResponse) -> web.Response:
    content_type = response.headers.get("content-type", ["text/plain"])[0].split(";")[0]
    return web.Response(status=response.status, text=response.body or "", content_type=content_type)
