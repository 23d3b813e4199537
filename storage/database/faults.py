"""Breaks a database on purpose, as failing hosts do: for a rehearsal, and for tests. `quorate serve` never loads it."""

from __future__ import annotations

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
_HOLD = "SET idle_in_transaction_session_timeout = 0; LOCK TABLE heads, outbox IN ACCESS EXCLUSIVE MODE"


@asynccontextmanager
async def _struck(engine: Engine, strike: Callable[[Any, Any, Any], None]) -> AsyncIterator[None]:
    """Do this to each connection that is taken from now on."""
    event.listen(engine.database, "checkout", strike)
    try:
        await _connect_anew(engine)
        yield
    finally:
        event.remove(engine.database, "checkout", strike)
        await _connect_anew(engine)


async def _connect_anew(engine: Engine) -> None:
    """SQLite's writer keeps its connection until that breaks."""

    def close(link: DbConnection) -> None:
        link.driver.close()  # type: ignore[attr-defined]  # sqlite3's own

    if isinstance(engine, SqliteEngine):
        with suppress(Exception):
            await engine.write(close, repeatable=True)


@asynccontextmanager
async def only_reads(engine: Engine) -> AsyncIterator[None]:
    def strike(connection: Any, _record: Any, _pooled: Any) -> None:
        if isinstance(connection, sqlite3.Connection):
            connection.execute("PRAGMA query_only = ON")
        else:
            connection.read_only = True

    async with _struck(engine, strike):
        yield


@asynccontextmanager
async def away(engine: Engine) -> AsyncIterator[None]:
    """Connections are lost, and nobody can connect; when it ends, somebody has taken over."""
    lost = sqlite3.OperationalError if isinstance(engine, SqliteEngine) else psycopg.OperationalError

    def strike(_connection: Any, _record: Any, _pooled: Any) -> None:
        raise lost("the server is gone")

    async with _struck(engine, strike):
        yield


@asynccontextmanager
async def silent(engine: Engine) -> AsyncIterator[None]:
    """Whoever writes waits for an answer: another connection holds what all of them need."""
    held = await asyncio.to_thread(engine.database.raw_connection)
    connection: Any = held.driver_connection
    try:
        sqlite = isinstance(engine, SqliteEngine)
        await asyncio.to_thread(connection.execute, "BEGIN IMMEDIATE" if sqlite else _HOLD)
        yield
    finally:
        connection.rollback()
        held.invalidate()


def clock_off_by(skew: timedelta) -> Fault:
    """The host's clock is set. On PostgreSQL nobody asks it."""

    @asynccontextmanager
    async def off(engine: Engine) -> AsyncIterator[None]:
        if not isinstance(engine, SqliteEngine):
            yield
            return
        right, engine.host = engine.host, lambda: datetime.now(UTC) + skew
        try:
            yield
        finally:
            engine.host = right

    return off


FAULTS: dict[str, Fault] = {
    "only_reads": only_reads,
    "silent": silent,
    "away": away,
    "clock_ahead": clock_off_by(timedelta(minutes=2)),
    "clock_back": clock_off_by(timedelta(hours=-1)),
}


class Breaking:
    """One fault at a time, until another is chosen or none."""

    def __init__(self, engine: Engine) -> None:
        self._engine = engine
        self._mending = AsyncExitStack()
        self.fault = ""

    async def choose(self, fault: str) -> None:
        """KeyError: there is no such fault. "": all is well again."""
        chosen = FAULTS[fault] if fault else None
        await self._mending.aclose()
        self.fault = ""
        if chosen is not None:
            await self._mending.enter_async_context(chosen(self._engine))
            self.fault = fault
