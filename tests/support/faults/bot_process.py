"""A bot in a separate process, which a test can kill without warning."""

import asyncio
import multiprocessing
import os
import random
import signal
import socket
import time
from contextlib import suppress
from datetime import datetime, timedelta
from urllib.error import URLError
from urllib.request import urlopen

from bot.app import Quorate
from bot.delivery import outbox as delivery
from bot.runtime import clock
from bot.runtime.clock import Clock
from bot.runtime.logs import set_up_logs
from bot.runtime.settings import Settings
from bot.runtime.shutdown import GRACE_SECONDS, ShutdownSignal
from storage import store
from storage.database import sqlite
from tests.bench import SECRET
from tests.support.clock import get_offset
from tests.support.log_guard import watch_logs

CONTEXT = multiprocessing.get_context("forkserver")
CONTEXT.set_forkserver_preload(["tests.faults.fork_server", "tests.support.faults.bot_process"])


def free_port() -> int:
    """Return a free port below the ephemeral range, where an outgoing connection could take it first."""
    while True:
        port = random.SystemRandom().randrange(20_000, 32_000)
        with socket.socket() as free, suppress(OSError):
            free.bind(("127.0.0.1", port))
            return port


def set_wrong(skew: timedelta) -> None:
    """Make the host's clock wrong by `skew`, for this process only."""

    class Wrong(datetime):
        @classmethod
        def now(cls, tz=None):
            return datetime.now(tz) + skew

    for module in (clock, sqlite, store):
        module.datetime = Wrong


def _run_bot(
    port: int,
    database: str,
    slack: str,
    *,
    offset: timedelta,
    token: str,
    history: bool,
    hurried: bool,
    skew: timedelta,
) -> None:
    watch_logs()
    set_up_logs()
    set_wrong(skew)
    delivery.LEASE_SECONDS = 2  # so that a crashed bot's messages are retried soon enough for a test
    if hurried:
        delivery.CHANNEL_PACE_SECONDS = 0.0

    async def serve() -> None:
        settings = Settings(
            slack_bot_token=token, slack_signing_secret=SECRET, slack_api_url=slack, quorate_port=port,
            database_url=database, quorate_sweep_seconds=1, slack_history=history,
        )  # fmt: skip
        shutdown = ShutdownSignal()
        bot = Quorate(settings, clock=Clock(offset=offset))
        await bot.start()
        await shutdown.wait()
        await bot.stop()

    asyncio.run(serve())


class BotProcess:
    """A bot that can be started, then killed or stopped cleanly.

    `offset` is how far its clock is ahead of the real one, and defaults to the test's. `skew` makes its host's clock
    wrong, and `hurried` lifts its rate limits.
    """

    def __init__(
        self,
        database: str,
        slack: str,
        *,
        offset: timedelta | None = None,
        token: str = "xoxb-faults",  # noqa: S107  # not a real token
        history: bool = True,
        hurried: bool = False,
        skew: timedelta = timedelta(),
    ) -> None:
        offset = get_offset() if offset is None else offset
        self.port = free_port()
        self.process = CONTEXT.Process(
            target=_run_bot,
            args=(self.port, database, slack),
            kwargs={"offset": offset, "token": token, "history": history, "hurried": hurried, "skew": skew},
            daemon=True,
        )

    def start(self) -> None:
        self.process.start()
        until = time.monotonic() + 60
        while time.monotonic() < until:
            if not self.process.is_alive():
                raise RuntimeError("the bot ended before it was ready")
            with suppress(URLError, ConnectionError, TimeoutError):
                if urlopen(f"http://127.0.0.1:{self.port}/readyz", timeout=2).status == 200:
                    return
            time.sleep(0.005)
        raise RuntimeError("the bot was not ready within a minute")

    def kill(self) -> None:
        os.kill(self.process.pid or 0, signal.SIGKILL)
        self.process.join()

    def stop(self) -> None:
        """Send SIGTERM and wait up to ten seconds. `process.exitcode` is None if the bot is still running."""
        os.kill(self.process.pid or 0, signal.SIGTERM)
        self.process.join(GRACE_SECONDS)
