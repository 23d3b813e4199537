"""The web site around the doors: where it listens, whether it is well, and a number for whatever is our own fault."""

from __future__ import annotations

import asyncio
import logging
import secrets
from collections.abc import Awaitable, Callable, Iterable
from dataclasses import dataclass

import structlog
from aiohttp import web

from storage.store import Store

log = structlog.get_logger(__name__)

PING_SECONDS, TRY_AGAIN_SECONDS = 2.0, 1.0
STUCK_SECONDS = 300.0
"""A round of what goes round by itself takes seconds; where the database is away, half a minute."""
_MUTE = logging.getLogger("bot.web.server")
_MUTE.setLevel(logging.CRITICAL + 1)
"""The server's own lines quote what strangers sent; a fault of ours is logged by `numbered`."""
Handle = Callable[[web.Request], Awaitable[web.StreamResponse]]


@web.middleware
async def numbered(request: web.Request, handler: Handle) -> web.StreamResponse:
    """A fault of ours is a 500 with the number that the log has. The address may be private, and stays out of it."""
    try:
        return await handler(request)
    except web.HTTPException:
        raise
    except Exception:
        number = secrets.token_hex(4)
        log.exception("incident", incident=number, act=getattr(handler, "__qualname__", "site"))
        return web.Response(status=500, text=f"Something went wrong on our side. Its number: {number}\n")


async def listen(site: web.Application, at: str, on: int, patience: float) -> tuple[web.AppRunner, str]:
    """Serve a site; what to clean up, and its address. `patience`: seconds for requests under way when it ends.

    Bodies arrive as they were sent: nobody who calls here compresses, and what was signed are the raw bytes.
    """
    runner = web.AppRunner(
        site, access_log=None, logger=_MUTE, auto_decompress=False, handle_signals=False, shutdown_timeout=patience
    )
    await runner.setup()
    try:
        await web.TCPSite(runner, at, on).start()
    except OSError:
        await runner.cleanup()
        raise
    host, port = runner.addresses[0][:2]
    return runner, f"http://{host}:{port}"


@dataclass(slots=True)
class Health:
    """`/healthz`: what goes round by itself does so. `/readyz`: started, and an act would be recorded now."""

    store: Store
    started: Callable[[], bool]
    rounds: Callable[[], Iterable[float]]
    """When each thing that goes round last did, by the loop's clock."""
    _trying: asyncio.Task[bool] | None = None
    _tried_at: float = 0.0

    def routes(self) -> list[web.RouteDef]:
        return [web.get("/healthz", self.alive), web.get("/readyz", self.ready)]

    async def alive(self, _request: web.Request) -> web.Response:
        now = asyncio.get_running_loop().time()
        if any(now - at > STUCK_SECONDS for at in self.rounds()):
            return web.Response(status=503, text="stuck\n")
        return web.Response(text="alive\n")

    async def ready(self, _request: web.Request) -> web.Response:
        if self.started() and await self._recordable():
            return web.Response(text="ready\n")
        return web.Response(status=503, text="not ready\n")

    async def _recordable(self) -> bool:
        """Tried once a second at most, however many ask: it writes to the disk."""
        now = asyncio.get_running_loop().time()
        if self._trying is None or (self._trying.done() and now - self._tried_at >= TRY_AGAIN_SECONDS):
            self._trying, self._tried_at = asyncio.create_task(self._try()), now
        return await asyncio.shield(self._trying)

    async def _try(self) -> bool:
        try:
            await asyncio.wait_for(self.store.ping(), PING_SECONDS)
        except Exception as error:  # noqa: BLE001  whatever the database says, the answer is the same
            log.warning("database does not answer", trouble=type(error).__name__)
            return False
        return True
