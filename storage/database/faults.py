"""Database fault injection, for the demo and for tests. `quorate serve` never imports it."""

import asyncio
import sqlite3
from collections.abc import AsyncIterator, Callable
from contextlib import AbstractAsyncContextManager, AsyncExitStack, asynccontextmanager, suppress
from datetime import UTC, datetime, timedelta
from typing import Any

import psycopg
from sqlalchemy import event

from storage.database.connection import DbConnection
from storage.database.engine import Engine
from storage.database.sqlite import SqliteEngine

Fault = Callable[[Engine], AbstractAsyncContextManager[None]]
_LOCK_TABLES = "SET idle_in_transaction_session_timeout = 0; LOCK TABLE heads, outbox IN ACCESS EXCLUSIVE MODE"


@asynccontextmanager
async def _on_checkout(engine: Engine, inject: Callable[[Any, Any, Any], None]) -> AsyncIterator[None]:
    """Call `inject` on each connection that is checked out of the pool while the context is open."""
    pools = (engine.database, engine.read_only) if isinstance(engine, SqliteEngine) else (engine.database,)
    is_active = True

    def inject_while_active(*checked_out: Any) -> None:
        if is_active:  # A thread that is replacing the pool can copy this listener just as it is removed.
            inject(*checked_out)

    for pool in pools:
        event.listen(pool, "checkout", inject_while_active)
    try:
        await reconnect(engine)
        yield
    finally:
        is_active = False
        for pool in pools:
            event.remove(pool, "checkout", inject_while_active)
        await reconnect(engine)


async def reconnect(engine: Engine) -> None:
    """Make SQLite's writer check out a new connection. It keeps its current one until that fails.

    The connection is closed between two commits. Closing it while a thread is committing crashes the interpreter.
    """

    def close(link: DbConnection) -> None:
        link.driver.close()  # type: ignore[attr-defined]  # a sqlite3 connection

    if isinstance(engine, SqliteEngine):
        with suppress(Exception):
            await engine.write(close, repeatable=True)


@asynccontextmanager
async def only_reads(engine: Engine) -> AsyncIterator[None]:
    """Make every connection read-only."""

    def inject(connection: Any, _record: Any, _pooled: Any) -> None:
        if isinstance(connection, sqlite3.Connection):
            connection.execute("PRAGMA query_only = ON")
        else:
            connection.read_only = True

    async with _on_checkout(engine, inject):
        yield


@asynccontextmanager
async def away(engine: Engine) -> AsyncIterator[None]:
    """Simulate an outage: connections are lost and new ones fail. Leaving the context is like a failover."""
    error_type = sqlite3.OperationalError if isinstance(engine, SqliteEngine) else psycopg.OperationalError

    def inject(_connection: Any, _record: Any, _pooled: Any) -> None:
        raise error_type("the server is gone")

    async with _on_checkout(engine, inject):
        yield


@asynccontextmanager
async def silent(engine: Engine) -> AsyncIterator[None]:
    """Block all writers, by holding the locks they need on another connection."""
    pooled = await asyncio.to_thread(engine.database.raw_connection)
    connection: Any = pooled.driver_connection
    try:
        sqlite = isinstance(engine, SqliteEngine)
        await asyncio.to_thread(connection.execute, "BEGIN IMMEDIATE" if sqlite else _LOCK_TABLES)
        yield
    finally:
        connection.rollback()
        pooled.invalidate()


def clock_off_by(skew: timedelta) -> Fault:
    """Return a fault that skews the host's clock. It has no effect on PostgreSQL, which uses the server's clock."""

    @asynccontextmanager
    async def skew_clock(engine: Engine) -> AsyncIterator[None]:
        if not isinstance(engine, SqliteEngine):
            yield
            return
        real_clock, engine.host = engine.host, lambda: datetime.now(UTC) + skew
        try:
            yield
        finally:
            engine.host = real_clock

    return skew_clock


FAULTS: dict[str, Fault] = {
    "only_reads": only_reads,
    "silent": silent,
    "away": away,
    "clock_ahead": clock_off_by(timedelta(minutes=2)),
    "clock_back": clock_off_by(timedelta(hours=-1)),
}


class FaultSwitch:
    """Keeps at most one fault active."""

    def __init__(self, engine: Engine) -> None:
        self._engine = engine
        self._cleanup = AsyncExitStack()
        self.fault = ""

    async def choose(self, fault: str) -> None:
        """Replace the active fault, or clear it with "". Raises KeyError for an unknown fault."""
        chosen = FAULTS[fault] if fault else None
        await self._cleanup.aclose()
        self.fault = ""
        if chosen is not None:
            await self._cleanup.enter_async_context(chosen(self._engine))
            self.fault = fault
