"""Keep a Socket Mode connection open, replace it when it breaks or falls silent, and reroute very long answers.

Bolt's Socket Mode handler is not used. It closes a connection that Slack may still use, did not recover from a failed
handshake, and does not handle Slack's limit on a frame.
"""

import asyncio
import json
import logging
import time
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Any

import aiohttp
import structlog
from aiohttp import WSMessage
from slack_bolt.adapter.socket_mode.async_base_handler import AsyncBaseSocketModeHandler
from slack_bolt.async_app import AsyncApp, AsyncBoltRequest
from slack_bolt.response import BoltResponse
from slack_sdk.errors import SlackApiError, SlackClientError
from slack_sdk.socket_mode.aiohttp import SocketModeClient
from slack_sdk.socket_mode.request import SocketModeRequest
from slack_sdk.socket_mode.response import SocketModeResponse
from slack_sdk.web.async_client import AsyncWebClient

from bot.delivery.slack_client import code_of, is_rate_limited, seconds_to_wait
from bot.handlers.core.incidents import reject_malformed
from bot.handlers.core.interactions import PARSE_ERRORS
from bot.handlers.core.private_answers import post_to_response_url
from bot.runtime.http_proxy import proxy_for
from bot.web.slack_http import MIN_ERROR_STATUS, Answered, ignore_timing

log = structlog.get_logger(__name__)

MAX_BYTES = 20_000
"""Slack accepts 20,480 bytes in a frame, including the envelope ID."""
MAX_ATTEMPTS = 3
SETTLE_SECONDS = 0.5
"""Time for Slack to show the truncated view, so that it does not overwrite the full one."""
Payload = Mapping[str, Any]

CONNECT_SECONDS = 5.0
CHECK_SECONDS = 2.0
QUIET_SECONDS = 300.0
"""A connection that is silent for this long is replaced. The new one opens before the old one closes."""
FINISH_SECONDS = 4.0
MAX_PAUSE_SECONDS = 30.0
"""The cap on the backoff between attempts to connect."""
LINGER_SECONDS = 12.0
"""Slack warns about ten seconds before it closes a connection, and may send requests on it until then."""
PING_SECONDS = 10.0

_MUTE = logging.getLogger("bot.web.sockets.sdk")


def get_payload(answer: BoltResponse) -> Payload | None:
    """Return the payload for the acknowledgement frame, or None if the answer is empty."""
    if not answer.body:
        return None
    kind = answer.headers.get("content-type", [""])[0]
    payload: Payload = json.loads(answer.body) if kind.startswith("application/json") else {"text": answer.body}
    return payload


def fits_in_frame(payload: Payload | None) -> bool:
    return len(json.dumps(payload)) <= MAX_BYTES


def truncate(payload: Payload) -> Payload | None:
    """Return as much as fits in a frame: the first blocks of a view, or None for the answer to a command."""
    view = payload.get("view")
    if not view:
        return None
    blocks = list(view["blocks"])
    while len(blocks) > 1 and not fits_in_frame({**payload, "view": {**view, "blocks": blocks}}):
        blocks.pop()
    return {**payload, "view": {**view, "blocks": blocks}}


async def send_full_answer(client: AsyncWebClient, asked: Payload, payload: Payload) -> None:
    """Send the whole answer to the request `asked`, by updating its view or through its response URL."""
    if payload.get("view"):
        await asyncio.sleep(SETTLE_SECONDS)
    for attempt in range(MAX_ATTEMPTS):
        await asyncio.sleep(attempt)
        try:
            await _send(client, asked, payload)
        except (SlackClientError, aiohttp.ClientError, TimeoutError) as error:
            log.warning("a long answer was not taken", trouble=type(error).__name__)
        else:
            return


async def _send(client: AsyncWebClient, request: Payload, payload: Payload) -> None:
    if payload.get("view"):
        await client.views_update(view_id=request["view"]["id"], view=payload["view"])
        return
    await post_to_response_url(client, str(request["response_url"]), dict(payload))


# Keeps a Socket Mode connection open, and replaces it when it breaks or falls silent.
# Left to itself, the SDK retries a spent one-time ticket for ever after a failed handshake, and trusts a connection
# that answers pings but delivers nothing. It also closes a connection before it opens the next. So each connection here
# is one SDK client with one ticket, and is replaced whole.


_MUTE.setLevel(logging.CRITICAL + 1)
"""The SDK logs the connection's URL, which contains its ticket."""


class _Client(SocketModeClient):
    """An SDK client that asks to be replaced instead of reconnecting by itself."""

    def __init__(self, app: AsyncApp, token: str) -> None:
        super().__init__(app_token=token, logger=_MUTE, web_client=app.client, ping_interval=PING_SECONDS)
        self.needs_replacing = asyncio.Event()

    async def connect_to_new_endpoint(self, force: bool = False) -> None:  # noqa: ARG002, FBT001, FBT002  the SDK's signature
        """Flag the client for replacement. The SDK calls this on a disconnect, a close or unanswered pings."""
        self.needs_replacing.set()


class _Handler(AsyncBaseSocketModeHandler):
    """One connection with one ticket. It tracks when it last heard from Slack, and its requests in flight."""

    app: AsyncApp
    client: _Client

    def __init__(self, app: AsyncApp, token: str, answered: Answered) -> None:
        self.app = app
        self.answered = answered
        self.token = token
        self.client = _Client(app, token)
        self.client.socket_mode_request_listeners.append(self.handle)  # type: ignore[arg-type]
        self.client.on_message_listeners.append(self._on_message)
        self.client.on_close_listeners.append(self._on_close)
        loop = asyncio.get_running_loop()
        self.hello = asyncio.Event()
        self.successor: asyncio.Future[_Handler] = loop.create_future()
        self.may_close = asyncio.Event()
        self.opened_at = self.last_message_at = loop.time()
        self.requests: set[asyncio.Task[object]] = set()
        self.closing = False

    async def _on_message(self, _message: WSMessage) -> None:
        self.last_message_at = asyncio.get_running_loop().time()
        if not self.hello.is_set():
            self.opened_at = self.last_message_at
            self.hello.set()

    async def _on_close(self, message: WSMessage) -> None:
        self.may_close.set()
        if not self.successor.done():
            log.warning("Slack closed the line", code=message.data)

    async def handle(self, _client: SocketModeClient, req: SocketModeRequest) -> None:  # type: ignore[override]
        task: asyncio.Task[object] | None = asyncio.current_task()
        if self.closing or task is None:
            return  # Without an acknowledgement, Slack tells the sender that the request failed.
        self.requests.add(task)
        try:
            started = time.perf_counter()
            response = await self._dispatch(req)
            accepted = response.status < MIN_ERROR_STATUS
            oversized = await self._acknowledge(await self._find_open_client(), req, response) if accepted else None
            self.answered("socket", time.perf_counter() - started, taken=accepted)
            if oversized is not None:
                await send_full_answer(self.app.client, req.payload, oversized)
        finally:
            self.requests.discard(task)

    async def _dispatch(self, req: SocketModeRequest) -> BoltResponse:
        try:
            request = AsyncBoltRequest(body=req.payload, mode="socket_mode")
        except PARSE_ERRORS as error:
            return reject_malformed(error)
        return await self.app.async_dispatch(request)

    async def _find_open_client(self) -> SocketModeClient:
        """Return this connection's client or, if Slack closed it during a request, that of its replacement."""
        if not await self.client.is_connected():
            await asyncio.wait({self.successor}, timeout=FINISH_SECONDS)
            if self.successor.done():
                return self.successor.result().client
        return self.client

    @staticmethod
    async def _acknowledge(client: SocketModeClient, req: SocketModeRequest, answer: BoltResponse) -> Payload | None:
        """Send the acknowledgement. If the answer is too long for one frame, return it to be sent another way."""
        payload = get_payload(answer)
        framed = payload if payload is None or fits_in_frame(payload) else truncate(payload)
        frame = SocketModeResponse(envelope_id=req.envelope_id, payload=dict(framed) if framed else None)
        await client.send_socket_mode_response(frame)
        return payload if framed is not payload else None

    async def connect(self, seconds: float) -> None:
        """Connect and wait for Slack's hello. On failure, close the connection and raise."""
        try:
            async with asyncio.timeout(seconds):
                opened = await self.app.client.apps_connections_open(app_token=self.token)
                self.client.wss_uri = opened["url"]
                self.client.proxy = proxy_for(opened["url"])
                await self.client.connect()  # type: ignore[no-untyped-call]
                await self.hello.wait()
        except BaseException:
            await self._close()
            raise

    async def retire(self, successor: _Handler) -> None:
        """Hand over to a new connection. If Slack has announced the end of this one, serve it until then."""
        self.successor.set_result(successor)
        if self.client.needs_replacing.is_set() and await self.client.is_connected():
            with suppress(TimeoutError):
                await asyncio.wait_for(self.may_close.wait(), LINGER_SECONDS)
        await self.drain(at_once=self.closing)

    async def drain(self, *, at_once: bool) -> None:
        """Wait up to FINISH_SECONDS for requests in flight, then close. With `at_once`, accept no new ones."""
        self.closing = at_once
        if self.requests:
            await asyncio.wait(set(self.requests), timeout=FINISH_SECONDS)
        self.closing = True
        await self._close()

    async def _close(self) -> None:
        with suppress(Exception):  # Closing a broken connection can fail too.
            await asyncio.wait_for(self.close_async(), FINISH_SECONDS / 2)  # type: ignore[no-untyped-call]


@dataclass(slots=True)
class SocketConnection:
    """The app's Socket Mode connection. Call `open`, then `close`."""

    app: AsyncApp
    token: str
    answered: Answered = ignore_timing
    quiet_seconds: float = QUIET_SECONDS
    check_seconds: float = CHECK_SECONDS
    connect_seconds: float = CONNECT_SECONDS
    replaced: int = 0
    _current: _Handler | None = None
    _watchdog: asyncio.Task[None] | None = None
    _retiring: dict[asyncio.Task[None], _Handler] = field(default_factory=dict)
    _setbacks: int = 0
    """Failed attempts and short-lived connections, since the last connection that lasted."""

    async def open(self) -> None:
        """Open the first connection, waiting out any rate limit. Raise any other Slack error, or TimeoutError."""
        while self._current is None:
            try:
                self._current = await self._connect()
            except SlackApiError as error:
                if not is_rate_limited(error):
                    raise
                await _wait_out_rate_limit(error)
        self._watchdog = asyncio.create_task(self._replace_when_broken())

    async def is_connected(self) -> bool:
        """Return whether a connection is open now, so that Slack can deliver a request."""
        return self._current is not None and await self._current.client.is_connected()

    async def close(self) -> None:
        """Accept nothing new, give requests in flight a few seconds, and disconnect."""
        if self._watchdog is not None:
            self._watchdog.cancel()
            with suppress(asyncio.CancelledError):
                await self._watchdog
        for handler in self._retiring.values():
            handler.closing = True
            handler.may_close.set()
        if self._current is not None:
            await self._current.drain(at_once=True)
        if self._retiring:
            await asyncio.wait(set(self._retiring))

    async def _connect(self) -> _Handler:
        handler = _Handler(self.app, self.token, self.answered)
        await handler.connect(self.connect_seconds)
        return handler

    async def _replace_when_broken(self) -> None:
        while (old := self._current) is not None:
            while await self._is_healthy(old):
                with suppress(TimeoutError):
                    async with asyncio.timeout(self.check_seconds):
                        await old.client.needs_replacing.wait()
            has_lasted = asyncio.get_running_loop().time() - old.opened_at >= self.check_seconds
            self._setbacks = 0 if has_lasted else self._setbacks + 1
            self._current = await self._connect_with_backoff()
            self.replaced += 1
            task = asyncio.create_task(old.retire(self._current))
            self._retiring[task] = old
            task.add_done_callback(self._retiring.pop)

    async def _connect_with_backoff(self) -> _Handler:
        """Connect, with a new ticket for each attempt. The pause doubles from the second setback on."""
        while True:
            if self._setbacks > 1:
                await _pause(min(self.check_seconds * 2 ** min(self._setbacks - 2, 16), MAX_PAUSE_SECONDS))
            try:
                return await self._connect()
            except Exception as error:  # noqa: BLE001  any failure is retried
                self._setbacks += 1
                code = code_of(error) if isinstance(error, SlackApiError) else ""
                log.warning("no line to Slack", trouble=code or type(error).__name__)
                if isinstance(error, SlackApiError) and is_rate_limited(error):
                    await _wait_out_rate_limit(error)

    async def _is_healthy(self, handler: _Handler) -> bool:
        quiet = asyncio.get_running_loop().time() - handler.last_message_at
        if quiet >= self.quiet_seconds or handler.client.needs_replacing.is_set():
            return False
        return await handler.client.is_connected()


async def _pause(seconds: float) -> None:
    await asyncio.sleep(seconds)


async def _wait_out_rate_limit(error: SlackApiError) -> None:
    """Sleep as long as Slack asks. It allows few new connections a minute, and an early retry adds to the wait."""
    seconds = seconds_to_wait(error)
    log.warning("Slack asks to wait for a line", seconds=seconds)
    await asyncio.sleep(seconds)
