"""Puts the rooms together: settings, store, Slack, the web site, delivery and the sweep; starts and stops them."""

from __future__ import annotations

import asyncio
import contextlib
import gc
import sqlite3
import sys
import time
from collections.abc import Awaitable, Callable
from contextlib import AsyncExitStack
from dataclasses import dataclass, field
from datetime import timedelta
from functools import partial

import aiohttp
import structlog
from aiohttp import web
from slack_bolt.async_app import AsyncApp
from slack_bolt.response import BoltResponse

from bot.clock import Clock
from bot.delivery.mail_server import MailServer
from bot.delivery.outbox import Delivery
from bot.delivery.slack_client import CountingClient, bolt_app
from bot.handlers import bind, reception, tapped
from bot.handlers.core.context import HandlerContext
from bot.jobs import Alarm, offer_new_terms, sweep
from bot.settings import Settings
from bot.slack_connection import Connection, connect
from bot.text import words
from bot.web.calendar_feeds import FeedRoutes
from bot.web.file_downloads import FileRoutes
from bot.web.metrics import Metrics, metrics_site
from bot.web.server import Health, listen, numbered
from bot.web.slack_http import MAX_BYTES, SlackRoutes
from bot.web.slack_socket import SocketConnection
from storage.database.failures import SchemaError
from storage.database.sqlite_file import may_lose_pages
from storage.store import Store, open_store

log = structlog.get_logger(__name__)

FINISH_SECONDS, CLOSE_SECONDS = 6.0, 7.5
"""From the word to stop: until when acts and messages may be finished, and the store and the connections closed.

An act that is given up then may wait two seconds more for a lock of PostgreSQL's, and the process with it.
"""
PART_SECONDS = 2.5
"""The most for requests, for acts and for messages on their way, each."""
CALL_SECONDS = 12.0
"""For one call of Slack: less than half of a message's lease, see `delivery`."""
REACH_SECONDS = 5.0
"""To reach Slack at all. What has not by then surely was not sent; what has, and is not answered, may have been."""
GARBAGE = (20_000, 20, 50)
"""Objects made before a look at the youngest, and looks before one at the older: a vote leaves few behind."""
SWITCH_SECONDS = 0.0001
"""After which a thread that draws a message makes way for the loop, where votes wait."""


@dataclass(slots=True)
class Quorate:
    """One running Quorate. `start`, then `stop`; `url` is where its site listens."""

    settings: Settings
    clock: Clock = field(default_factory=Clock)
    rehearsal: bool = False
    """Adds the door through which a rehearsal moves the clock; `quorate serve` never sets it."""
    url: str = ""
    store: Store = field(init=False)
    client: CountingClient = field(init=False)
    metrics: Metrics = field(default_factory=Metrics)
    metrics_url: str = ""
    bolt: AsyncApp = field(init=False)
    delivery: Delivery = field(init=False)
    _session: aiohttp.ClientSession = field(init=False)
    _slack: Connection = field(init=False)
    _line: SocketConnection | None = None
    _alarm: Alarm | None = None
    _busy: set[asyncio.Task[object]] = field(default_factory=set)
    _ending: AsyncExitStack = field(default_factory=AsyncExitStack)
    _ready: bool = False
    _told_at: float = 0.0

    async def start(self) -> None:
        """Open the store, get to know Slack, listen, and set the alarm clock. Whatever fails is raised, and all closed.

        SchemaError: a migration is due. A SQLite file is brought up to date here; a shared PostgreSQL only by
        `quorate migrate`.
        """
        try:
            await self._start()
        except BaseException:
            await self.stop()
            raise
        self._ready = True
        if self.settings.database_url.startswith("sqlite") and may_lose_pages() and not self.rehearsal:
            log.warning("this SQLite has the WAL-reset bug", version=sqlite3.sqlite_version)
        log.info("ready", url=self.url, transport="socket" if self._line else "http")

    async def _start(self) -> None:
        """What is started first is ended last."""
        self.store = open_store(self.settings.database_url, clock=lambda: self.clock.offset)
        await self._open_store()
        self.clock.by = self.store.time
        self._at_the_end(CLOSE_SECONDS, self.store.stop)
        self._connect()
        self._at_the_end(CLOSE_SECONDS, self._session.close)
        words().say("help")  # the catalogue is opened before somebody waits for a word of it
        desk = HandlerContext(self.store, self.client, self.metrics.answered)
        await self._slack.introduce(desk)
        door = self._slack.door
        self.bolt = bolt_app(self.client, reception(desk), None if door is None else door.flow)
        bind(self.bolt)
        self._at_the_end(FINISH_SECONDS, desk.quiet)
        carrier = asyncio.create_task(self.delivery.run())
        self._at_the_end(FINISH_SECONDS, self.delivery.stop, carrier, PART_SECONDS)
        self._at_the_end(FINISH_SECONDS, self._quiet)
        await self._listen(desk)
        desk.site = self.delivery.uploads.site = self.settings.quorate_url or (self.url if self.rehearsal else "")
        if self.settings.smtp_url is not None:
            self.delivery.mail.server = MailServer(self.settings.smtp_url.get_secret_value(), self.settings.mail_from)
            desk.mails = True
        await self._open_line()
        acquainting = asyncio.create_task(self._slack.get_to_know_everybody(desk))
        self._at_the_end(FINISH_SECONDS, _cancel, acquainting)
        offering = asyncio.create_task(offer_new_terms(self.store))
        self._at_the_end(FINISH_SECONDS, _cancel, offering)
        self._alarm = Alarm(self.sweep, self.settings.quorate_sweep_seconds)
        self._at_the_end(FINISH_SECONDS, self._alarm.silence, PART_SECONDS)
        tune_python()

    async def stop(self) -> None:
        """Take nothing new, finish what is in flight, and close, within ten seconds; what hangs is left undone."""
        self._ready = False
        self._told_at = asyncio.get_running_loop().time()
        await self._ending.aclose()

    def _at_the_end(self, seconds: float, part: Callable[..., Awaitable[object]], *given: object) -> None:
        """Have a part ended on `stop`, at the latest so many seconds after it was told."""

        async def end() -> None:
            try:
                async with asyncio.timeout_at(self._told_at + seconds):
                    await part(*given)
            except TimeoutError:
                log.warning("not ended in time", part=part.__qualname__)

        self._ending.push_async_callback(end)

    async def _quiet(self) -> None:
        """Wait for what handlers are still at."""
        if self._busy:
            await asyncio.wait(set(self._busy), timeout=PART_SECONDS)

    async def _open_line(self) -> None:
        if self.settings.slack_app_token is None:
            return
        token = self.settings.slack_app_token.get_secret_value()
        self._line = SocketConnection(self.bolt, token, answered=self.metrics.acknowledged)
        self._at_the_end(FINISH_SECONDS, self._line.close)
        await self._line.open()

    async def _open_store(self) -> None:
        try:
            await self.store.start()
        except SchemaError:
            if not self.settings.database_url.startswith("sqlite"):
                raise
            await asyncio.to_thread(self.store.migrate)
            await self.store.start()

    def _connect(self) -> None:
        self._session = aiohttp.ClientSession(
            timeout=aiohttp.ClientTimeout(total=CALL_SECONDS, sock_connect=REACH_SECONDS)
        )
        self._slack = connect(self.settings, self.store, self.clock, self._session, self.metrics)
        self.client, gate = self._slack.client, self._slack.gate
        self.delivery = Delivery(
            self.store, self.client, self.clock, history=self.settings.slack_history, reasons=self.rehearsal, gate=gate
        )

    async def _listen(self, desk: HandlerContext) -> None:
        site = web.Application(client_max_size=MAX_BYTES * 2, middlewares=[numbered])
        if self.settings.slack_signing_secret is not None:
            secret = self.settings.slack_signing_secret.get_secret_value()
            by_bolt, past_it = partial(self._in_sight, self.bolt.async_dispatch), partial(self._in_sight, tapped, desk)
            door = SlackRoutes(secret, by_bolt, self.metrics.acknowledged, past_it)
            site.router.add_post("/slack/events", door.enter)
        if self._slack.door is not None:
            site.add_routes(self._slack.door.routes())
        site.add_routes(FeedRoutes(self.store).routes())
        site.add_routes(FileRoutes(self.store).routes())
        site.add_routes(Health(self.store, lambda: self._ready, self._rounds).routes())
        if self.rehearsal:
            from bot.web.demo_clock import ClockRoutes  # noqa: PLC0415  `serve` never so much as loads it
            from bot.web.demo_faults import create_fault_routes  # noqa: PLC0415

            site.add_routes(ClockRoutes(self.clock, self.store, self.sweep, self.delivery).routes())
            site.add_routes(create_fault_routes(self.store).routes())
        self.url = await self._serve(site, self.settings.quorate_host, self.settings.quorate_port)
        if self.settings.quorate_metrics_port is not None:
            figures = metrics_site(lambda: self.metrics.page(self.store, self.clock))
            where = self.settings.quorate_metrics_host, self.settings.quorate_metrics_port
            self.metrics_url = await self._serve(figures, *where)

    def _rounds(self) -> tuple[float, ...]:
        """When messages were last looked for, and when time last did its work."""
        return (self.delivery.round_at, self._alarm.round_at) if self._alarm else (self.delivery.round_at,)

    async def _serve(self, site: web.Application, at: str, on: int) -> str:
        runner, url = await listen(site, at, on, PART_SECONDS)
        self._at_the_end(FINISH_SECONDS, runner.cleanup)
        return url

    async def _in_sight(self, answer: Callable[..., Awaitable[BoltResponse]], *given: object) -> BoltResponse:
        """The work on a request, kept in sight so that a stop waits for it."""
        task: asyncio.Task[object] | None = asyncio.current_task()
        if task is not None:
            self._busy.add(task)
        try:
            return await answer(*given)
        finally:
            if task is not None:
                self._busy.discard(task)

    async def sweep(self, rest: timedelta = timedelta()) -> None:
        """One round of what time brings; also what a rehearsal asks for after it moved the clock."""
        began = time.perf_counter()
        await sweep(self.store, rest)
        self.metrics.swept(time.perf_counter() - began, self.clock.now())


async def _cancel(task: asyncio.Task[None]) -> None:
    task.cancel()
    with contextlib.suppress(asyncio.CancelledError):
        await task


def tune_python() -> None:
    """Once everything is loaded: that is never looked through for garbage again, and threads make way soon."""
    gc.collect()
    gc.freeze()
    gc.enable()
    gc.set_threshold(*GARBAGE)
    sys.setswitchinterval(SWITCH_SECONDS)
