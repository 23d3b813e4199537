"""An event loop on which a run repeats exactly: it has no threads, sockets, real time or real randomness.

Time passes only when every task is waiting, so a busy machine can't cause a timeout or change the order of events.
"""

import asyncio
import os
import random
import selectors
import sys
from collections.abc import Callable, Coroutine, Iterator
from contextlib import ExitStack, contextmanager
from contextvars import Context
from datetime import datetime, tzinfo
from types import SimpleNamespace
from typing import Any
from unittest.mock import patch

from aiohttp.client_proto import ResponseHandler

from bot.demo.simulator import SlackSimulator
from tests.support.databases import empty_template
from tests.support.stories.years import START

_HOST, _FIRST_PORT = "127.0.0.1", 4000


def run_repeatably[R](seed: int, work: Coroutine[Any, Any, R]) -> R:
    """Run `work` from the stories' start time. The order of sets also depends on `PYTHONHASHSEED`."""
    with _seed_randomness("the installation's ID"):
        empty_template("sqlite")
    loop = SimulatedLoop()
    with _seed_randomness(f"IDs {seed}"), _replace_host(loop), asyncio.Runner(loop_factory=lambda: loop) as runner:
        return runner.run(work)


class SimulatedLoop(asyncio.SelectorEventLoop):
    """Runs threads' work at once, and connects HTTP clients to servers in memory."""

    def __init__(self) -> None:
        self._seconds = 0.0
        self._servers: dict[int, Callable[[], asyncio.Protocol]] = {}
        super().__init__(_SkippingSelector(self.skip))
        self._clock_resolution = 1e-6  # After some months, a float can't hold the default nanosecond.

    def time(self) -> float:
        return self._seconds

    def skip(self, seconds: float) -> None:
        self._seconds += seconds

    def run_in_executor(self, executor: Any, func: Any, *args: Any) -> asyncio.Future[Any]:
        future = self.create_future()

        def run() -> None:
            if not future.cancelled():
                try:
                    future.set_result(func(*args))
                except Exception as error:  # noqa: BLE001  the caller gets it
                    future.set_exception(error)

        self.call_soon(run)
        return future

    async def create_server(self, protocol_factory: Any, *_address: Any, **_options: Any) -> Any:
        port = _FIRST_PORT + len(self._servers)
        self._servers[port] = protocol_factory
        return SimpleNamespace(sockets=[SimpleNamespace(getsockname=lambda: (_HOST, port))], close=lambda: None)

    async def connect(self, request: Any, *_options: Any) -> ResponseHandler:
        client, server = _Pipe(self, ResponseHandler(self)), _Pipe(self, self._servers[request.url.port]())
        client.peer, server.peer = server, client
        for end in (server, client):
            Context().run(end.protocol.connection_made, end)  # The server must not inherit the client's variables.
        return client.protocol


class _SkippingSelector(selectors.SelectSelector):
    def __init__(self, skip: Callable[[float], None]) -> None:
        super().__init__()
        self._skip = skip

    def select(self, timeout: float | None = None) -> list[Any]:
        assert timeout is not None, "Every task is waiting, and nothing can wake one."
        self._skip(timeout)
        return []


class _Pipe(asyncio.Transport):
    """One end of a connection."""

    def __init__(self, loop: SimulatedLoop, protocol: Any) -> None:
        super().__init__({"peername": (_HOST, 0), "sockname": (_HOST, 0)})
        self.protocol, self.peer, self._loop, self._is_closed = protocol, self, loop, False

    def write(self, data: Any) -> None:
        if not self._is_closed:
            self._loop.call_soon(self.peer.protocol.data_received, bytes(data))

    def is_closing(self) -> bool:
        return self._is_closed

    def close(self) -> None:
        if not self._is_closed:
            self._is_closed = True
            self._loop.call_soon(self.protocol.connection_lost, None)
            self.peer.close()

    abort = close

    def pause_reading(self) -> None:
        """Do nothing, because the data is already in memory."""

    resume_reading = pause_reading


@contextmanager
def _seed_randomness(seed: str) -> Iterator[None]:
    dice, read_real_bytes = random.Random(seed), os.urandom

    def read_bytes(size: int) -> bytes:
        """SQLAlchemy names an alias at random when a process first builds it, which must not shift the IDs."""
        is_alias = sys._getframe(1).f_globals["__name__"].startswith("sqlalchemy")
        return read_real_bytes(size) if is_alias else dice.randbytes(size)

    with patch("os.urandom", read_bytes), patch.multiple(random, _urandom=dice.randbytes, random=dice.random):
        yield


@contextmanager
def _replace_host(loop: SimulatedLoop) -> Iterator[None]:
    def read_time() -> float:
        return START.timestamp() + loop.time()

    class SimulatedDatetime(datetime):
        @classmethod
        def now(cls, tz: tzinfo | None = None) -> datetime:
            return datetime.fromtimestamp(read_time(), tz)

    replacements = {
        "time.time": read_time,
        "slack_sdk.signature.time": read_time,
        "time.monotonic": loop.time,
        "aiohttp.connector.monotonic": loop.time,
        "aiohttp.TCPConnector._create_connection": loop.connect,
    }
    for module in (
        "bot.runtime.clock",
        "bot.demo.simulator.workspace.world",
        "storage.store",
        "storage.database.sqlite",
    ):
        replacements[f"{module}.datetime"] = SimulatedDatetime
    with ExitStack() as stack:
        for name, replacement in replacements.items():
            stack.enter_context(patch(name, replacement))
        stack.enter_context(patch.dict(SlackSimulator.__init__.__kwdefaults__, clock=read_time))
        yield
