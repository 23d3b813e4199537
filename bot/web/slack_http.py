"""The HTTP endpoint for Slack. It limits a request's size and time, then passes it to Bolt.

Bolt checks the signature before it parses the body. An unsigned request is refused and not logged.
"""

import asyncio
import hashlib
import re
import time
from collections.abc import Awaitable, Callable
from typing import Protocol

from aiohttp import StreamReader, web
from aiohttp.http_exceptions import HttpProcessingError
from slack_bolt.request.async_request import AsyncBoltRequest
from slack_bolt.response import BoltResponse

from bot.handlers.core.incidents import reject_malformed
from bot.handlers.core.interactions import PARSE_ERRORS

MAX_BYTES = 256 * 1024
BODY_SECONDS = 5.0
"""The timeout for reading a body. Slack waits only three seconds for the answer, so a slower sender is not Slack."""
_TIMESTAMP = re.compile(r"[0-9]{10}")
"""The SDK's verifier raises on a number that is too large for a float."""
_HEADERS = ("Content-Type", "X-Slack-Request-Timestamp", "X-Slack-Signature")
"""Bolt is given no others, because headers are not signed and one of them makes it skip the listener."""
_SSL_CHECK = re.compile(rb"(?:^|&)ssl_check=1(?:&|$)")
"""Slack's periodic check of the TLS certificate. It is not signed, and Bolt would parse every body to look for it."""
MIN_ERROR_STATUS = 400

Dispatch = Callable[[AsyncBoltRequest], Awaitable[BoltResponse]]


class Answered(Protocol):
    """Receives how long a request took, and whether it was accepted."""

    def __call__(self, transport: str, seconds: float, *, taken: bool) -> None: ...


def ignore_timing(transport: str, seconds: float, *, taken: bool) -> None:
    """An `Answered` that records nothing."""


class SlackRoutes:
    """`POST /slack/events`. `dispatch` is the Bolt app's `async_dispatch`."""

    def __init__(self, dispatch: Dispatch, answered: Answered = ignore_timing) -> None:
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
        if not raw.startswith(b"{") and _SSL_CHECK.search(raw):  # An event's JSON can quote anything.
            return web.Response()
        if not _TIMESTAMP.fullmatch(request.headers.get("X-Slack-Request-Timestamp", "")):
            return web.Response(status=401, text="not signed")
        bolt_request = AsyncBoltRequest(
            body=raw.decode(errors="replace"),
            headers={name: request.headers.get(name, "") for name in _HEADERS},
            context={"payload_sha": hashlib.sha256(raw).hexdigest()},
        )
        try:
            response = await self._dispatch(bolt_request)
        except PARSE_ERRORS as error:  # Bolt reads the payload again to call its error handler.
            response = reject_malformed(error)
        if bolt_request.body:  # It is empty unless the request was signed.
            self._answered("http", time.perf_counter() - started, taken=response.status < MIN_ERROR_STATUS)
        return _to_aiohttp(response)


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


def _to_aiohttp(response: BoltResponse) -> web.Response:
    content_type = response.headers.get("content-type", ["text/plain"])[0].split(";")[0]
    return web.Response(status=response.status, text=response.body or "", content_type=content_type)
