"""Starts and stops Quorate: the store, the Bolt app, the web server, outbox delivery and the scheduler."""

import asyncio
import contextlib
import gc
import sys
import time
from collections.abc import Awaitable, Callable
from contextlib import AsyncExitStack, suppress
from dataclasses import dataclass, field
from datetime import timedelta
from pathlib import Path

import aiohttp
import structlog
from aiohttp import web
from slack_bolt.async_app import AsyncApp, AsyncBoltRequest
from slack_bolt.response import BoltResponse

from bot.delivery.mail_server import MailServer
from bot.delivery.outbox import Delivery
from bot.delivery.slack_client import CountingClient
from bot.handlers.core.context import HandlerContext
from bot.handlers.listeners import create_bolt_app
from bot.jobs.periodic import JobContext, sweep
from bot.jobs.scheduler import Scheduler, list_bookmark_jobs, list_jobs
from bot.runtime.bookmark_file import BookmarkFile
from bot.runtime.clock import Clock
from bot.runtime.http_proxy import open_session
from bot.runtime.settings import Settings
from bot.services.consequences import open_store
from bot.text import words
from bot.upgrades.runner import upgrade_data
from bot.web.metrics import Metrics, build_metrics_app
from bot.web.portal.routes import PortalRoutes
from bot.web.secret_links import FeedRoutes, FileRoutes
from bot.web.server import Health, listen, log_incidents
from bot.web.slack_connection import Connection, connect
from bot.web.slack_http import MAX_BYTES, SlackRoutes
from bot.web.slack_socket import SocketConnection
from storage.database.failures import NotStoredError, SchemaError
from storage.store import Store

log = structlog.get_logger(__name__)

FINISH_SECONDS, CLOSE_SECONDS = 6.0, 7.5
"""Deadlines after a stop begins: for finishing requests and messages, then for closing the store and connections.

A transaction that is abandoned then can hold the process for two more seconds, waiting for a PostgreSQL lock.
"""
PART_SECONDS = 2.5
"""How long a stop waits for each of these: running jobs, requests and messages being sent."""
BOOKMARK_SECONDS = 1.0
"""How long a stop waits to bookmark the last event."""
CALL_SECONDS = 12.0
"""The timeout for one Slack call. It is less than half of an outbox message's lease. Files have their own timeouts."""
CONNECT_SECONDS = 5.0
"""The timeout for connecting to Slack. A call that never connected was certainly not sent; any other may have been."""
GC_THRESHOLDS = (20_000, 20, 50)
"""Higher than Python's defaults, because a vote leaves little cyclic garbage."""
SWITCH_SECONDS = 0.0001
"""How soon a thread that renders a message must yield to the event loop, where votes are waiting."""


@dataclass(slots=True)
class Quorate:
    """One running Quorate. Call `start`, then `stop`. `url` is where its web server listens."""

    settings: Settings
    clock: Clock = field(default_factory=Clock)
    demo_routes: Callable[[Quorate], list[web.RouteDef]] | None = None
    """Gives the routes through which the demo moves the clock and injects faults. `quorate serve` never sets it."""
    url: str = ""
    store: Store = field(init=False)
    client: CountingClient = field(init=False)
    metrics: Metrics = field(default_factory=Metrics)
    metrics_url: str = ""
    mailbox: MailServer | None = field(default=None, kw_only=True)
    """The demo's stand-in for a mail server."""
    folder: Path | None = field(default=None, kw_only=True)
    """Where a server keeps its bookmark file. Without one, as in the demo, no job keeps bookmarks up to date."""
    bolt: AsyncApp = field(init=False)
    delivery: Delivery = field(init=False)
    _session: aiohttp.ClientSession = field(init=False)
    _slack: Connection = field(init=False)
    _scheduler: Scheduler | None = None
    _requests: set[asyncio.Task[object]] = field(default_factory=set)
    _shutdown: AsyncExitStack = field(default_factory=AsyncExitStack)
    _sweeping: asyncio.Lock = field(default_factory=asyncio.Lock, init=False)
    _job_context: JobContext | None = field(default=None, init=False)
    _ready: bool = False
    _stop_began_at: float = 0.0
    _socket: SocketConnection | None = field(default=None, init=False)

    async def start(self) -> None:
        """Open the store, connect to Slack, listen and start the jobs. On failure, close everything and raise.

        A SQLite database is migrated here. PostgreSQL may be shared, so it raises SchemaError until `quorate migrate`
        has run.
        """
        try:
            await self._start()
        except BaseException:
            await self.stop()
            raise
        self._ready = True
        log.info("ready", url=self.url, transport="http" if self.settings.slack_app_token is None else "socket")

    async def _start(self) -> None:
        """Start the parts in order. They stop in reverse order."""
        self.store = open_store(self.settings.database_url, clock=lambda: self.clock.offset)
        await start_store(self.store, self.settings.database_url)
        self.clock.by = self.store.time
        self._on_stop(CLOSE_SECONDS, self.store.stop)
        await self.store.refuse_damaged()
        await self.store.refuse_unfinished_restore()
        bookmark = BookmarkFile(self.store.bookmarks, self.folder)
        await bookmark.check()
        await self.store.mark_in_use()
        with suppress(NotStoredError):  # A job tries again as soon as the scheduler starts, and logs any failure.
            await upgrade_data(self.store, is_server=True)
        self._job_context = JobContext(self._can_hear_slack)
        self._connect()
        self._on_stop(CLOSE_SECONDS, self._session.close)
        words().say("help")  # Load the message catalogue now, so that the first request does not wait for it.
        context = HandlerContext(self.store, self.client, self.metrics.answered)
        await self._slack.load_workspaces(context)
        if self.settings.slack_history:
            await self.delivery.bookmarks.check()
        await bookmark.update()
        self._on_stop(CLOSE_SECONDS, _update_briefly, bookmark)
        oauth = self._slack.door
        secret = self.settings.slack_signing_secret
        self.bolt = create_bolt_app(
            context, secret.get_secret_value() if secret else "", None if oauth is None else oauth.flow
        )
        self._on_stop(FINISH_SECONDS, context.vote_screens.stop)
        self._on_stop(FINISH_SECONDS, context.wait_for_background_tasks)
        delivering = asyncio.create_task(self.delivery.run())
        self._on_stop(FINISH_SECONDS, self.delivery.stop, delivering, PART_SECONDS)
        self._on_stop(FINISH_SECONDS, self._wait_for_requests)
        await self._listen(context)
        context.site = self.delivery.uploads.site = self.settings.quorate_url or (self.url if self.demo_routes else "")
        self.delivery.mail.server = self.mailbox or MailServer.from_settings(self.settings, self.clock)
        context.mails = self.delivery.mail.server is not None
        await self._open_socket()
        syncing = asyncio.create_task(self._slack.sync_people(context))
        self._on_stop(FINISH_SECONDS, _cancel, syncing)
        interval = timedelta(seconds=self.settings.quorate_sweep_seconds)
        jobs = list_jobs(self.store, interval, self.sweep, self._job_context)
        if self.folder is not None:
            jobs += list_bookmark_jobs(
                bookmark, self.delivery.bookmarks if self.settings.slack_history else None, interval
            )
        self._scheduler = Scheduler(jobs)
        self._scheduler.start()
        self._on_stop(FINISH_SECONDS, self._scheduler.stop, PART_SECONDS)
        tune_python()

    async def stop(self) -> None:
        """Accept nothing new, finish what is in flight and close within ten seconds, abandoning what hangs."""
        self._ready = False
        self._stop_began_at = asyncio.get_running_loop().time()
        await self._shutdown.aclose()

    def _on_stop(self, seconds: float, stop_part: Callable[..., Awaitable[object]], *args: object) -> None:
        """Register a shutdown step, which is cancelled if it is still running `seconds` after the stop began."""

        async def run() -> None:
            try:
                async with asyncio.timeout_at(self._stop_began_at + seconds):
                    await stop_part(*args)
            except TimeoutError:
                log.warning("not ended in time", part=stop_part.__qualname__)

        self._shutdown.push_async_callback(run)

    async def _wait_for_requests(self) -> None:
        if self._requests:
            await asyncio.wait(set(self._requests), timeout=PART_SECONDS)

    async def _open_socket(self) -> None:
        if self.settings.slack_app_token is None:
            return
        token = self.settings.slack_app_token.get_secret_value()
        socket = self._socket = SocketConnection(self.bolt, token, answered=self.metrics.acknowledged)
        self._on_stop(FINISH_SECONDS, socket.close)
        await socket.open()

    def _connect(self) -> None:
        self._session = open_session(aiohttp.ClientTimeout(total=CALL_SECONDS, sock_connect=CONNECT_SECONDS))
        self._slack = connect(self.settings, self.store, self.clock, self._session, self.metrics)
        self.client, gate = self._slack.client, self._slack.gate
        self.metrics.watch_tokens(self.client.count_refused_tokens)
        is_demo = self.demo_routes is not None
        self.delivery = Delivery(
            self.store, self.client, self.clock, history=self.settings.slack_history, reasons=is_demo, gate=gate
        )

    async def _listen(self, context: HandlerContext) -> None:
        site = web.Application(client_max_size=MAX_BYTES * 2, middlewares=[log_incidents])
        if self.settings.slack_signing_secret is not None:
            site.add_routes(SlackRoutes(self._dispatch, self.metrics.acknowledged).routes())
        if self._slack.door is not None:
            site.add_routes(self._slack.door.routes())
        site.add_routes(FeedRoutes(self.store).routes())
        site.add_routes(FileRoutes(self.store, self.settings.quorate_url or "").routes())
        site.add_routes(PortalRoutes(context, self.delivery.mail).routes())
        health = Health(self.store, lambda: self._ready, self._list_heartbeats, can_hear_slack=self._can_hear_slack)
        site.add_routes(health.routes())
        if self.demo_routes is not None:
            site.add_routes(self.demo_routes(self))
        self.url = await self._serve(site, self.settings.quorate_host, self.settings.quorate_port)
        if self.settings.quorate_metrics_port is not None:
            metrics = build_metrics_app(lambda: self.metrics.page(self.store, self.clock))
            address = self.settings.quorate_metrics_host, self.settings.quorate_metrics_port
            self.metrics_url = await self._serve(metrics, *address)

    async def _can_hear_slack(self) -> bool:
        return self._socket is None or await self._socket.is_connected()

    def _list_heartbeats(self) -> list[float]:
        """Return when the delivery loop and each frequent job last finished a round."""
        return [self.delivery.round_at, *(self._scheduler.list_heartbeats() if self._scheduler else ())]

    async def _serve(self, site: web.Application, host: str, port: int) -> str:
        runner, url = await listen(site, host, port, PART_SECONDS)
        self._on_stop(FINISH_SECONDS, runner.cleanup)
        return url

    async def _dispatch(self, request: AsyncBoltRequest) -> BoltResponse:
        """Pass an HTTP request to Bolt, tracking it so that a stop waits for it."""
        task: asyncio.Task[object] | None = asyncio.current_task()
        if task is not None:
            self._requests.add(task)
        try:
            return await self.bolt.async_dispatch(request)
        finally:
            if task is not None:
                self._requests.discard(task)

    async def sweep(self, rest: timedelta = timedelta()) -> None:
        """Do the work that is due in every committee. The scheduler calls this, and so does the demo's clock."""
        async with self._sweeping:  # Two at once would do the same work, and wait for each other's row locks.
            started = time.perf_counter()
            await sweep(self.store, rest, self._job_context)
            self.metrics.swept(time.perf_counter() - started, self.clock.now())


async def start_store(store: Store, url: str) -> None:
    """Start the store, migrating it first if it is an out-of-date SQLite database."""
    try:
        await store.start()
    except SchemaError:
        if not url.startswith("sqlite"):
            raise
        await asyncio.to_thread(store.migrate)
        await store.start()


async def _update_briefly(bookmark: BookmarkFile) -> None:
    with suppress(Exception):  # The database may be unreachable, and the stop must go on.
        await asyncio.wait_for(bookmark.update(), BOOKMARK_SECONDS)


async def _cancel(task: asyncio.Task[None]) -> None:
    task.cancel()
    with contextlib.suppress(asyncio.CancelledError):
        await task


def tune_python() -> None:
    """Exempt everything loaded so far from garbage collection, and make threads yield sooner."""
    gc.collect()
    gc.freeze()
    gc.enable()
    gc.set_threshold(*GC_THRESHOLDS)
    sys.setswitchinterval(SWITCH_SECONDS)
