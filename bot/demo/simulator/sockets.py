"""The Socket Mode server. Each envelope goes to exactly one of the app's connections, in rotation."""

import asyncio
import json
import secrets
from collections.abc import Callable
from dataclasses import dataclass, field

from aiohttp import WSMsgType, web

from bot.demo.simulator.errors import Json

SOCKETS = 10
TICKET_SECONDS = 30.0
WARNING_SECONDS = 10.0
MAX_BYTES = 20_480
"""A longer frame from the app closes the connection with code 1009, as it does in Slack."""


@dataclass(slots=True, eq=False)
class Socket:
    """One open Socket Mode connection. `taken` counts the envelopes sent to it."""

    number: int
    wire: web.WebSocketResponse
    transport: asyncio.Transport | None = None
    taken: int = 0


@dataclass(slots=True)
class Sockets:
    """Tracks Socket Mode's connection tickets, open connections and unacknowledged envelopes."""

    clock: Callable[[], float]
    app_id: str
    life_seconds: float = 3600.0
    tickets: dict[str, float] = field(default_factory=dict)
    open: list[Socket] = field(default_factory=list)
    waiting: dict[str, asyncio.Future[Json]] = field(default_factory=dict)
    _turn: int = 0
    _number: int = 0

    def ticket(self) -> str:
        """Issue a short-lived, single-use ticket for opening a connection."""
        now = self.clock()
        for old in [name for name, until in self.tickets.items() if until < now]:
            del self.tickets[old]
        name = secrets.token_urlsafe(24)
        self.tickets[name] = now + TICKET_SECONDS
        return name

    async def serve(self, request: web.Request) -> web.StreamResponse:
        """Handle one WebSocket connection from its handshake until it closes."""
        until = self.tickets.pop(request.query.get("ticket", ""), None)
        if until is None or until < self.clock():
            return web.json_response({"ok": False, "error": "invalid_ticket"}, status=408)
        websocket = web.WebSocketResponse(heartbeat=30, max_msg_size=MAX_BYTES + 1)
        await websocket.prepare(request)
        if len(self.open) >= SOCKETS:
            await self._disconnect(websocket, "too_many_websockets")
            return websocket
        self._number += 1
        socket = Socket(number=self._number, wire=websocket, transport=request.transport)
        self.open.append(socket)
        timer = asyncio.create_task(self._refresh(socket))
        try:
            await websocket.send_json(self._build_hello())
            async for message in websocket:
                if message.type is WSMsgType.TEXT:
                    self._acknowledge(message.data)
        except ConnectionError:
            pass  # treat an abrupt disconnection as a normal close
        finally:
            timer.cancel()
            if socket in self.open:
                self.open.remove(socket)
        return websocket

    async def deliver(
        self, kind: str, payload: Json, attempt: int, reason: str, *, seconds: float, silent: bool = False
    ) -> Json | None:
        """Send an envelope to the next connection. Return the app's acknowledgement, or None if none arrives.

        If `silent` is set, the connection appears alive but the envelope is never sent.
        """
        socket = self._pick_socket()
        if socket is None:
            return None
        name = f"{secrets.token_hex(4)}-{secrets.token_hex(8)}"
        envelope: Json = {
            "envelope_id": name,
            "payload": payload,
            "type": kind,
            "accepts_response_payload": kind != "events_api",
        }
        if kind == "events_api":
            envelope |= {"retry_attempt": attempt, "retry_reason": reason}
        answer: asyncio.Future[Json] = asyncio.get_running_loop().create_future()
        self.waiting[name] = answer
        try:
            if not silent:
                await socket.wire.send_json(envelope)
            async with asyncio.timeout(seconds):
                return await answer
        except TimeoutError, ConnectionError:
            return None
        finally:
            del self.waiting[name]

    async def disconnect(self, reason: str = "refresh_requested") -> int:
        """Close every connection with Slack's `disconnect` message, and return how many there were."""
        leaving, self.open = self.open, []
        for socket in leaving:
            await self._disconnect(socket.wire, reason)
        return len(leaving)

    def drop(self) -> int:
        """Abort every connection without warning, and return how many there were."""
        leaving, self.open = self.open, []
        for socket in leaving:
            transport = socket.transport
            if transport is not None:
                transport.abort()
        return len(leaving)

    def _pick_socket(self) -> Socket | None:
        live = [socket for socket in self.open if not socket.wire.closed]
        if not live:
            return None
        self._turn += 1
        socket = live[self._turn % len(live)]
        socket.taken += 1
        return socket

    def _acknowledge(self, text: str) -> None:
        try:
            ack = json.loads(text)
        except ValueError:
            return
        if not isinstance(ack, dict):
            return
        waiting = self.waiting.get(str(ack.get("envelope_id")))
        if waiting is not None and not waiting.done():
            waiting.set_result(ack)

    async def _refresh(self, socket: Socket) -> None:
        """Expire a connection at the end of its lifetime, after a warning, as Slack does."""
        await asyncio.sleep(max(self.life_seconds - WARNING_SECONDS, 0))
        await socket.wire.send_json(self._build_disconnect("warning"))
        await asyncio.sleep(min(WARNING_SECONDS, self.life_seconds))
        if socket in self.open:
            self.open.remove(socket)
        await self._disconnect(socket.wire, "refresh_requested")

    async def _disconnect(self, websocket: web.WebSocketResponse, reason: str) -> None:
        try:
            await websocket.send_json(self._build_disconnect(reason))
            await websocket.close()
        except ConnectionError:
            return  # already closed

    def _build_disconnect(self, reason: str) -> Json:
        return {"type": "disconnect", "reason": reason, "debug_info": {"host": "rehearsal"}}

    def _build_hello(self) -> Json:
        return {
            "type": "hello",
            "num_connections": len(self.open),
            "debug_info": {"host": "rehearsal", "approximate_connection_time": int(self.life_seconds)},
            "connection_info": {"app_id": self.app_id},
        }
