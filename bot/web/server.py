"""The aiohttp server, its health checks, and the middleware that logs its faults."""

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
"""A job or a delivery round normally takes seconds, or half a minute if the database is unavailable."""
_MUTE = logging.getLogger("bot.web.server")
_MUTE.setLevel(logging.CRITICAL + 1)
"""aiohttp's own log lines quote untrusted input. Our faults are logged by `log_incidents`."""
Handle = Callable[[web.Request], Awaitable[web.StreamResponse]]


@web.middleware
async def log_incidents(request: web.Request, handler: Handle) -> web.StreamResponse:
    """Log a fault as an incident, and answer 500 with its number. The URL may be secret, so it is not logged."""
    try:
        return await handler(request)
    except web.HTTPException:
        raise
    except Exception:
        number = secrets.token_hex(4)
        log.exception("incident", incident=number, act=getattr(handler, "__qualname__", "site"))
        return web.Response(status=500, text=f"Something went wrong on our side. Its number: {number}\n")


async def listen(site: web.Application, at: str, on: int, patience: float) -> tuple[web.AppRunner, str]:
    """Serve a site on host `at` and port `on`, and return its runner and URL. `patience` is the shutdown timeout.

    Bodies are not decompressed, because Slack's signature covers the raw bytes and no client here compresses.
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
    """`/healthz` checks that the jobs and delivery are running. `/readyz` checks that a vote could be recorded now."""

    store: Store
    started: Callable[[], bool]
    rounds: Callable[[], Iterable[float]] = tuple
    """Returns when each background loop last finished a round, by the event loop's clock."""
    _probe: asyncio.Task[bool] | None = None
    _probed_at: float = 0.0
    can_hear_slack: Callable[[], Awaitable[bool]] | None = None
    """Returns whether Slack's requests can arrive."""

    def routes(self) -> list[web.RouteDef]:
        return [web.get("/healthz", self.alive), web.get("/readyz", self.ready)]

    async def alive(self, _request: web.Request) -> web.Response:
        now = asyncio.get_running_loop().time()
        if any(now - at > STUCK_SECONDS for at in self.rounds()):
            return web.Response(status=503, text="stuck\n")
        return web.Response(text="alive\n")

    async def ready(self, _request: web.Request) -> web.Response:
        if self.started() and await self._can_write() and (self.can_hear_slack is None or await self.can_hear_slack()):
            return web.Response(text="ready\n")
        return web.Response(status=503, text="not ready\n")

    async def _can_write(self) -> bool:
        """Return whether the database accepts a write. The probe writes to disk, so it runs at most once a second."""
        now = asyncio.get_running_loop().time()
        if self._probe is None or (self._probe.done() and now - self._probed_at >= TRY_AGAIN_SECONDS):
            self._probe, self._probed_at = asyncio.create_task(self._ping()), now
        return await asyncio.shield(self._probe)

    async def _ping(self) -> bool:
        try:
            await asyncio.wait_for(self.store.ping(), PING_SECONDS)
        except Exception as error:  # noqa: BLE001  any failure means not ready
            log.warning("database does not answer", trouble=type(error).__name__)
            return False
        return True
